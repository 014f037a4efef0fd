package examples_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

var (
	diffBlock = regexp.MustCompile("(?s)```diff\n(.*?)```")
	// hunk matches a removed line, and the lines that replace it.
	hunk = regexp.MustCompile(`(?m)^- +(.*)\n((?:\+.*\n)*)`)
	// addedMark begins an added line.
	addedMark = regexp.MustCompile(`(?m)^\+ +`)
)

// An edit is a hunk of the changelog. NAME stands for the name of any resource.
type edit struct {
	before *regexp.Regexp
	after  string
}

// editsOfChangelog returns the edits that the steps from format 15 and later print, in their order.
func editsOfChangelog(t *testing.T) (edits []edit) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root, "CHANGELOG.md"))
	must(t, err)
	steps, _, _ := strings.Cut(string(text), "\n#### From format 14 or lower\n")
	for _, block := range diffBlock.FindAllStringSubmatch(steps, -1) {
		for _, found := range hunk.FindAllStringSubmatch(block[1], -1) {
			pattern := strings.NewReplacer(" ", " +", "NAME", `(\w+)`).Replace(regexp.QuoteMeta(found[1]))
			after := strings.TrimSpace(addedMark.ReplaceAllString(found[2], ""))
			edits = append(edits, edit{regexp.MustCompile(pattern), strings.ReplaceAll(after, "NAME", "${1}")})
		}
	}
	return edits
}

// followChangelog makes these edits in the configuration. It returns those that have found nothing to change.
func (e *example) followChangelog() (unused []string) {
	e.t.Helper()
	files, err := filepath.Glob(filepath.Join(e.work, "*.tf"))
	must(e.t, err)
	for _, edit := range editsOfChangelog(e.t) {
		isUsed := false
		for _, file := range files {
			text, err := os.ReadFile(file)
			must(e.t, err)
			isUsed = isUsed || edit.before.Match(text)
			must(e.t, os.WriteFile(file, edit.before.ReplaceAll(text, []byte(edit.after)), 0o600))
		}
		if !isUsed {
			unused = append(unused, edit.before.String())
		}
	}
	return unused
}

// sensitiveFile is a part of a file in testdata/steps that Terraform must never print.
const sensitiveFile = "quiet-otter-4711"

// The configuration needs each step of the changelog.
func TestUpgradesByTheChangelog(t *testing.T) {
	testneed.Long(t)
	u := newUpgrade(t)
	_, earlier := buildCommit(t, releaseOfFormat15)

	for name, c := range map[string]struct {
		// without are the files of the other form of plans.
		without    string
		wantUnused []string
	}{
		"with concise_plans":    {"plain.tf", []string{`component\.(\w+)\.changes`, `component\.(\w+)\.summary`}},
		"without concise_plans": {"concise_override.tf", []string{`concise_plans += +true`, `component\.(\w+)\.provider_data\.changes`}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			e := newExample(t, "testdata/steps", u.terraform, earlier, u.kubeconfig)
			must(t, os.Remove(filepath.Join(e.work, c.without)))
			components := e.apply()

			must(t, e.dir.Override("kubewave/component", u.provider))
			e.terraform(1, "validate")
			if diff := cmp.Diff(c.wantUnused, e.followChangelog()); diff != "" {
				t.Errorf("the edits that this configuration does not need: %s", diff)
			}
			e.terraform(0, "validate")

			for _, args := range [][]string{nil, {"-destroy"}} {
				if said := e.terraform(0, e.withVariables("plan", args...)...); strings.Contains(said, sensitiveFile) {
					t.Errorf("a plan prints the sensitive file:\n%s", said)
				}
			}
			e.continueWith(u.provider, components)
		})
	}
}
