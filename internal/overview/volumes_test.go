package overview

import (
	"slices"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/diff"
)

func TestHostPathsOfAnExistingWorkload(t *testing.T) {
	const (
		kernel = "[{name: a, hostPath: {path: /sys}}]"
		mask   = "'(sensitive, v1)'"
	)
	sensitive := diff.Privacy{Pointers: []string{"/spec/template/spec/volumes"}}
	for name, test := range map[string]struct {
		before, after string
		privacy       diff.Privacy
		want          string
	}{
		"a volume is new":              {before: "[]", after: kernel, want: "host path /sys"},
		"a volume becomes a host path": {before: "[{name: a, emptyDir: {}}]", after: kernel, want: "host path /sys"},
		"only the second one is new": {
			before: kernel,
			after:  "[{name: b, hostPath: {path: /run}}, {name: a, hostPath: {path: /sys}}]",
			want:   "host path /run",
		},
		"it stays":                      {before: kernel, after: "[{name: a, hostPath: {path: /sys}}, {name: b}]"},
		"it is renamed":                 {before: "[{name: b, hostPath: {path: /sys}}]", after: kernel},
		"its path changes":              {before: "[{name: a, hostPath: {path: /run}}]", after: kernel},
		"its path was masked":           {before: "[{name: a, hostPath: {path: " + mask + "}}]", after: kernel},
		"its name was masked":           {before: "[{name: " + mask + ", hostPath: {path: /run}}]", after: kernel},
		"the volume was masked":         {before: "[" + mask + "]", after: kernel},
		"all volumes were masked":       {before: mask, after: kernel},
		"a sensitive one changes":       {before: "[{name: a, hostPath: {path: /run}}]", after: kernel, privacy: sensitive},
		"a sensitive one is new":        {before: "[]", after: kernel, privacy: sensitive, want: "host path (sensitive)"},
		"without values, it is unnamed": {before: "[]", after: kernel, privacy: diff.Privacy{NoValues: true}, want: "host path"},
	} {
		t.Run(name, func(t *testing.T) {
			workloadWith := func(volumes string) string { return "{spec: {template: {spec: {volumes: " + volumes + "}}}}" }
			lines := Of(complete(t, update(web, workloadWith(test.before), workloadWith(test.after)), test.privacy), nil)

			got := ""
			if i := slices.Index(lines, "Volumes:"); i >= 0 {
				got = strings.TrimPrefix(lines[i+1], "  Deployment web: ")
			}
			if got != test.want || !strings.HasSuffix(lines[len(lines)-1], "Deployment web: volumes") {
				t.Errorf("want %q and the changed field, got:\n%s", test.want, strings.Join(lines, "\n"))
			}
		})
	}
}
