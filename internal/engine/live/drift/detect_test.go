package drift

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// spelled replaces the short names of masks in a row.
var spelled = strings.NewReplacer(
	"MASK", "'"+fields.Mask(1)+"'",
	"DRIFTED", "'"+fields.DriftedMask+"'",
	"IGNORED", "'"+fields.IgnoredMask+"'",
	"POLICY", object.AnnotationPrefix+"/delete-policy",
).Replace

func TestWhatTheStateShowsOfDrift(t *testing.T) {
	key := []byte("key")
	hashOf := func(text string) string { return object.KeyedHash(key, text) }
	type masks = map[string]record.MaskedValue
	type change = func(*record.Record, *record.Item)
	masked := func(values masks) change {
		return func(rec *record.Record, item *record.Item) { rec.MaskedValues = map[string]masks{item.Key: values} }
	}
	tiger := masked(masks{"/data/a": {Hash: hashOf("tiger")}})
	once := func(_ *record.Record, item *record.Item) { item.Digest = record.CreateOnceDigest }
	ofHelm := func(rec *record.Record, _ *record.Item) { rec.Release = &record.Release{} }
	withoutKey := func(rec *record.Record, _ *record.Item) { rec.Key = nil }
	ignoresB := func(_ *record.Record, item *record.Item) { item.Ignored = []string{"/data/b"} }
	converted := func(_ *record.Record, item *record.Item) { item.Converted = record.Conversions{"/data/b": "1"} }
	const policy = "{metadata: {annotations: {POLICY: orphan}}, data: {a: x}}"

	for name, c := range map[string]struct {
		id, planned, live string
		// hasDriftedFields says that the comparison of fields has returned the live object.
		hasDriftedFields bool
		changes          []change
		want             string
	}{
		"a secret is as applied":         {aConfigMap, "data: {a: MASK}", "data: {a: tiger}", false, []change{tiger}, "data: {a: MASK}"},
		"a secret is edited":             {aConfigMap, "data: {a: MASK, b: MASK}", "data: {a: lion, b: cat}", false, []change{tiger}, "data: {a: DRIFTED, b: MASK}"},
		"it is created once":             {aConfigMap, "data: {a: MASK}", "data: {a: lion}", false, []change{tiger, once}, "data: {a: MASK}"},
		"the fields tell of a lost one":  {aConfigMap, "data: {a: MASK}", "data: {}", false, []change{tiger}, "data: {a: MASK}"},
		"the cluster got another form":   {aConfigMap, "data: {a: MASK}", "data: {a: sent}", false, []change{masked(masks{"/data/a": {Hash: hashOf("tiger"), Sent: hashOf("sent")}})}, "data: {a: MASK}"},
		"a field beside a secret drifts": {aConfigMap, "data: {a: MASK, b: x}", "data: {a: tiger, b: z}", true, []change{tiger}, "data: {a: MASK, b: z}"},
		"both drift":                     {aConfigMap, "data: {a: MASK, b: x}", "data: {a: lion, b: z}", true, []change{tiger}, "data: {a: DRIFTED, b: z}"},
		"a secret is copied":             {aConfigMap, "data: {a: MASK, b: x}", "data: {a: tiger, b: tiger}", true, []change{tiger}, "data: {a: MASK, b: DRIFTED}"},
		"the record has no key":          {aConfigMap, "data: {a: MASK, b: x}", "data: {a: tiger, b: z}", true, []change{masked(masks{"/data/a": {}}), withoutKey}, "data: {a: MASK, b: z}"},
		"a secret is a boolean":          {aWidget, "data: {a: MASK, b: false}", "data: {a: true, b: true}", true, []change{masked(masks{"/data/a": {Hash: hashOf("true")}})}, "data: {a: MASK, b: true}"},
		"a Secret gets a key":            {aSecret, "data: {a: MASK}", "data: {a: tiger, b: lion}", true, []change{tiger}, "data: {a: MASK, b: DRIFTED}"},
		"an ignored field is gone":       {aConfigMap, "data: {a: x, b: IGNORED}", "data: {a: z}", true, []change{ignoresB}, "data: {a: z, b: IGNORED}"},
		"a number was sent as a text":    {aConfigMap, "data: {a: x, b: 1}", "data: {a: z, b: '1'}", true, []change{converted}, "data: {a: z, b: 1}"},
		"a policy is removed":            {aConfigMap, policy, "data: {a: x}", true, nil, "data: {a: x}"},
		"Helm has never written it":      {aConfigMap, policy, "data: {a: x}", true, []change{ofHelm}, policy},
		"the object existed without it":  {aConfigMap, policy, "data: {a: x}", true, []change{once}, policy},
		"a variable is put before a secret": {
			aWidget, "env: [{name: a, value: MASK}]", "env: [{name: b, value: x}, {name: a, value: tiger}]", true,
			[]change{masked(masks{"/env/0/value": {Hash: hashOf("tiger")}})}, "env: [{name: b, value: x}, {name: a, value: MASK}]",
		},
		"a protocol was empty": {
			aService, "spec: {ports: [{port: 1, protocol: ''}, {port: 2, protocol: ''}]}", "spec: {ports: [{port: 1}, {port: 2, protocol: UDP}]}", true,
			nil, "spec: {ports: [{port: 1, protocol: ''}, {port: 2, protocol: UDP}]}",
		},
	} {
		item := sample{id: c.id, applied: spelled(c.planned)}.item()
		d := Detector{Access: offlineAccess(), Record: &record.Record{Key: key}}
		for _, change := range c.changes {
			change(d.Record, item)
		}
		var content map[string]any
		if c.hasDriftedFields {
			content = manifestOf(c.id, c.live).Object
		}

		sent, _ := item.Sent()
		comparison := Comparison{Item: item, Planned: sent, Live: testinput.Object(c.id, c.live)}
		got, _, err := d.stateJSONWith(comparison, content, map[string]string{}, Basis{})
		if diff := cmp.Diff(object.LeafText(manifestOf(c.id, spelled(c.want)).Object), got); diff != "" || err != nil {
			t.Errorf("%s: %v\n%s", name, err, diff)
		}
	}
}

