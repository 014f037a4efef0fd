package fields

import (
	"encoding/base64"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// keptTexts returns the long texts of an object with some fields in its spec. The only secret is "hunter2".
func keptTexts(t *testing.T, kind string, spec map[string]any, former LongTexts) LongTexts {
	t.Helper()
	whole := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": kind, "spec": spec}}
	shown, err := EncodeMasked(whole, map[string]bool{"/spec/masked": false}, nil, func(string) string { return Mask(1) })
	if err != nil {
		t.Fatal(err)
	}
	texts := TextSources{
		Former: former, Objects: map[string]*unstructured.Unstructured{"key": whole},
		Secrets: []*redact.Redactor{redact.New("hunter2")}, Key: []byte("key"),
	}.TextsOf(map[string]string{"key": shown})
	if !texts.Cover(shown) {
		t.Error("a text is neither kept nor withheld, so each refresh would read it again")
	}
	return texts
}

func TestWhichLongTextsAreKept(t *testing.T) {
	long := strings.Repeat("word\n", 2000)
	for name, test := range map[string]struct {
		kind, field, text string
		former            LongTexts
		kept              bool
	}{
		"a list of words":               {text: long, kept: true},
		"a file from Windows":           {text: "\ufeff" + strings.ReplaceAll(long, "\n", "\r\n"), kept: true},
		"a short text":                  {text: "word"},
		"a text with a former secret":   {text: long, former: LongTexts{Elide(long): ""}},
		"a masked text":                 {text: long, field: "masked"},
		"any field of a Secret":         {text: long, kind: "Secret"},
		"base64":                        {text: base64.StdEncoding.EncodeToString([]byte(long))},
		"control characters":            {text: long + "\x1b[2J"},
		"a text that looks like a mask": {text: Mask(2)},
		"a text above the limit":        {text: strings.Repeat(long, 105)},
		"bytes that are no UTF-8":       {text: long + "\xff"},
		"base64 in lines of 60":         {text: strings.Repeat(strings.Repeat("A", 60)+"\n", 200)},
		"long lines that are no base64": {text: strings.Repeat(strings.Repeat("a ", 40)+"\n", 200), kept: true},
	} {
		texts := keptTexts(t, test.kind, map[string]any{test.field: test.text}, test.former)
		if got := texts[Elide(test.text)]; (got != "") != test.kept || test.kept && got != test.text {
			t.Errorf("%s: %d of %d bytes are kept", name, len(got), len(test.text))
		}
	}
}

func TestLongTextsOfAComponentHaveALimit(t *testing.T) {
	spec := map[string]any{}
	for _, name := range []string{"a", "b", "c"} {
		spec[name] = strings.Repeat(name+"\n", textLimit/2)
	}
	size := 0
	for _, text := range keptTexts(t, "Widget", spec, LongTexts{Elide("unused"): "unused"}) {
		size += len(text)
	}
	if size != allTextsLimit {
		t.Errorf("%d bytes are kept", size)
	}
}

func TestWhereALongTextIsTakenFrom(t *testing.T) {
	long := strings.Repeat("a line\n", 2000)
	const definition = "apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, "
	for name, c := range map[string]struct {
		// LONG stands for the text in live, and for its elision in inState.
		inState, live string
		want          LongTexts
	}{
		"the live object has it":    {"{a: LONG}", "{a: LONG}", LongTexts{Elide(long): long}},
		"somebody has edited it":    {"{a: LONG}", "{a: edited}", LongTexts{Elide(long): ""}},
		"one of its copies is left": {"{l: [LONG, LONG, LONG, LONG]}", "{l: [x, LONG, x, x]}", LongTexts{Elide(long): long}},
		"it is binary data":         {"{binaryData: {a: LONG}}", "{binaryData: {a: LONG}}", LongTexts{Elide(long): ""}},
		"the object is missing":     {"{a: LONG}", "", nil},
		"it is part of a CRD":       {"{" + definition + "a: LONG}", "{a: LONG}", nil},
		"its neighbour is short":    {"{a: LONG, b: short}", "{a: LONG, b: short}", LongTexts{Elide(long): long}},
	} {
		with := func(content, text string) map[string]any {
			return parsed(t, strings.ReplaceAll(content, "LONG", fmt.Sprintf("%q", text)))
		}
		inState := object.LeafText(with(c.inState, Elide(long)))
		sources := TextSources{}
		if c.live != "" {
			sources.Objects = map[string]*unstructured.Unstructured{"key": {Object: with(c.live, long)}}
		}

		got := sources.TextsOf(map[string]string{"key": inState})
		if !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: got %d texts, and %d bytes of the long one", name, len(got), len(got[Elide(long)]))
		}
		if isMissing := c.live == ""; got.Cover(inState) == isMissing {
			t.Errorf("%s: the texts cover the object: %t", name, isMissing)
		}
	}
}

func TestALongTextIsKeptWithoutItsPasswords(t *testing.T) {
	long := strings.Repeat("word\n", 2000)
	for _, line := range []string{"as hunter2", "password: hunter3", "db://app:hunter3@db"} {
		text := long + line
		for _, former := range []LongTexts{nil, {Elide(text): text}} {
			got := keptTexts(t, "Widget", map[string]any{"a": text}, former)[Elide(text)]
			if rest, isKept := strings.CutPrefix(got, long); !isKept || strings.Contains(rest, "hunter") {
				t.Errorf("%s: %d bytes are kept, and end with %q", line, len(got), rest)
			}
		}
	}
}
