package desired

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"math/big"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/generated"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// keptChecksum is a field of the ConfigMap that the chart renders as "rendered", and that keeps the text "live".
var keptChecksum = component.HelmGeneratedField{
	Object:   aConfigMap,
	Pointer:  "/data/a",
	Text:     "live",
	Rendered: object.ShortDigest("rendered"),
}

func TestWhichFieldsKeepTheirTextOfHelm(t *testing.T) {
	copied := keptChecksum
	copied.Object = aSecret
	for name, c := range map[string]struct {
		rendered, regenerate, mark string
		want                       string
		kept                       int
	}{
		"the chart renders the same text":  {"rendered", "", "", "live", 2},
		"the chart renders another text":   {"other", "", "", "other", 1},
		"regenerate names the object":      {"rendered", aConfigMap, "2", "rendered", 1},
		"it did so last time":              {"rendered", aConfigMap, "1", "live", 2},
		"it names a copy of the same text": {"rendered", aSecret, "2", "rendered", 1},
		"it names another object":          {"rendered", aPVC, "2", "live", 2},
	} {
		// The Secret is not rendered at present, so its field always stays.
		req := updateOf(&record.Record{
			HelmGeneratedFields: []component.HelmGeneratedField{keptChecksum, copied},
			Regenerated:         map[string]string{aConfigMap: "1"},
		})
		req.Component.Regenerate = map[string]string{c.regenerate: c.mark}
		set, err := req.withHelmGeneratedFields(Set{Rendered: renderedWith(wantWith(aConfigMap, "data: {a: "+c.rendered+"}"))}, nil)
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(wantWith(aConfigMap, "data: {a: "+c.want+"}"), set.Rendered.Wants[0]); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
		if len(set.HelmGeneratedFields) != c.kept || len(set.Replaced) != 2-c.kept {
			t.Errorf("%s: it keeps %v, and replaces %v", name, set.HelmGeneratedFields, set.Replaced)
		}
	}
}

func TestAKeptTextIsKnownDuringThePlan(t *testing.T) {
	for name, c := range map[string]struct {
		random    []string
		isUnknown bool
	}{
		"it was the only random field": {[]string{"/data/a"}, false},
		"another field is random":      {[]string{"/data/a", "/data/b"}, true},
	} {
		rendered := renderedWith(withNewValues(wantWith(aConfigMap, "data: {a: rendered, b: x}"), c.random...))
		got, err := rendered.withHelmGeneratedTexts([]component.HelmGeneratedField{keptChecksum})
		if want := got.Wants[0]; (want.Nondeterministic != "") != c.isUnknown || len(want.NondeterministicFields) != len(c.random)-1 || err != nil {
			t.Errorf("%s: it is marked as %q in %q: %v", name, want.Nondeterministic, want.NondeterministicFields, err)
		}
	}
}

func TestWhichTextsATakeoverKeeps(t *testing.T) {
	type result struct{ Kept, MayHideChanges, Replaced int }
	for name, c := range map[string]struct {
		key, field, version string
		want                result
	}{
		"the release is the same":        {aConfigMap, "spec", "1.0.0", result{Kept: 1}},
		"data of another chart version":  {aConfigMap, "data", "2.0.0", result{Kept: 1, MayHideChanges: 1}},
		"other fields of that version":   {aConfigMap, "spec", "2.0.0", result{Replaced: 1}},
		"the object is no longer wanted": {aSecret, "data", "1.0.0", result{}},
	} {
		req := updateOf(&record.Record{Release: &record.Release{}, Reason: record.StatusHelmRelease, Artifact: record.Artifact{Revision: "1.0.0"}})
		rendered := renderedWith(wantWith(aConfigMap, c.field+": {a: rendered}"))
		rendered.Artifact.Revision = c.version
		taken := generated.Pair{Key: c.key, Live: testinput.Object(c.key, c.field+": {a: live}"), Fields: []string{"/" + c.field + "/a"}}
		set, err := req.withHelmGeneratedFields(Set{Rendered: rendered}, []generated.Pair{taken})
		if diff := cmp.Diff(c.want, result{len(set.HelmGeneratedFields), len(set.MayHideChanges), len(set.Replaced)}); diff != "" || err != nil {
			t.Errorf("%s: %v\n%s", name, err, diff)
		}
	}
}