func TestWhatAReaderComparesWith(t *testing.T) {
	for name, c := range map[string]struct {
		liveDigest string
		release    *record.Release
		want       method
	}{
		"the record has the applied manifest":  {"recorded", nil, byAppliedFields},
		"a killed run has written another one": {"newer", nil, ""},
		"the object is still Helm's":           {"", &record.Release{}, byHelmFields},
	} {
		digest := testinput.Annotation(object.AnnotationPrefix+"/digest", c.liveDigest)
		projected, item, live := sample{aConfigMap, "data: {a: x}", digest, "provider /data/b"}.project(t)
		item.Digest = "recorded"
		d := Detector{Access: offlineAccess(), Record: &record.Record{Release: c.release, Inventory: []record.Item{*item}}}

		differing, basis, err := d.differingWithoutDryRun(t.Context(), item, projected, live, testinput.ErrForbidden)
		isCompared := c.want != ""
		if basis != (Basis{c.want, cluster.Forbidden}) || (err == nil) != isCompared || strings.Contains(namesOf(differing), ".data") != isCompared {
			t.Errorf("%s: %q differ, %s: %v", name, namesOf(differing), basis, err)
		}
	}
}

func TestARepeatedItemOfTheManifestIsNoDrift(t *testing.T) {
	item := &record.Item{Traits: record.Traits{Repeated: []string{"/env/1"}}}
	sent := manifestOf(aWidget, "{env: [a], size: 1}").Object
	got := Detector{Record: &record.Record{}}.inFormOfState(item, manifestOf(aWidget, "{env: [a], size: 2}").Object, sent, nil)
	if diff := cmp.Diff(manifestOf(aWidget, "{env: [a, a], size: 2}").Object, got); diff != "" {
		t.Error(diff)
	}
}
