package desired

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichStoredValuesTemplatesGet(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*Request)
		values string
		ofHelm int
	}{
		"an update":                 {func(*Request) {}, "stored", 0},
		"the caller brings its own": {func(r *Request) { r.Release.Generated = storedTexts("own") }, "own", 0},
		"a create finds a record":   {func(r *Request) { r.Prior = nil }, "", 0},
		"the record is lost":        {func(r *Request) { r.Record = nil }, "", 0},
		"a takeover":                {func(r *Request) { r.Record.Release = &record.Release{} }, "stored", 1},
		"a takeover has lost it":    {func(r *Request) { r.Record, r.MarkedRelease = nil, &record.MarkedRelease{} }, "", 1},
	} {
		req := updateOf(&record.Record{Generated: storedTexts("stored"), Inventory: []record.Item{{ID: testinput.ID(aSecret)}}})
		req.Prior.Private.Inventory = []record.PrivateItem{{Key: aSecret, ID: aSecret}}
		c.change(&req)
		got := req.recordedRelease()
		if values := slices.Collect(maps.Keys(got.Generated)); strings.Join(values, " ") != c.values || len(got.HelmObjects) != c.ofHelm {
			t.Errorf("%s: got %q, and the objects %v", name, values, got.HelmObjects)
		}
	}
}

