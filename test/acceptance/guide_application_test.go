package acceptance

import (
	"encoding/base64"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// The namespaces of the guide "Ship an application".
const (
	shopStaging    = "NAMESPACE-staging"
	shopProduction = "NAMESPACE-production"
	shopPreview    = "NAMESPACE-preview-cart"
)

// TestAccApplicationOfTheGuide takes each edit and each command of the guide "Ship an application" from its page.
func TestAccApplicationOfTheGuide(t *testing.T) {
	g := newApplicationGuide(t)

	g.follow("1. Install staging and production")
	g.expectSays(g.said, "4 added", "wave 1 of 3: StatefulSet db", "wave 2 of 3: Job migrate", "wave 3 of 3: Deployment web")
	g.expectEmptyPlan()
	databases := g.uids(databaseOf(shopStaging, shopProduction)...)
	passwords := g.passwords(shopStaging, shopProduction)

	g.changeStaging()
	g.releaseToProduction()
	g.operateProduction()

	g.expectEmptyPlan()
	g.expectSame(databases)
	if !slices.Equal(g.passwords(shopStaging, shopProduction), passwords) {
		t.Error("a pull request has changed the password of a database")
	}

	g.cleanUp()
	if g.followed != strings.Count(g.page, "\n## ") {
		t.Errorf("the test has followed only %d sections of the guide", g.followed)
	}
}

// changeStaging follows the pull requests that must leave production alone.
func (g *applicationGuide) changeStaging() {
	production := g.uids("Job.batch/" + shopProduction + "/migrate")
	migration := g.uids("Job.batch/" + shopStaging + "/migrate")

	g.follow("2. Change a setting")
	g.attributeExcerpt("application-setting", g.said, "what_changes")
	g.expectRollouts(shopStaging, "2")
	g.expectSame(migration)

	g.follow("3. Preview a branch")
	g.expectSetting(shopPreview, "LOG_LEVEL", "debug")
	g.expectImage(shopPreview, "nginx:1.29")
	if passwords := g.passwords(shopStaging, shopPreview); passwords[0] == passwords[1] {
		g.Error("the preview has the password of staging")
	}
	volume, _ := g.field("PersistentVolumeClaim/"+shopPreview+"/data-db-0", "spec", "volumeName").(string)

	g.follow("4. Release an image to staging")
	g.attributeExcerpt("application-image", g.said, "what_changes")
	g.expectImage(shopStaging, "nginx:1.29")
	g.expectOther(migration)

	g.follow("5. Remove the preview")
	g.quote("application-preview", `(?m)^ Namespace/.*\n(?:   .*\n)+`, g.said)
	g.expectGone("Namespace/" + shopPreview)
	g.eventually("the volume of the preview is gone", func() bool { return !g.exists("PersistentVolume/" + volume) })

	g.expectSame(production)
	g.expectRollouts(shopProduction, "1")
}

// releaseToProduction follows the pull requests that are reviewed in a report.
func (g *applicationGuide) releaseToProduction() {
	g.follow("6. Review a release to production")
	g.expectSays(g.review(), "Changed fields", "nginx 1.28 -> 1.29")
	g.quote("application-mistake", `@@ \.data\.PAYMENTS @@\n- "live"\n\+ "sandbox"\n`, g.review())
	g.expectSays(string(contentOf(g.path, "plan.json")), "live-7c2e")
	g.expectImage(shopProduction, "nginx:1.29")
	g.expectSetting(shopProduction, "PAYMENTS", "live")

	g.follow("7. Change all environments")
	g.expectSays(g.review(), "staging", "production", "replicas 2 -> 3")
	if sections := strings.Count(g.review(), "\n### "); sections != 1 {
		g.Errorf("the report has %d sections for one change:\n%s", sections, g.review())
	}
	g.expectScale(shopStaging, 3)
	g.expectScale(shopProduction, 3)
}

// operateProduction follows a rotation, a manual change and a refused rename.
func (g *applicationGuide) operateProduction() {
	g.follow("8. Rotate the token")
	if g.field("Secret/"+shopProduction+"/payments", "data", "PAYMENTS_TOKEN") != encodedToken("live-b81d") {
		g.Error("production lacks the new token")
	}
	g.expectRollouts(shopProduction, "3")
	g.expectRollouts(shopStaging, "3")

	g.follow("9. Keep a manual change")
	g.expectSays(g.said, ".spec.replicas: 5 -> 3")
	g.expectScale(shopProduction, 5)
	g.expectRollouts(shopProduction, "3")

	g.planExitCode = failure
	g.follow("10. Try to rename the database")
	if refusals := strings.Count(g.said, "Error: Pods would start without their data"); refusals != 2 {
		g.Errorf("the plan refuses %d databases, want 2:\n%s", refusals, g.said)
	}
	g.replace("modules/shop/chart/values.yaml", "name: postgres", "name: db")
}

// cleanUp checks what the destroy keeps, before the guide's last command deletes it.
func (g *applicationGuide) cleanUp() {
	var data []string
	for _, namespace := range []string{shopStaging, shopProduction} {
		data = append(data, "PersistentVolumeClaim/"+namespace+"/data-db-0", "Secret/"+namespace+"/database")
	}
	kept := g.uids(data...)
	g.beforeKubectl = func() { g.expectSame(kept) }

	g.follow("Clean up")
	g.expectGone("Namespace/"+shopStaging, "Namespace/"+shopProduction)
}

// applicationGuide follows the guide "Ship an application" in a copy of its example.
type applicationGuide struct {
	walkthrough
	// said is what Terraform has printed in the last section.
	said string
	// followed counts the sections.
	followed      int
	planExitCode  int
	beforeKubectl func()
}

func newApplicationGuide(t *testing.T) *applicationGuide {
	t.Helper()
	s := newStory(t, "shop")
	s.removeFile("provider.tf")
	s.succeeds(os.CopyFS(s.path, os.DirFS(root+"/examples/application")))
	s.replace("environments.tf", `"shop-`, `"NAMESPACE-`)
	s.dir = s.dir.With("TF_VAR_kubeconfig=" + s.kubeconfig)

	// Only the namespaces get the story's name, because the chart's folder has "shop" in its path.
	page := strings.ReplaceAll(s.fileOfRepository("templates/guides/application.md.tmpl"), " shop-", " NAMESPACE-")
	return &applicationGuide{walkthrough: walkthrough{story: s, page: page}, beforeKubectl: func() {}}
}

var (
	// instruction matches a diff, a script, a command in a sentence, or the request for another report.
	instruction = regexp.MustCompile("(?s)```diff\n(.*?)```|```sh\n(.*?)```|[Rr]un `(terraform \\w+)`|(Repeat the three commands)")
	editedFile  = regexp.MustCompile("`([\\w/]+\\.(?:tf|yaml))`")
)

// follow carries out the instructions of a section in their order. A command in the sentence that introduces a diff
// runs after that edit.
func (g *applicationGuide) follow(heading string) {
	g.Helper()
	_, rest, found := strings.Cut(g.page, "\n## "+heading+"\n")
	if !found {
		g.Fatalf("the guide has no section %q", heading)
	}
	section, _, _ := strings.Cut(rest, "\n## ")
	g.said = ""
	g.followed++

	afterEdit := ""
	for _, match := range instruction.FindAllStringSubmatch(section, -1) {
		diff, script, command, again := match[1], match[2], match[3], match[4]
		switch {
		case diff != "":
			g.applyDiff(editedFile.FindStringSubmatch(section)[1], diff)
			g.runScript(afterEdit)
			afterEdit = ""
		case again != "":
			g.runScript(regexp.MustCompile("terraform plan -json[^`]*").FindString(g.page))
		case command != "" && strings.Contains(section, match[0]+":\n\n```diff"):
			afterEdit = command
		default:
			g.runScript(script + command)
		}
	}
}

// applyDiff edits a file. A reader must be able to find the place, so the former lines occur exactly once.
func (g *applicationGuide) applyDiff(file, diff string) {
	g.Helper()
	var before, after strings.Builder
	for line := range strings.Lines(diff) {
		if line[0] != '+' {
			before.WriteString(line[1:])
		}
		if line[0] != '-' {
			after.WriteString(line[1:])
		}
	}

	if places := strings.Count(string(contentOf(g.path, file)), before.String()); places != 1 {
		g.Fatalf("%s has %d places for this diff:\n%s", file, places, diff)
	}
	g.replace(file, before.String(), after.String())
}

// runScript runs each line. Terraform runs in the rig and not in a shell, so that the judge sees each apply.
func (g *applicationGuide) runScript(script string) {
	g.Helper()
	for line := range strings.Lines(script) {
		command, file, isRedirected := strings.Cut(strings.TrimSpace(line), " > ")
		program, arguments, _ := strings.Cut(command, " ")

		var output string
		switch program {
		case "export":
			g.dir = g.dir.With(strings.ReplaceAll(arguments, "'", ""))
		case "kubectl":
			g.beforeKubectl()
			g.runKubectl(command)
		case "terraform":
			output = g.runTerraform(strings.Fields(arguments))
		case "component-report":
			cmd := exec.CommandContext(g.ctx, g.built("cmd/component-report"), strings.Fields(arguments)...)
			cmd.Dir = g.path
			report, err := cmd.Output()
			g.succeeds(err)
			output = withoutOverride(string(report))
		default:
			g.Fatalf("the test cannot run %q", line)
		}

		if file != "plan.json" {
			g.expectNoToken(output)
		}
		if isRedirected {
			g.succeeds(os.WriteFile(filepath.Join(g.path, file), []byte(output), 0o600))
		} else {
			g.said += output
		}
	}
}

func (g *applicationGuide) runTerraform(args []string) string {
	g.Helper()
	switch args[0] {
	case "init":
		// The stories override the provider, so only the modules are left to install.
		return g.terraform(0, "get")
	case "apply", "destroy":
		return g.terraform(0, append(args, "-no-color", "-input=false", autoApprove)...)
	case "plan":
		return g.terraform(g.planExitCode, append(args, "-no-color", "-input=false")...)
	}
	return g.terraform(0, args...)
}

// review returns the last report.
func (g *applicationGuide) review() string { return string(contentOf(g.path, "report.md")) }

func encodedToken(token string) string { return base64.StdEncoding.EncodeToString([]byte(token)) }

func (g *applicationGuide) expectNoToken(output string) {
	g.Helper()
	for _, token := range []string{"test-4f9a", "live-7c2e", "live-b81d"} {
		g.expectOmits(output, token, encodedToken(token))
	}
}

// databaseOf returns the pods and PVCs of the databases in some namespaces.
func databaseOf(namespaces ...string) []string {
	var ids []string
	for _, namespace := range namespaces {
		ids = append(ids, "Pod/"+namespace+"/db-0", "PersistentVolumeClaim/"+namespace+"/data-db-0")
	}
	return ids
}

// passwords returns the encoded passwords of the databases in some namespaces.
func (g *applicationGuide) passwords(namespaces ...string) []string {
	g.Helper()
	var passwords []string
	for _, namespace := range namespaces {
		password, _ := g.field("Secret/"+namespace+"/database", "data", "POSTGRES_PASSWORD").(string)
		if password == "" {
			g.Fatalf("the database of %s has no password", namespace)
		}
		passwords = append(passwords, password)
	}
	return passwords
}

func (g *applicationGuide) webServer(namespace string) *unstructured.Unstructured {
	g.Helper()
	return g.get("Deployment.apps/" + namespace + "/web")
}

// expectRollouts checks how many pod templates the web server has had.
func (g *applicationGuide) expectRollouts(namespace, want string) {
	g.Helper()
	if got := g.webServer(namespace).GetAnnotations()["deployment.kubernetes.io/revision"]; got != want {
		g.Errorf("the web server of %s has had %s pod templates, want %s", namespace, got, want)
	}
}

func (g *applicationGuide) expectImage(namespace, want string) {
	g.Helper()
	if got := firstContainer(g.story, g.webServer(namespace).Object)["image"]; got != want {
		g.Errorf("the web server of %s has the image %v, want %s", namespace, got, want)
	}
}

func (g *applicationGuide) expectScale(namespace string, want int64) {
	g.Helper()
	if got := g.field("Deployment.apps/"+namespace+"/web", "spec", "replicas"); got != want {
		g.Errorf("the web server of %s has %v replicas, want %d", namespace, got, want)
	}
}

func (g *applicationGuide) expectSetting(namespace, name, want string) {
	g.Helper()
	if got := g.field("ConfigMap/"+namespace+"/settings", "data", name); got != want {
		g.Errorf("%s of %s is %v, want %s", name, namespace, got, want)
	}
}
