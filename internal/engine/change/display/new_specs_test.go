package display

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

const serviceKey = "Service/shop/web"

func TestAnUpdateShowsTheSpecsOfSomeKinds(t *testing.T) {
	t.Parallel()
	const manifest = "{metadata: {annotations: {note: hunter2}}, spec: {a: 1}}"
	for kind, isShown := range map[string]bool{
		"NetworkPolicy.networking.k8s.io":     true,
		"PodDisruptionBudget.policy":          true,
		"HorizontalPodAutoscaler.autoscaling": true,
		"ResourceQuota":                       true,
		"LimitRange":                          true,
		"Service":                             true,
		"PersistentVolumeClaim":               true,
		"CronJob.batch":                       false,
		"ConfigMap":                           false,
		"Service.serving.knative.dev":         false,
		"NetworkPolicy.projectcalico.org":     false,
	} {
		key := kind + "/shop/new"
		want := ""
		if isShown {
			want = key + `: .spec: (none) -> {"a":1}` + "\n"
		}
		if diff := cmp.Diff(want, Details(changeOf(t, key, "", manifest), false)); diff != "" {
			t.Errorf("%s: %s", kind, diff)
		}
	}
}

func TestDetailsOfANewService(t *testing.T) {
	t.Parallel()
	const (
		external = "{spec: {externalName: db.example}}"
		printed  = serviceKey + `: .spec: (none) -> {"externalName":"db.example"}` + "\n"
		masked   = serviceKey + `: .spec: (none) -> {"externalName":"(sensitive)"}` + "\n"
	)
	for name, test := range map[string]struct {
		manifest  string
		privacy   diff.Privacy
		edit      func(*overview.Change)
		manifests bool
		want      string
	}{
		"a create has no specs": {
			manifest: external,
			edit:     func(c *overview.Change) { c.Before = nil },
		},
		"an adoption has the same text, because the first plan may not know of it": {
			manifest: external,
			edit:     func(c *overview.Change) { c.Entries = map[string]overview.Entry{serviceKey: {Verb: overview.Adopted}} },
			want:     printed,
		},
		"generated values differ in the second plan": {
			manifest: external,
			edit:     func(c *overview.Change) { c.Unknown = map[string]bool{serviceKey: true} },
		},
		"a hook that runs has only its line": {
			manifest: external,
			edit:     func(c *overview.Change) { c.Hooks = []overview.Hook{{Event: "pre-upgrade", Key: serviceKey}} },
			want:     "pre-upgrade hook: " + serviceKey + "\n",
		},
		"a hook that does not run has none": {
			manifest: "{metadata: {annotations: {helm.sh/hook: pre-install}}, spec: {a: 1}}",
		},
		"there is no spec": {manifest: "{metadata: {name: web}}"},
		"a field is sensitive": {
			manifest: external,
			privacy:  diff.Privacy{Pointers: []string{"/spec/externalName"}},
			want:     masked,
		},
		"a value is secret": {
			manifest: external,
			privacy:  diff.Privacy{IsSecret: func(text string) bool { return text == "db.example" }},
			want:     masked,
		},
		"a value is guessed to be secret": {
			manifest: external,
			privacy:  diff.Privacy{FreeText: diff.FreeText{HasPassword: func(text string) bool { return strings.Contains(text, "db") }}},
			want:     masked,
		},
		"a text has a password": {
			manifest: "{spec: {a: 'https://me:hunter2hunter2@db'}}",
			want:     serviceKey + `: .spec: (none) -> {"a":"https://me:(sensitive)@db"}` + "\n",
		},
		"no values are printed": {
			manifest: external,
			privacy:  diff.Privacy{NoValues: true},
		},
		"manifests are asked for": {
			manifest:  external,
			manifests: true,
			want:      serviceKey + "\n  spec:\n    externalName: db.example\n",
		},
	} {
		c := changeOf(t, serviceKey, "", test.manifest)
		c.Privacy = func(string) diff.Privacy { return test.privacy }
		if test.edit != nil {
			test.edit(&c)
		}

		if diff := cmp.Diff(test.want, Details(c, test.manifests)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
		if brief := BriefDetails(c); strings.Contains(brief, "spec") {
			t.Errorf("%s: the brief details have a spec: %s", name, brief)
		}
	}
}

func TestNewSpecsAreLimited(t *testing.T) {
	t.Parallel()
	var fields []string
	want := serviceKey + "0\n  .spec:\n"
	for i := range 30 {
		fields = append(fields, fmt.Sprintf("field%02d: %d", i, i))
		if i < 25 {
			want += "    + " + fields[i] + "\n"
		}
	}
	want += `    and 5 more changed lines (plan_details = "manifests" shows all)` + "\n"

	manifests := map[string]string{}
	for i := range 5 {
		manifests[fmt.Sprint(serviceKey, i)] = "{spec: {" + strings.Join(fields, ", ") + "}}"
	}
	c := changeOf(t, serviceKey, "", "")
	c.After = canonical(t, manifests)

	got := Details(c, false)
	const rest = `Not shown: 2 specs of new objects (plan_details = "manifests" shows all)` + "\n"
	if !strings.HasPrefix(got, want) || !strings.HasSuffix(got, rest) || strings.Count(got, "\n") > 100 {
		t.Errorf("got:\n%s", got)
	}
}
