package render

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// unusedIn returns the unused keys of an input, each with its nearest key.
func unusedIn(t *testing.T, in spec.Input) []string {
	t.Helper()
	if out, err := new(Renderer).Render(t.Context(), in); err == nil && out.DeclaresValues {
		return nil
	}
	in.Helm.Examine = in.Values
	var keys []string
	for _, unused := range mustRender(t, in).UnusedValues {
		keys = append(keys, strings.TrimSpace(strings.Join(unused.Path, ".")+" "+strings.Join(unused.Nearest, ".")))
	}
	return keys
}

func TestUnusedValues(t *testing.T) {
	chart := map[string]string{
		"Chart.yaml": `{apiVersion: v2, name: app, version: 1.0.0, dependencies: [
			{name: db, version: 1.0.0, alias: store, condition: store.enabled, tags: [data]}]}`,
		"values.yaml": `{replicaCount: 1, image: {tag: a}, labels: {}, server: {port: 1}, backup: {enabled: false, context: {user: 1, account: a}},
			one: {name: a}, two: {name: a}, probe: {enabled: false}}`,
		"templates/a.yaml": `# {{ .Values.replicaCount }} {{ .Values.image.tag }} {{ .Values.server.port }} {{ randAlpha 9 }} {{ now }}
# {{ .Values.undocumented }} {{ index .Values (print "com" "puted") }}
{{ if .Values.backup.enabled }}# {{ .Values.backup.schedule }} {{ toJson .Values.backup.context }} {{ tpl .Values.backup.text . }}{{ end }}
# {{ toJson .Values.labels.server }}
{{ if .Values.probe.enabled }}# {{ toJson .Values.probe }}{{ end }}`,
		"charts/db/Chart.yaml":       "{apiVersion: v2, name: db, version: 1.0.0}",
		"charts/db/values.yaml":      "{size: 1}",
		"charts/db/templates/a.yaml": "# {{ .Values.size }} {{ .Values.class }}",
	}
	for name, test := range map[string]struct {
		values string
		want   []string
	}{
		"a typo":          {"{replicaCont: 3}", []string{"replicaCont replicaCount"}},
		"swapped letters": {"{image: {tga: b}}", []string{"image.tga image.tag"}},
		"typos in a map that is passed on": {
			"{backup: {context: {usre: 1, acount: 1, users: 1, accounts: 1, account2: 1}}}",
			[]string{"backup.context.acount backup.context.account", "backup.context.usre backup.context.user"},
		},
		"enable in a map that is passed on":   {"{probe: {enable: true, path: a}}", []string{"probe.enable probe.enabled"}},
		"a map with the key of a printed one": {"{server: {resources: 1}}", []string{"server.resources"}},
		"a key that has moved":                {"{port: 2}", []string{"port server.port"}},
		"a key with two possible places":      {"{name: b}", []string{"name"}},
		"a path as one key":                   {"{image.tag: b}", []string{"image.tag"}},
		"a map that nothing uses":             {"{metrics: {enabled: true, port: 1}}", []string{"metrics"}},
		"a typo for a subchart":               {"{store: {sise: 2}}", []string{"store.sise store.size"}},
		"a subchart without its alias":        {"{db: {size: 2}}", []string{"db"}},
		"a key beside a computed one":         {"{aaa: 1, computed: 1, zzz: 1}", []string{"aaa", "zzz"}},
		"keys of the defaults":                {"{replicaCount: 1, one: {name: b}}", nil},
		"a key of an empty map":               {"{labels: {a: b}}", nil},
		"a key that only a template has":      {"{undocumented: null, store: {class: a}}", nil},
		"a feature that is switched off":      {"{backup: {schedule: a, context: {group: 1}}}", nil},
		"a key that a value refers to":        {"{own: a, backup: {text: '{{ .Values.own }}'}}", nil},
		"a subchart that is switched off":     {"{store: {enabled: false, class: a}}", nil},
		"switches with their defaults":        {"{store: {enabled: true}, tags: {data: true}}", nil},
		"null, anchors and global":            {"{removed: null, x-common: 1, _common: 1, .common: 1, global: {a: 1}}", nil},
	} {
		for _, helm := range []int{3, 4} {
			t.Run(fmt.Sprintf("%s with Helm %d", name, helm), func(t *testing.T) {
				in := files(t, chart)
				values, err := object.DecodeValue([]byte(test.values))
				if err != nil {
					t.Fatal(err)
				}
				in.Helm.Version, in.Values = helm, values.(map[string]any)
				if diff := cmp.Diff(test.want, unusedIn(t, in)); diff != "" {
					t.Error(diff)
				}
			})
		}
	}
}

func TestUnusedValuesStopAtTheLimit(t *testing.T) {
	const maxTrials = 8
	// Only the first key is unused. Each halving needs a trial, so the trials end before they have isolated it.
	in := helmChart(t, map[string]string{"values.yaml": "{a: 1}", "templates/a.yaml": `# {{ omit .Values (print "k" 1000) | toJson }}`})
	for count, want := range map[int][]string{1 << (maxTrials - 1): {"k1000"}, 1 << maxTrials: nil} {
		in.Values = map[string]any{}
		for i := range count {
			in.Values[fmt.Sprint("k", 1000+i)] = "a"
		}
		if diff := cmp.Diff(want, unusedIn(t, in)); diff != "" {
			t.Errorf("%d keys: %s", count, diff)
		}
	}
}

// TestUnusedValuesOfTheCorpus expects only the warnings that are true. It also plants a key that no chart
// has, which must be found.
func TestUnusedValuesOfTheCorpus(t *testing.T) {
	testneed.Long(t)
	corpus, _ := corpusFolders(t)
	const planted = "keyOfNoChart"
	got, builds := map[string][]string{}, 0
	for _, entry := range corpusEntries(t) {
		for _, build := range entry.Builds {
			if entry.Kind != "chart" || build.Error != "" {
				continue
			}
			in := build.input(t, corpus)
			if len(in.Values) == 0 {
				continue
			}
			builds++
			in.Values[planted] = "a"
			unused := unusedIn(t, in)
			if !slices.Contains(unused, planted) {
				t.Errorf("%s %s: the planted key is not found", entry.Name, build.Variant)
			}
			unused = slices.DeleteFunc(unused, func(key string) bool { return key == planted })
			if len(unused) > 0 {
				got[entry.Name+" "+build.Variant] = unused
			}
		}
	}
	t.Logf("%d builds with values", builds)
	want := map[string][]string{
		"argo-events test": {"singleNamespace"}, "jaeger elastic": {"hotrod"}, "podinfo full": {"linkerd"},
		"vertical-pod-autoscaler full": {"admissionController.certGen.create"},
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}
