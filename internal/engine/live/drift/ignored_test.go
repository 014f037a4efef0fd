package drift

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

func TestWhatIgnoreFieldsSelects(t *testing.T) {
	const (
		containers = "/spec/template/spec/containers"
		a, b       = "{name: a, image: x}", "{name: b, image: x}"
	)
	for name, c := range map[string]struct {
		applied, live, pattern, ours string
		// ignored and leaving name containers and their fields.
		ignored, leaving, parts string
	}{
		"the image of each container":      {applied: a + "," + b, live: a + "," + b, pattern: "/*/image", ignored: "a.image b.image"},
		"that of the first":                {applied: a + "," + b, live: a + "," + b, pattern: "/0/image", ignored: "a.image"},
		"a new first container takes over": {applied: b + "," + a, live: a, pattern: "/0/image", ignored: "b.image"},
		"a sidecar is put first":           {applied: a, live: b + "," + a, pattern: "/0/image", ignored: "a.image b.image", leaving: "b.image"},
		"only the moved one has the field": {applied: "{name: a}", live: "{name: b}," + a, pattern: "/0/image", ignored: "a.image"},
		"a field of others has moved":      {applied: b + ",{name: a}", live: a, pattern: "/0/image", ignored: "a.image b.image"},
		"a field of ours has moved":        {applied: b + ",{name: a}", live: a, pattern: "/0/image", ours: "/name=a/image", ignored: "b.image"},
		"a container is renamed":           {applied: b, live: a, pattern: "/*/image", ignored: "a.image b.image", leaving: "a.image"},
		"a sidecar is ignored as a whole":  {applied: a, live: a + "," + b, pattern: "/1", ignored: "b.image b.name"},
		"an argument is only a part":       {applied: "{name: a, args: [x, z]}", live: a, pattern: "/0/args/1", parts: containers + "/0/args/1"},
	} {
		projected, _, _ := sample{aDeployment, inPods("containers: [" + c.applied + "]"), inPods("containers: [" + c.live + "]"), ""}.project(t)
		got, err := projected.Ignored([]string{containers + c.pattern}, fieldpath.NewSet(keyedPath(containers+c.ours)))
		short := strings.NewReplacer(`.spec.template.spec.containers[name="`, "", `"]`, "").Replace
		diff := cmp.Diff(
			[]string{c.ignored, c.leaving, c.parts},
			[]string{short(namesOf(got.Fields)), short(namesOf(got.Leaving)), strings.Join(got.Parts, " ")})
		if diff != "" || err != nil {
			t.Errorf("%s: %v\n%s", name, err, diff)
		}
	}
}

func TestTheKeyOfAnItemCannotBeIgnoredAlone(t *testing.T) {
	ports := "spec: {ports: [{port: 53, protocol: UDP}]}"
	projected, _, _ := sample{aService, ports, ports, ""}.project(t)
	_, err := projected.Ignored([]string{"/spec/ports/0/protocol"}, fieldpath.NewSet())
	if err == nil || !strings.Contains(err.Error(), "identifies list items") {
		t.Errorf("got %v", err)
	}
}

func TestIgnoredFieldsKeepTheirLiveValuesInTheAppliedOrder(t *testing.T) {
	projected, _, _ := sample{
		id:      aDeployment,
		applied: inPods("initContainers: [{name: b, image: new}, {name: a, image: new}]"),
		live:    inPods("initContainers: [{name: a, image: live}, {name: b, image: live}]"),
	}.project(t)
	const list = "/spec/template/spec/initContainers"
	got, err := projected.WithLiveValues(fieldpath.NewSet(keyedPath(list+"/name=a/image"), keyedPath(list+"/name=b/image")))
	want := manifestOf(aDeployment, inPods("initContainers: [{name: b, image: live}, {name: a, image: live}]"))
	if diff := cmp.Diff(want.Object, got); diff != "" || err != nil {
		t.Errorf("%v\n%s", err, diff)
	}
}
