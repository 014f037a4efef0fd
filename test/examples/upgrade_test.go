package examples_test

import (
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/testcluster"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
	"github.com/kubewave/terraform-provider-component/test/support/live"
	"github.com/kubewave/terraform-provider-component/test/support/tfcli"
)

// writers are commits that wrote the formats of the record.
var writers = map[int]string{
	1: "a386b27", 2: "6a89630", 3: "b882461", 4: "bec59a2", 5: "1d17278", 6: "cb47281", 7: "afddf91", 8: "892f29e", 9: "f765e279",
	10: "7a2f231", 11: "87d820df", 12: "28484ca", 13: "3274ed2", 14: "2f03cbf9", 15: releaseOfFormat15,
	16: lastRelease,
}

// lastRelease is the commit from which the first steps of CHANGELOG.md lead.
const lastRelease = "d1e837bc"

// releaseOfFormat15 is the last one whose configurations need edits.
const releaseOfFormat15 = "f7d03ba6"

// formerGo builds the commits before lastRelease. With Go 1.27, they crash on a chart that generates values.
const formerGo = "go1.26.12"

// releasedFormats are the formats whose writers count as releases.
var releasedFormats = []int{1, 4, 8, 9, 10, 12, 13, 14, 15, 16}

// laterReleases are further commits with format 14.
var laterReleases = []string{"970db87", recreatingRelease, "bb64767", "17e15aa2", "e0cd691", "9c387351", "dcd45890"}

// conciseReleases have format 15. All their examples set concise_plans, so they also run without it.
var conciseReleases = []string{releaseWithoutHelmMarks, conciseWriter, releaseOfFormat15}

// conciseWriter has written the fixture with concise_plans.
const conciseWriter = "6d7a80b3"

// firstSettledFormat is the first one after which an upgrade plans no update of its own.
const firstSettledFormat = 14

// In releaseWithoutHelmMarks, a chart's own objects lack Helm's marks when it looks them up.
const releaseWithoutHelmMarks = "37ccd1c5"

// recreatingRelease recreates a ServiceAccount that is a hook.
const recreatingRelease = "cd6a7dd"

// formerPrefix is the prefix of the marks in format 1.
const formerPrefix = "component-operator.cs.sap.com"

// TestUpgrades applies the examples of earlier releases with these releases, and continues with the
// current provider.
func TestUpgrades(t *testing.T) {
	testneed.Long(t)
	u := newUpgrade(t)
	releases := map[string]int{}
	for _, commit := range laterReleases {
		releases[commit] = 14
	}
	for _, format := range releasedFormats {
		releases[writers[format]] = format
	}
	for _, commit := range conciseReleases {
		releases[commit] = 15
	}

	for commit, format := range releases {
		t.Run(commit, func(t *testing.T) {
			tree, earlier := buildCommit(t, commit)
			u.fromExamples(t, tree, earlier, format)
		})
	}
	for _, commit := range conciseReleases {
		t.Run(commit+" without concise_plans", func(t *testing.T) {
			tree, earlier := buildCommit(t, commit)
			removeConcisePlans(t, filepath.Join(tree, "examples"))
			u.fromExamples(t, tree, earlier, releases[commit])
		})
	}
}

// restartsOfExamples has the examples whose change restarts the Deployment shop, with the field that does so. Earlier
// releases did not restart it, so their files do not list it.
var restartsOfExamples = map[string]string{
	"dependencies":     "spec.template.metadata.annotations",
	"generated-values": "spec.template.metadata.annotations.terraform-provider-component/config-change",
	"templates":        "spec.template.metadata.annotations",
}

