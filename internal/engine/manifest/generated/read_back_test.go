package generated_test

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/generated"
)

// chainsAndPassword returns what one rendering generates. The CA ca has signed web and api, and other is self-signed.
func chainsAndPassword(t *testing.T, name string) component.Generated {
	t.Helper()
	return editedChainsAndPassword(t, name, strings.NewReplacer())
}

// editedChainsAndPassword first edits the calls of the template.
func editedChainsAndPassword(t *testing.T, name string, edit *strings.Replacer) component.Generated {
	t.Helper()
	const calls = `{{ $key := genPrivateKey "ecdsa" }}{{ $ca := genCAWithKey "ca" 9 $key }}{{ toJson (dict "ca" $ca
  "web" (genSignedCertWithKey "web" nil nil 9 $ca (genPrivateKey "ecdsa"))
  "api" (genSignedCertWithKey "api" nil nil 9 $ca (genPrivateKey "ecdsa"))
  "other" (genSelfSignedCertWithKey "other" nil nil 9 (genPrivateKey "ecdsa"))) }}`
	var made map[string]json.RawMessage
	if err := json.Unmarshal([]byte(evaluate(t, edit.Replace(calls), nil)), &made); err != nil {
		t.Fatal(err)
	}

	// The keys are of ECDSA only because those of RSA are slow to generate.
	return component.Generated{
		"ca":       {Function: "genCA", Value: made["ca"]},
		"web":      {Function: "genSignedCert", SignedBy: "ca", Value: made["web"]},
		"api":      {Function: "genSignedCert", SignedBy: "ca", Value: made["api"]},
		"other":    {Function: "genSelfSignedCert", Value: made["other"]},
		"password": text(name + "-password"),
		"hash":     resultOf("bcrypt", name+"-hash", "password"),
	}
}

// dataByObject has the data of the objects that a chart can make of these values.
var dataByObject = map[string]string{
	"ca":           `{crt: {{ quote .ca.Cert }}}`,
	"ca with key":  `{crt: {{ quote .ca.Cert }}, key: {{ quote .ca.Key }}}`,
	"web":          `{crt: {{ quote .web.Cert }}, key: {{ quote .web.Key }}}`,
	"indented web": `{crt: {{ indent 2 .web.Cert | quote }}, key: {{ indent 2 .web.Key | quote }}}`,
	"api":          `{crt: {{ quote .api.Cert }}, key: {{ quote .api.Key }}}`,
	"other":        `{crt: {{ quote .other.Cert }}, key: {{ quote .other.Key }}}`,
	"other bundle": `{crt: {{ quote .other.Cert }}}`,
	"login":        `{password: {{ .password }}}`,
	"login again":  `{password: {{ .password }}}`,
	"hash":         `{hash: {{ .hash }}}`,
}

func objectWith(t *testing.T, name string, values component.Generated) *unstructured.Unstructured {
	t.Helper()
	decoded := map[string]any{}
	for id, value := range values {
		var content any
		if err := json.Unmarshal(value.Value, &content); err != nil {
			t.Fatal(err)
		}
		decoded[id] = content
	}
	return objectOf(t, evaluate(t, "kind: ConfigMap\ndata: "+dataByObject[name], decoded))
}

func pairsOf(t *testing.T, names []string, fresh, existing component.Generated) (pairs []generated.Pair) {
	t.Helper()
	for _, name := range names {
		pair := generated.Pair{Key: name, Rendered: objectWith(t, name, fresh), Live: objectWith(t, name, existing)}
		data, _ := pair.Rendered.Object["data"].(map[string]any)
		for _, key := range slices.Sorted(maps.Keys(data)) {
			pair.Fields = append(pair.Fields, "/data/"+key)
		}
		pairs = append(pairs, pair)
	}
	return pairs
}

