package fields

import (
	"encoding/base64"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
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
		IsSecret: func(text string) bool { return strings.Contains(text, "hunter2") },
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
		"a text with a secret":          {text: long + "hunter2"},
		"a stored text with a secret":   {text: long + "hunter2", former: LongTexts{Elide(long + "hunter2"): long + "hunter2"}},
		"a text with a former secret":   {text: long, former: LongTexts{Elide(long): ""}},
		"a masked text":                 {text: long, field: "masked"},
		"any field of a Secret":         {text: long, kind: "Secret"},
		"base64":                        {text: base64.StdEncoding.EncodeToString([]byte(long))},
		"control characters":            {text: long + "\x1b[2J"},
		"a text that looks like a mask": {text: Mask(2)},
		"a text above the limit":        {text: strings.Repeat(long, 105)},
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
