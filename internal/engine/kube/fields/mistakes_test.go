package fields

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/structured-merge-diff/v6/typed"
)

func TestMistakesOfAManifest(t *testing.T) {
	parser, err := typed.NewParser(`types:
- name: pod
  map:
    fields:
    - {name: replicas, type: {scalar: numeric}}
    - {name: containers, type: {list: {elementType: {namedType: container}}}}
- name: container
  map:
    fields:
    - {name: image, type: {scalar: string}}
    - {name: limits, type: {map: {elementType: {namedType: ` + quantityType + `}}}}
- {name: ` + quantityType + `, scalar: untyped}`)
	if err != nil {
		t.Fatal(err)
	}
	empty, err := parser.Type("pod").FromYAML("{}")
	if err != nil {
		t.Fatal(err)
	}

	for name, c := range map[string]struct {
		manifest string
		want     Mistakes
	}{
		"a correct manifest":       {"{replicas: 1, containers: [{image: a, limits: {cpu: 1, memory: ' 1Gi'}}]}", Mistakes{}},
		"a quantity that is unset": {"{containers: [{limits: {cpu: null}}]}", Mistakes{}},
		"a list for a number":      {"{replicas: [{a: 1}]}", Mistakes{}},
		"a map for a list":         {"{containers: {a: 1}}", Mistakes{}},
		"a misspelt field": {
			"{containers: [{}, {imgae: a}]}",
			Mistakes{Unknown: []Mistake{{".containers[1].imgae", "/containers/1/imgae", "image"}}},
		},
		"a misspelt unit": {
			"{containers: [{limits: {memory: 1GB}}]}",
			Mistakes{Quantities: []Mistake{{".containers[0].limits.memory", "/containers/0/limits/memory", ""}}},
		},
	} {
		if diff := cmp.Diff(c.want, MistakesIn(parsed(t, c.manifest), empty)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