func TestWhichOverwrittenValuesGetAWarning(t *testing.T) {
	const inState = `{"data":{"a":"x"},"metadata":{"annotations":{"sum":"x"}},"env":[{"name":"a","value":"x"}]}`
	random := func(id, part, pointer string) *component.Want { return withNewValues(wantWith(id, part), pointer) }
	password := func(id string) *component.Want { return random(id, "data: {a: new}", "/data/a") }
	for name, c := range map[string]struct {
		want    *component.Want
		inState string
		renewed component.Generated
		warns   bool
	}{
		"a password is overwritten":  {password(aSecret), inState, nil, true},
		"its variable has moved":     {random(aDeployment, "env: [{name: b}, {name: a, value: new}]", "/env/1/value"), inState, nil, true},
		"another variable is new":    {random(aDeployment, "env: [{name: b, value: new}]", "/env/0/value"), inState, nil, false},
		"its key is new":             {random(aSecret, "data: {b: new}", "/data/b"), inState, nil, false},
		"its Secret is new":          {password(aSecret), "", nil, false},
		"the user has asked for it":  {password(aSecret), inState, component.Generated{}, false},
		"it is a checksum":           {random(aSecret, testinput.Annotation("sum", "new"), "/metadata/annotations/sum"), inState, nil, false},
		"it is in a Job":             {password(aJob), inState, nil, false},
		"its Secret is created once": {changedWant(password(aSecret), func(w *component.Want) { w.Policies.Reconcile = component.ReconcileOnce }), inState, nil, false},
		"its name is random":         {changedWant(password(aSecret), func(w *component.Want) { w.Nondeterministic = component.NondeterministicIdentity }), inState, nil, false},
	} {
		req := updateOf(nil)
		req.Prior.Objects = map[string]string{c.want.Key: c.inState}
		set, err := req.withHelmGeneratedFields(Set{Rendered: renderedWith(c.want), Renewed: c.renewed}, nil)
		if (len(set.Replaced) > 0) != c.warns || err != nil {
			t.Errorf("%s: got %v, %v", name, set.Replaced, err)
		}
	}
}

func TestWhenAllCertificatesOfATakeoverAreRenewed(t *testing.T) {
	public, private, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{SerialNumber: big.NewInt(1)}
	der, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	if err != nil {
		t.Fatal(err)
	}
	text := string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}))
	certificate := component.GeneratedValue{Value: json.RawMessage(object.LeafText(map[string]any{"Cert": text}))}
	stored := component.Generated{"ca": certificate, "tls": certificate}

	for name, c := range map[string]struct {
		kept, rendered, renewed string
		further                 component.Generated
		want                    bool
	}{
		"nothing changes":              {text, "rendered", "", nil, false},
		"a password is renewed":        {text, "rendered", "password", nil, false},
		"one certificate is renewed":   {text, "rendered", "tls", nil, true},
		"the kept one is given up":     {text, "other", "", nil, true},
		"the chart has a further one":  {text, "rendered", "", component.Generated{"new": certificate}, true},
		"no field keeps a certificate": {"a checksum", "rendered", "tls", nil, false},
	} {
		field := keptChecksum
		field.Text = c.kept
		req := updateOf(&record.Record{Generated: stored, HelmGeneratedFields: []component.HelmGeneratedField{field}})
		rendered := renderedWith(wantWith(aConfigMap, "data: {a: "+c.rendered+"}"))
		rendered.Generated = merged(stored, c.further)
		if got := req.withHelmGeneratedCertificates(strings.Fields(c.renewed), rendered); slices.Contains(got, "ca") != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestAKeptTextLeavesTheCachedRenderingAlone(t *testing.T) {
	cached := renderedWith(wantWith(aConfigMap, "data: {a: rendered}"))
	if _, err := cached.withHelmGeneratedTexts([]component.HelmGeneratedField{keptChecksum}); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(wantWith(aConfigMap, "data: {a: rendered}"), cached.Wants[0]); diff != "" {
		t.Error(diff)
	}
}

func TestWhichFieldsRepeatAKeptText(t *testing.T) {
	for live, kept := range map[string]int{"db://app:live-password@db": 2, "db://app:something-else@db": 1} {
		rendered := renderedWith(
			wantWith(aConfigMap, "data: {a: next-random-1}"),
			wantWith(aDeployment, "spec: {url: 'db://app:next-random-1@db'}"))
		set, err := updateOf(nil).withHelmGeneratedFields(Set{Rendered: rendered}, []generated.Pair{
			{Key: aConfigMap, Live: testinput.Object(aConfigMap, "data: {a: live-password}"), Fields: []string{"/data/a"}},
			{Key: aDeployment, Live: testinput.Object(aDeployment, "spec: {url: '"+live+"'}"), Fields: []string{"/spec/url"}},
		})
		if len(set.HelmGeneratedFields) != kept || len(set.Replaced) != 2-kept || err != nil {
			t.Errorf("%s: it keeps %v, and replaces %v: %v", live, set.HelmGeneratedFields, set.Replaced, err)
		}
	}
}
