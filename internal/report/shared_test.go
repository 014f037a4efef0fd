package report

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/diff"
)

// environment returns a component that gets a new image and a new host.
func environment(name, host, pods string) Component {
	change := func(path, from, to string) []Field {
		return []Field{{Path: path, Lines: []diff.Line{{Sign: "-", Text: from}, {Sign: "+", Text: to}}}}
	}
	return Component{
		Resource:  Resource{Address: `module.shop["` + name + `"].component.web`, Action: "update"},
		namespace: name,
		Overview:  []string{"Overview: 2 to update", "Images:", "  Deployment web: web 1 -> 2; restarts " + pods, "Changed: ConfigMap web"},
		Objects: []Object{
			{ID: "ConfigMap/" + name + "/web", Action: "update", Fields: change(".data.host", "old", host)},
			{ID: "Deployment.apps/" + name + "/web", Action: "update", Restarts: pods, Fields: change(".image", "web:1", "web:2")},
		},
	}
}

func TestEnvironmentsShareASection(t *testing.T) {
	prod := environment("prod", "live", "3 pods")
	prod.Objects = append(prod.Objects, Object{ID: "Service/prod/old", Action: "delete"})
	other := changed("db", "update", Object{ID: "ConfigMap/prod/db", Action: "update"})
	r := &Report{Components: []Component{environment("dev", "test", "1 pod"), other, environment("staging", "test", "1 pod"), prod}}

	sections := r.SharedSections()
	if len(sections) != 2 || len(r.Sections()) != 4 {
		t.Fatalf("want two sections, and a row for each component:\n%s", r.Markdown(CommentLimit))
	}
	want := []string{
		"Overview: 2 to update",
		"Images:",
		"  Deployment web: web 1 -> 2; restarts 1 pod  (only dev, staging)",
		"  Deployment web: web 1 -> 2; restarts 3 pods  (only prod)",
		"Changed: ConfigMap web",
	}
	if diff := cmp.Diff(want, sections[0].Overview); diff != "" {
		t.Error(diff)
	}

	markdown := r.Markdown(CommentLimit)
	expectInOrder(t, markdown, "`Service/prod/old` | **only prod**", "`ConfigMap/*/web`",
		"@@ .data.host @@  (only dev, staging)\n- old\n+ test\n@@ .data.host @@  (only prod)\n- old\n+ live\n", "@@ .image @@\n", "component.db")
	expectInOrder(t, page(t, r), "only prod", ".data.host", "only dev, staging", " test<", "only prod", " live<")
	for _, text := range []string{markdown, page(t, r)} {
		if n := strings.Count(text, "web:2"); n != 1 {
			t.Errorf("the equal change appears %d times:\n%s", n, text)
		}
	}
}

func TestASharedSectionLosesNoLineOfANewObject(t *testing.T) {
	creating := func(name string, lines ...string) Component {
		var list Field
		for _, line := range lines {
			list.Lines = append(list.Lines, diff.Line{Sign: "+", Text: line})
		}
		return changed(name, "update", Object{ID: "A/a", Action: "create", Fields: []Field{list}})
	}
	r := &Report{Components: []Component{creating("dev", ".a: 1", ".b: 1", ".c: 1", ".c: 1"), creating("prod", ".a: 2", ".b: 1")}}
	expectInOrder(t, r.Markdown(CommentLimit),
		"+ .a: 1  (only dev)\n+ .a: 2  (only prod)\n+ .b: 1\n+ .c: 1  (only dev)\n+ .c: 1  (only dev)\n")
}

func TestShortNamesTellComponentsApart(t *testing.T) {
	for addresses, want := range map[string]string{
		`component.web["dev"] component.web["prod"]`:     "dev prod",
		"module.dev.component.a module.prod.component.b": "dev.a prod.b",
		"component.web_dev component.web_prod":           "dev prod",
		"component.web module.a.component.web":           "component.web module.a.component.web",
	} {
		if got := strings.Join(shortNames(strings.Fields(addresses)), " "); got != want {
			t.Errorf("%s: got %s", addresses, got)
		}
	}
}