func TestWhichValuesAreRenewed(t *testing.T) {
	secret, settings := testinput.ID(aSecret), testinput.ID(aConfigMap)
	type pointers = map[object.ID][]string
	regenerate := func(pattern, mark string) func(*Request) {
		return func(r *Request) { r.Component.Regenerate = map[string]string{pattern: mark} }
	}
	expires := func(id string) func(*Request) { return func(r *Request) { r.Prior.Private.Renewed = []string{id} } }
	for name, c := range map[string]struct {
		change func(*Request)
		want   *Renewal
	}{
		"nothing is asked for":           {func(*Request) {}, nil},
		"the mark is that of last time":  {regenerate(aSecret, "1"), nil},
		"the pattern names no object":    {regenerate("Secret/app/other", "2"), nil},
		"an unknown certificate expires": {expires("unknown"), nil},
		"the apply has renewed it":       {func(r *Request) { regenerate("*", "2")(r); r.Continued = true }, nil},
		"the component is new":           {func(r *Request) { regenerate("*", "2")(r); r.Prior = nil }, nil},
		"a new mark names the Secret":    {regenerate(aSecret, "2"), &Renewal{[]string{"password-1", "token-2"}, pointers{secret: nil, settings: {"/data/url"}}}},
		"one value expires":              {expires("token-2"), &Renewal{[]string{"token-2"}, pointers{secret: {"/data/b"}}}},
		"no object has that value":       {expires("behind-a-checksum"), &Renewal{[]string{"behind-a-checksum"}, pointers{}}},
		"a new mark names everything": {
			regenerate("*", "2"), &Renewal{[]string{"behind-a-checksum", "password-1", "token-2"}, pointers{secret: nil, settings: nil}},
		},
	} {
		req := updateOf(&record.Record{
			Generated:   storedTexts("password-1", "token-2", "behind-a-checksum"),
			Regenerated: map[string]string{aSecret: "1"},
		})
		c.change(&req)
		got := req.renewal(renderedWith(
			wantWith(aSecret, "data: {a: cGFzc3dvcmQtMQ==, b: dG9rZW4tMg==}"),
			wantWith(aConfigMap, "data: {url: 'db://app:password-1@db'}")))
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestWhenHelmsManifestStandsInForAMissingObject(t *testing.T) {
	for name, c := range map[string]struct {
		release   *record.Release
		inventory []record.Item
		want      bool
	}{
		"the takeover has not written it": {&record.Release{}, []record.Item{{Key: aSecret}}, true},
		"the inventory lacks it":          {&record.Release{}, nil, true},
		"the takeover has written it":     {&record.Release{}, []record.Item{{Key: aSecret, LastApplied: time.Unix(1, 0)}}, false},
		"the takeover has ended":          {nil, nil, false},
	} {
		manifests := map[string]*unstructured.Unstructured{aSecret: testinput.Object(aSecret)}
		req := updateOf(&record.Record{Release: c.release, Inventory: c.inventory, ReleaseManifests: manifests})
		if got := req.releasedManifest(wantWith(aSecret)); (got != nil) != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestWhereAnExistingObjectIsLookedFor(t *testing.T) {
	for id, want := range map[string]string{
		"Secret/other/login":         "other",
		"Namespace/other":            "",
		"Widget.example.com/w":       "app",
		"Widget.example.com/other/w": "other",
	} {
		if got := namespaceOf(updateOf(nil).Component, wantWith(id)); got != want {
			t.Errorf("%s: got %q", id, got)
		}
	}
}

func TestWhichValuesTheRecordKeeps(t *testing.T) {
	renewed := component.Generated{"a": {Place: "old"}, "b": {Place: "old"}}
	got := Set{Rendered: &Rendered{Generated: component.Generated{"a": {Place: "new"}}}, Renewed: renewed}.GeneratedValues()
	if diff := cmp.Diff(component.Generated{"a": {Place: "new"}, "b": {Place: "old"}}, got); diff != "" {
		t.Error(diff)
	}
}

func TestAPasswordInTheCourseOfPlans(t *testing.T) {
	c := chartWith("{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {a: {{ randAlpha 12 }} }}\n---\n" +
		"{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}")
	plan := func(rec *record.Record, mark string) Set {
		req := updateOf(rec)
		req.Component = c
		req.Component.Regenerate = map[string]string{"*": mark}
		req.Inputs.Source = c.Source
		set, err := offline().Build(t.Context(), req)
		if err != nil {
			t.Fatal(err)
		}
		return set
	}
	first := plan(&record.Record{}, "")

	for name, row := range map[string]struct {
		stored component.Generated
		mark   string
		isNew  bool
	}{
		"the record has it":   {first.GeneratedValues(), "", false},
		"the record lacks it": {nil, "", true},
		"it is regenerated":   {first.GeneratedValues(), "again", true},
	} {
		rec := &record.Record{Generated: row.stored}
		set := plan(rec, row.mark)
		secret := set.Rendered.find(aSecret)
		if isNew := secret.Digest != first.Rendered.find(aSecret).Digest; isNew != row.isNew || (secret.Nondeterministic != "") != isNew {
			t.Errorf("%s: the password is new: %t, and marked as %q", name, isNew, secret.Nondeterministic)
		}
		if marked := set.Rendered.find(aConfigMap).Nondeterministic; marked != "" {
			t.Errorf("%s: the ConfigMap is marked as %q", name, marked)
		}
		if (set.Renewed != nil) != (row.mark != "") {
			t.Errorf("%s: %d values are renewed", name, len(set.Renewed))
		}
	}
}

func TestWhenANewValueInALiveObjectIsIntended(t *testing.T) {
	written := record.Item{Key: aSecret, Planned: "{}", Phase: record.ItemReady, LastApplied: time.Unix(1, 0)}
	labelled := record.Item{Key: aSecret, Planned: "{}", Phase: record.Scheduled}
	for name, c := range map[string]struct {
		rec   *record.Record
		owner string
		want  bool
	}{
		"the component has written it":    {&record.Record{Inventory: []record.Item{written}}, "web", true},
		"it belongs to another one":       {&record.Record{Inventory: []record.Item{written}}, "db", false},
		"a takeover has only labelled it": {&record.Record{Inventory: []record.Item{labelled}}, "web", false},
		"the record is lost":              {nil, "web", false},
	} {
		req := updateOf(c.rec)
		req.Owner = component.NewOwner("cluster", "app", "web")
		live := testinput.Object(aSecret, ownedBy(c.owner))
		if got := req.hasRecordedValuesOf(t.Context(), connected().Inputs.Access, wantWith(aSecret), live); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestAResumedCreateKeepsItsPasswordWithoutPromisingIt(t *testing.T) {
	c := chartWith("{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {a: {{ randAlpha 12 }} }}")
	killed := mustBuild(t, c)

	req := Request{Component: c, Inputs: &inputs.Set{Source: c.Source}}
	req.Record = &record.Record{Generated: killed.GeneratedValues()}
	set, err := connected().Build(t.Context(), req)
	if err != nil {
		t.Fatal(err)
	}
	if got := set.Rendered.Wants[0]; got.Digest != killed.Rendered.Wants[0].Digest || got.Nondeterministic == "" {
		t.Errorf("got %v, which is marked as %q", got.Object, got.Nondeterministic)
	}
}

func TestStoredValuesOutlastASourceWithoutTemplates(t *testing.T) {
	req := updateOf(&record.Record{Generated: storedTexts("password-1")})
	req.Component.Source = source.Files{"a.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}"}
	req.Inputs.Source = req.Component.Source
	set, err := offline().Build(t.Context(), req)
	if err != nil || len(set.GeneratedValues()) != 1 {
		t.Errorf("got %+v, %v", set, err)
	}
}
