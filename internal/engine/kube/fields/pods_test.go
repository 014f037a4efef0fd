package fields

import (
	"testing"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

func TestWhichFieldsDescribePods(t *testing.T) {
	content := parsed(t, `{spec: {routes: [{to: a}], podTemplate: {a: 1}, worker: {containers: [a], hostPID: true}}}`)
	for name, c := range map[string]struct {
		path fieldpath.Path
		want bool
	}{
		"a field of a template":     {PathOf("/spec/podTemplate/a"), true},
		"a field beside containers": {PathOf("/spec/worker/hostPID"), true},
		"the map above both":        {PathOf("/spec"), false},
		"a route":                   {fieldpath.MakePathOrDie("spec", "routes", 0, "to"), false},
	} {
		if got := DescribesPods(content, c.path); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichAddedValuesHoldPods(t *testing.T) {
	for name, c := range map[string]struct {
		value string
		want  bool
	}{
		"a template":               {"{jobTemplate: {}}", true},
		"init containers":          {"{initContainers: [a]}", true},
		"containers in an item":    {"[{a: 1}, {containers: [a]}]", true},
		"containers in a deep map": {"{a: {b: {containers: [a]}}}", true},
		"a label of a template":    {"{pod-template-hash: a}", false},
		"other maps and lists":     {"{a: {b: [{c: 1}]}}", false},
	} {
		if got := holdsPods(fromYAML(t, c.value)); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
