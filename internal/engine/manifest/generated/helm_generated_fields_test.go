package generated_test

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/generated"
)

func TestKeep(t *testing.T) {
	for name, test := range map[string]struct {
		section, rendered, live string
		unchanged               bool
		kept, lost              int
	}{
		"a transformed password stays":            {"data", "FRESH-PASSWORD", "OLD", false, 1, 0},
		"a value that was read back needs no pin": {"data", "fresh-password", "fresh-password", true, 0, 0},
		"other text around a value is a change":   {"data", "b=fresh-password", "a=old", false, 0, 1},
		"a checksum stays with the same inputs":   {"spec", "abc", "def", true, 1, 0},
		"a checksum changes with other inputs":    {"spec", "abc", "def", false, 0, 1},
		"a new field has nothing to keep":         {"data", "abc", "null", true, 0, 0},
	} {
		t.Run(name, func(t *testing.T) {
			pair := generated.Pair{
				Rendered: objectOf(t, test.section+": {p: "+test.rendered+"}"), Live: objectOf(t, test.section+": {p: "+test.live+"}"),
				Fields: []string{"/" + test.section + "/p"},
			}
			kept, lost := pair.Keep(component.Generated{"password": text("fresh-password")}, nil, test.unchanged)
			if len(kept) != test.kept || len(lost) != test.lost || len(kept) > 0 && kept[0].Text != test.live {
				t.Errorf("it keeps %v, and loses %v", kept, lost)
			}
		})
	}
}

// The Secret keeps its password "oldsecret", for which the chart has now generated "newrandom".
func TestKeepRepeated(t *testing.T) {
	for name, test := range map[string]struct {
		secret, rendered, live string
		kept                   bool
	}{
		"the password itself stays":              {"%s", "newrandom", "oldsecret", true},
		"a URL with the password stays":          {"%s", "u:newrandom@db", "u:oldsecret@db", true},
		"the password of a URL stays":            {"u:%s@db", "newrandom", "oldsecret", true},
		"a text that has it twice stays":         {"%s", "newrandom-newrandom", "oldsecret-oldsecret", true},
		"a URL with another host is a change":    {"%s", "u:newrandom@db2", "u:oldsecret@db1", false},
		"a checksum is no repetition":            {"%s", "abc", "def", false},
		"another password is no repetition":      {"%s", "newrandom", "different", false},
		"an equal text has nothing that repeats": {"%s", "abc", "abc", false},
	} {
		t.Run(name, func(t *testing.T) {
			secretWith := func(password string) string {
				return "{apiVersion: v1, kind: Secret, data: {p: " + base64.StdEncoding.EncodeToString(fmt.Appendf(nil, test.secret, password)) + "}}"
			}
			secret := generated.Pair{Rendered: objectOf(t, secretWith("newrandom")), Live: objectOf(t, secretWith("oldsecret")), Fields: []string{"/data/p"}}
			data, _ := secret.Keep(nil, nil, false)
			pod := generated.Pair{Rendered: objectOf(t, "spec: {p: '"+test.rendered+"'}"), Live: objectOf(t, "spec: {p: '"+test.live+"'}")}
			kept, lost := pod.KeepRepeated([]string{"/spec/p"}, secret.Differences(data))
			if len(kept)+len(lost) != 1 || (len(kept) == 1) != test.kept || test.kept && kept[0].Text != test.live {
				t.Errorf("it keeps %v, and loses %v", kept, lost)
			}
		})
	}
}

func TestLocate(t *testing.T) {
	field := component.HelmGeneratedField{Pointer: "/env/0/value", Rendered: object.ShortDigest("a")}
	for manifest, want := range map[string]string{
		"env: [{value: a}, {value: a}]": "/env/0/value",
		"env: [{value: b}, {value: a}]": "/env/1/value",
		"env: [{value: b, name: a}]":    "",
	} {
		if got := generated.Locate(field, objectOf(t, manifest)); got != want {
			t.Errorf("%s: got %q, want %q", manifest, got, want)
		}
	}
}

func pemOf(t *testing.T, value component.GeneratedValue) string {
	t.Helper()
	var pair struct{ Cert string }
	if err := json.Unmarshal(value.Value, &pair); err != nil {
		t.Fatal(err)
	}
	return pair.Cert
}

func TestCertificatesOfATakeover(t *testing.T) {
	fresh, old := certificates(t, "365"), certificates(t, "9")
	t.Run("a kept certificate expires, however it is written", func(t *testing.T) {
		for _, form := range []string{"indent 4 .", "indent 2 . | b64enc", "toJson ."} {
			kept := []component.HelmGeneratedField{{Text: evaluate(t, "{{"+form+"}}", pemOf(t, old["ca"]))}}
			got := [][]string{generated.DueForRenewal(fresh, kept, time.Now()), generated.DueForRenewal(fresh, kept, time.Now().AddDate(0, 0, 7))}
			if diff := cmp.Diff([][]string{nil, {"ca", "other", "web"}}, got); diff != "" {
				t.Errorf("%s: %s", form, diff)
			}
		}
	})
	t.Run("a chain is read as two certificates", func(t *testing.T) {
		chain := func(values component.Generated) string {
			return evaluate(t, "data: {crt: {{quote .}}}", pemOf(t, values["web"])+pemOf(t, values["ca"]))
		}
		taken := generated.FromLive(fresh, []generated.Pair{{Rendered: objectOf(t, chain(fresh)), Live: objectOf(t, chain(old)), Fields: []string{"/data"}}})
		for _, id := range []string{"ca", "web"} {
			if diff := cmp.Diff(pemOf(t, old[id]), pemOf(t, taken[id])); diff != "" {
				t.Errorf("%s: %s", id, diff)
			}
		}
	})
}