func TestWhichValuesAreReadBack(t *testing.T) {
	type names = []string
	fresh := chainsAndPassword(t, "fresh")
	existing := chainsAndPassword(t, "existing")
	ofOtherRevision := chainsAndPassword(t, "released")
	for name, test := range map[string]struct {
		live, released, absent names
		otherRevision          bool
		// stay are the values that are read back, and replaced the objects whose certificates must not be kept.
		stay, replaced names
	}{
		"a complete chain stays without the key of its CA": {
			live: names{"ca", "web", "api"}, stay: names{"api", "ca", "web"},
		},
		"a certificate stays whose CA is in no object": {
			live: names{"web"}, absent: names{"api"}, stay: names{"web"},
		},
		"a CA with its key stays": {
			live: names{"ca with key", "web"}, absent: names{"api"}, stay: names{"ca", "web"},
		},
		"a CA without its key goes with a missing certificate, and other values stay": {
			live: names{"ca", "web", "other", "login"}, absent: names{"api"},
			stay: names{"other", "password"}, replaced: names{"ca", "web"},
		},
		"it also goes with a certificate that cannot be read back": {
			live: names{"ca", "indented web", "api"}, replaced: names{"ca", "indented web", "api"},
		},
		"a certificate goes with a missing CA": {
			live: names{"web", "api"}, absent: names{"ca"}, replaced: names{"web", "api"},
		},
		"a certificate goes with its missing key": {
			live: names{"other bundle"}, absent: names{"other"}, replaced: names{"other bundle"},
		},
		"a password stays if only its hash is missing": {
			live: names{"login"}, absent: names{"hash"}, stay: names{"password"},
		},
		"Helm's manifests complete a chain": {
			live: names{"web"}, released: names{"ca", "api"}, stay: names{"api", "ca", "web"},
		},
		"those of another revision only have a password to offer": {
			live: names{"web", "api"}, released: names{"ca", "login"}, otherRevision: true,
			stay: names{"password"}, replaced: names{"web", "api", "ca"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			released := existing
			if test.otherRevision {
				released = ofOtherRevision
			}
			search := generated.Search{
				New:      fresh,
				Live:     pairsOf(t, test.live, fresh, existing),
				Released: pairsOf(t, test.released, fresh, released),
			}
			for _, name := range test.absent {
				search.Absent = append(search.Absent, objectWith(t, name, fresh))
			}

			values, pairs := search.ReadBack()
			if diff := cmp.Diff(test.stay, slices.Sorted(maps.Keys(values))); diff != "" {
				t.Errorf("values (-want +got):\n%s", diff)
			}
			var replaced names
			for _, pair := range pairs {
				if slices.Equal(pair.Fields, pair.Unmatched) {
					replaced = append(replaced, pair.Key)
				} else if len(pair.Unmatched) > 0 {
					t.Errorf("%s only replaces %v", pair.Key, pair.Unmatched)
				}
			}
			if diff := cmp.Diff(test.replaced, replaced); diff != "" {
				t.Errorf("objects (-want +got):\n%s", diff)
			}
		})
	}
}

func TestALiveObjectWinsOverTheManifestOfHelm(t *testing.T) {
	fresh := component.Generated{"password": text("fresh-password")}
	values, pairs := generated.Search{
		New:      fresh,
		Live:     pairsOf(t, []string{"login"}, fresh, component.Generated{"password": text("rotated")}),
		Released: pairsOf(t, []string{"login again"}, fresh, component.Generated{"password": text("released")}),
	}.ReadBack()
	if got := string(values["password"].Value); got != `"rotated"` {
		t.Errorf("the password is %s", got)
	}

	const unchanged = true
	if kept, _ := pairs[1].Keep(values, nil, unchanged); len(kept) > 0 {
		t.Errorf("the missing object keeps %v", kept)
	}
}

func TestARecordedCAWithoutItsKeyGoesWithANewCertificate(t *testing.T) {
	fresh := chainsAndPassword(t, "fresh")
	live := pairsOf(t, []string{"ca", "web", "login"}, fresh, chainsAndPassword(t, "existing"))
	values, _ := generated.Search{New: fresh, Recorded: generated.FromLive(fresh, live)}.ReadBack()
	if diff := cmp.Diff([]string{"password"}, slices.Sorted(maps.Keys(values))); diff != "" {
		t.Error(diff)
	}
}

func TestALeftCertificateIsOnlyReadBackWithTheRequestedNames(t *testing.T) {
	type names = []string
	const web = `"web" nil nil`
	withKey, withoutKey := names{"ca with key", "web", "api", "login"}, names{"ca", "web", "api", "login"}
	all, withoutWeb := names{"api", "ca", "password", "web"}, names{"api", "ca", "password"}
	existing := chainsAndPassword(t, "existing")
	for name, test := range map[string]struct {
		former, asked string
		live, stay    names
		isInUse       bool
	}{
		"the same names":                  {former: web, asked: web, live: withKey, stay: all},
		"another common name":             {former: web, asked: `"www" nil nil`, live: withKey, stay: withoutWeb},
		"a further host":                  {former: web, asked: `"web" nil (list "www")`, live: withKey, stay: withoutWeb},
		"a further address":               {former: web, asked: `"web" (list "10.0.0.1") nil`, live: withKey, stay: withoutWeb},
		"a CA that cannot sign it":        {former: web, asked: `"www" nil nil`, live: withoutKey, stay: names{"password"}},
		"a CA with another name":          {former: `"ca" 9`, asked: `"root" 9`, live: withKey, stay: names{"password"}},
		"a takeover keeps what is in use": {former: web, asked: `"www" nil nil`, live: withKey, stay: all, isInUse: true},
	} {
		fresh := editedChainsAndPassword(t, "fresh", strings.NewReplacer(test.former, test.asked))
		search := generated.Search{New: fresh, Live: pairsOf(t, test.live, fresh, existing)}
		for i := range search.Live {
			search.Live[i].IsLeft = !test.isInUse
		}

		values, pairs := search.ReadBack()
		if diff := cmp.Diff(test.stay, slices.Sorted(maps.Keys(values))); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
		if keepsText := len(pairs[1].Unmatched) == 0; keepsText != slices.Contains(test.stay, "web") {
			t.Errorf("%s: whether the certificate may keep its live text is %v", name, keepsText)
		}
	}
}
