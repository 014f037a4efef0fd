package acceptance

import (
	"encoding/base64"
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// returnGuide follows the section "Return to Helm". Its release shop is the story's release web.
type returnGuide struct {
	*story
	page string
}

func newReturnGuide(t *testing.T) returnGuide {
	t.Helper()
	s := newStory(t, "returnguide")
	s.files(migratingChart)
	return returnGuide{s, strings.NewReplacer(
		"shop --repo https://charts.example.com --version 1.4.0 \\\n ", "./chart", "--namespace shop", "--namespace "+s.namespace,
		"shop/shop", s.namespace+"/web", "shop", "web",
	).Replace(s.sectionOfGuide("from-helm-release", "Return to Helm"))}
}

// text returns the group of a pattern in the guide.
func (g returnGuide) text(pattern string) string {
	g.Helper()
	found := regexp.MustCompile(pattern).FindStringSubmatch(g.page)
	if found == nil {
		g.Fatalf("nothing in the guide matches %s", pattern)
	}
	return found[1]
}

// runHelm runs a command line of Helm, and returns its output.
func (g returnGuide) runHelm(program, line string) string {
	g.Helper()
	cmd := exec.CommandContext(g.ctx, testneed.Program(g.T, program), strings.Fields(line)[1:]...)
	cmd.Dir, cmd.Env = g.path, []string{"KUBECONFIG=" + g.kubeconfig, "HOME=" + filepath.Join(g.path, "home")}
	said, err := cmd.CombinedOutput()
	if err != nil {
		g.Fatalf("%s: %v\n%s", line, err, said)
	}
	return string(said)
}

func TestAccReturnGuideKeepsAGeneratedPassword(t *testing.T) {
	g := newReturnGuide(t)
	g.chart()
	g.apply()
	values := g.running()

	g.chart(g.text("Add `(delete_policy = .*?)` to the component"))
	g.apply()
	values = g.expectChanged("the delete policy", values)

	password, err := base64.StdEncoding.DecodeString(values["Secret/login.password"])
	if err != nil {
		t.Fatal(err)
	}

	g.file("main.tf", "")
	g.terraform(0, approved...)
	g.runHelm("helm4", g.text(`(?m)^(helm install .*)$`)+" --set password="+string(password))
	g.expectChanged("the return", values)
	g.expectEmptyPlan()
}

// Helm renders without post_build, and begins at revision 1.
func TestAccReturnGuideSaysWhatHelmRendersDifferently(t *testing.T) {
	testneed.Slow(t)
	acceptance(t)
	const page = "ConfigMap/NAMESPACE/page"
	for name, test := range map[string]struct{ arguments, options, level string }{
		"a patch is lost": {
			arguments: "post_build {\npatch { patch = \"{apiVersion: v1, kind: ConfigMap, metadata: {name: page}, data: {level: debug}}\" }\n}",
			level:     "info",
		},
		"a value stays": {arguments: `values = { level = "debug" }`, options: " --set level=debug", level: "debug"},
	} {
		t.Run(name, func(t *testing.T) {
			g := newReturnGuide(t)
			g.file("chart/templates/page.yaml", `{apiVersion: v1, kind: ConfigMap, metadata: {name: page}, data: {
  level: '{{ .Values.level | default "info" }}', release: '{{ .Release.Revision }} {{ .Release.IsInstall }}'}}`)
			g.chart()
			g.apply()
			g.chart(test.arguments, g.text("Add `(delete_policy = .*?)` to the component"))
			g.apply()
			g.expectPrinted("level:debug release:2 false", page, "data")
			before := g.uids(page)

			g.file("main.tf", "")
			g.terraform(0, approved...)
			g.runHelm("helm4", g.text(`(?m)^(helm install .*)$`)+test.options)
			g.expectPrinted("level:"+test.level+" release:1 true", page, "data")
			g.expectSame(before)
			g.expectEmptyPlan()
		})
	}
}

func TestAccReturnGuideUndoesATakeover(t *testing.T) {
	testneed.Slow(t)
	acceptance(t)
	const broken = `values = [yamlencode({ tag = "broken" })]`
	for name, upgradeFailed := range map[string]bool{"of a deployed release": false, "of a failed upgrade": true} {
		t.Run(name, func(t *testing.T) {
			g := newReturnGuide(t)
			g.helmRelease()
			g.terraform(0, approved...)
			values := g.running()
			if upgradeFailed {
				g.replace("main.tf", "wait ", broken+"\nwait ")
				g.terraform(failure, approved...)
			}
			g.chart(broken)
			g.file("moved.tf", movedRelease)
			g.expectSays(g.terraform(failure, approved...), "pre-upgrade hook")

			history := g.runHelm("helm3", g.text(`(?m)^(helm history .*)$`))
			ending := g.text("description ends with `(.*?)`")
			revisions := regexp.MustCompile(fmt.Sprintf(`(?m)^(\d+).*%s\s*$`, ending)).FindAllStringSubmatch(history, -1)
			if len(revisions) == 0 {
				t.Fatalf("no description ends with %q:\n%s", ending, history)
			}
			g.runHelm("helm3", strings.Replace(g.text(`(?m)^(helm rollback .*)$`), "REVISION", revisions[len(revisions)-1][1], 1))

			g.removeFile("moved.tf")
			g.file("main.tf", g.text("(?s)```terraform\n(removed .*?)```"))
			g.terraform(0, approved...)
			g.expectEmptyPlan()
			g.expectChanged("the undone takeover", values, "Job.batch/migrate")

			g.helmRelease()
			g.terraform(0, "import", "-no-color", "-input=false", "helm_release.web", g.text("import it with the ID `(.*?)`"))
			g.replace("main.tf", "wait ", "values = [yamlencode({ tag = 2 })]\nwait ")
			g.terraform(0, approved...)
			g.expectEmptyPlan()
			values = g.expectChanged("the upgrade with Helm", values,
				"Deployment.apps/web.spec.containers[0].image", "Job.batch/migrate", "Secret/login.password")

			g.chart(`values = { tag = 2 }`)
			g.file("moved.tf", movedRelease)
			g.terraform(0, approved...)
			g.expectEmptyPlan()
			g.expectChanged("the second takeover", values)
		})
	}
}