// fromExamples applies each example in the files of a release with its provider, and continues with the current one.
func (u upgrade) fromExamples(t *testing.T, tree, earlier string, format int) {
	t.Helper()
	mains, err := filepath.Glob(tree + "/examples/*/main.tf")
	if err != nil || len(mains) == 0 {
		t.Fatalf("no examples found: %v", err)
	}
	for _, main := range mains {
		source := filepath.Dir(main)
		t.Run(filepath.Base(source), func(t *testing.T) {
			t.Parallel()
			e := newExample(t, source, u.terraform, earlier, u.kubeconfig)
			components := e.apply()
			if format == 1 {
				e.followUpgradeGuide()
			}
			if format <= 15 {
				e.followChangelog()
			}
			if fields := restartsOfExamples[e.name]; fields != "" {
				e.changes["Deployment.apps/"+e.namespace+"/shop"] = "~ " + fields
			}
			if format > 15 || format >= firstSettledFormat && !e.hasFilesInSource() {
				e.expectEmptyPlanOf(u.provider)
			}
			e.continueWith(u.provider, components)
		})
	}
}

// hasFilesInSource reports whether a component has source.files. The upgraded state has them as a map, so the first plan
// shows an update to an object.
func (e *example) hasFilesInSource() bool {
	e.t.Helper()
	return slices.ContainsFunc(e.components(), func(c component) bool { return c.Source.Files != nil })
}

var concisePlans = regexp.MustCompile(`(?m)^ *concise_plans += true.*\n`)

// removeConcisePlans removes the option from the providers of the examples in a folder.
func removeConcisePlans(t *testing.T, examples string) {
	t.Helper()
	files, err := filepath.Glob(examples + "/*/*.tf")
	must(t, err)
	removed := 0
	for _, file := range files {
		text, err := os.ReadFile(file)
		must(t, err)
		removed += len(concisePlans.FindAll(text, -1))
		must(t, os.WriteFile(file, concisePlans.ReplaceAll(text, nil), 0o600))
	}
	if removed == 0 {
		t.Fatal("no example sets concise_plans")
	}
}

// upgrade holds the paths that all tests of upgrades need. provider is the folder of the current build.
type upgrade struct{ terraform, kubeconfig, provider string }

func newUpgrade(t *testing.T) upgrade {
	t.Helper()
	testneed.Acceptance(t)
	terraform, err := tfcli.Path()
	must(t, err)
	u := upgrade{terraform, testcluster.Kubeconfig(t), t.TempDir()}
	must(t, tfcli.BuildProvider(t.Context(), root, u.provider))
	return u
}

// buildCommit returns the folders with the files and the provider of a commit. The provider stays in
// bin/, because its libraries take minutes to compile.
func buildCommit(t *testing.T, commit string) (tree, provider string) {
	t.Helper()
	tree, archive := t.TempDir(), filepath.Join(t.TempDir(), "tree.tar")
	if out, err := exec.CommandContext(t.Context(), "git", "-C", root, "archive", "-o", archive, commit).CombinedOutput(); err != nil {
		testneed.Missing(t, "needs a clone with the commit "+commit+": "+string(out))
	}
	must(t, exec.CommandContext(t.Context(), "tar", "-xf", archive, "-C", tree).Run())
	provider, err := filepath.Abs(filepath.Join(root, "bin", "commits", commit))
	must(t, err)
	const program = "terraform-provider-component"
	if _, err := os.Stat(filepath.Join(provider, program)); err != nil {
		var env []string
		if commit != lastRelease {
			env = []string{"GOTOOLCHAIN=" + formerGo}
		}
		must(t, tfcli.Build(t.Context(), tree, provider, program, env...))
	}
	return tree, provider
}

var (
	sensitiveValuesObject = regexp.MustCompile(`(?s)(sensitive_values += )(\{\n.*?\n  \})`)
	objectsOfComponent    = regexp.MustCompile(`\bcomponent\.\w+\.objects\b`)
)

// followUpgradeGuide makes the two edits that CHANGELOG.md asks for from state version 0.
func (e *example) followUpgradeGuide() {
	e.t.Helper()
	main := filepath.Join(e.work, "main.tf")
	text, err := os.ReadFile(main)
	must(e.t, err)
	text = sensitiveValuesObject.ReplaceAll(text, []byte("${1}yamlencode($2)"))
	text = objectsOfComponent.ReplaceAll(text, []byte("nonsensitive($0)"))
	must(e.t, os.WriteFile(main, text, 0o600))
}

// expectEmptyPlanOf switches to another provider, which must have nothing to do.
func (e *example) expectEmptyPlanOf(provider string) {
	e.t.Helper()
	must(e.t, e.dir.Override("kubewave/component", provider))
	e.expectEmptyPlan()
}

// continueWith switches to another provider. Its first apply must write no object. Then it applies the
// change of the example, and destroys everything.
func (e *example) continueWith(provider string, components []component) {
	must(e.t, e.dir.Override("kubewave/component", provider))
	before := e.written(components)
	if len(before) == 0 {
		e.t.Fatal("the earlier provider has written no objects")
	}
	for i, c := range e.apply() {
		if c.Revision != components[i].Revision {
			e.t.Errorf("the upgrade began revision %d of %s", c.Revision, c.Name)
		}
		for id, change := range c.Changes {
			if change != "imported" && change != components[i].Changes[id] {
				e.t.Errorf("the upgrade changed %s: %s", id, change)
			}
		}
	}
	after := e.written(components)
	e.expectUntouched(before, after)
	e.expectKept(before, after)
	e.expectEmptyPlan()

	e.expectPlan(e.changes, withChange)
	components = append(components, e.apply(withChange)...)
	e.expectEmptyPlan(withChange)
	maps.DeleteFunc(before, func(id string, object unstructured.Unstructured) bool {
		return strings.Contains(describe(e.changes), id) || strings.Contains(object.GetAnnotations()["helm.sh/hook"], "upgrade")
	})
	e.expectKept(before, e.written(components))

	if e.name == "argo-cd" {
		argoCDStory(e) // Only Argo CD removes the finalizer of an Application.
	}
	e.destroy(components, withChange)
}

// destroy destroys the example, which must leave no object of the components, and no record.
func (e *example) destroy(components []component, args ...string) {
	e.t.Helper()
	e.terraform(0, e.withVariables("destroy", append(args, "-auto-approve")...)...)
	for id := range e.marked(components) {
		e.t.Errorf("destroy left %s", id)
	}
	for _, secret := range e.documents() {
		e.t.Errorf("destroy left %s", live.ID(&secret))
	}
}

// written returns the marked objects, and the objects that the components patch, which have no marks.
func (e *example) written(components []component) map[string]unstructured.Unstructured {
	e.t.Helper()
	objects := e.marked(components)
	patched := map[string]bool{}
	for _, c := range components {
		for id, change := range c.Changes {
			if strings.HasPrefix(change, "patched") {
				patched[id] = true
			}
		}
	}
	if len(patched) == 0 {
		return objects
	}
	all, err := e.cluster.Labelled(e.ctx, "")
	must(e.t, err)
	for _, object := range all {
		if id := live.ID(&object); patched[id] {
			objects[id] = object
		}
	}
	return objects
}

// marked returns the objects with the current or the former marks of the components.
func (e *example) marked(components []component) map[string]unstructured.Unstructured {
	e.t.Helper()
	objects := map[string]unstructured.Unstructured{}
	for _, key := range []string{manager + "/owner-id", formerPrefix + "/owner-id"} {
		labelled, err := e.cluster.Labelled(e.ctx, key)
		must(e.t, err)
		for _, object := range labelled {
			for _, c := range components {
				if strings.HasSuffix(object.GetAnnotations()[key], "/"+c.Namespace+"/"+c.Name) {
					objects[live.ID(&object)] = object
				}
			}
		}
	}
	return objects
}

// expectKept fails for every object that was recreated, has other data, or has restarted its pods.
func (e *example) expectKept(before, after map[string]unstructured.Unstructured) {
	e.t.Helper()
	for id, object := range before {
		for _, field := range [][]string{{"metadata", "uid"}, {"data"}, {"spec", "template"}} {
			was, _, _ := unstructured.NestedFieldNoCopy(object.Object, field...)
			is, _, _ := unstructured.NestedFieldNoCopy(after[id].Object, field...)
			if diff := cmp.Diff(was, is); diff != "" {
				e.t.Errorf("%s has changed in %v:\n%s", id, field, diff)
			}
		}
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
