package examples_test

import (
	"encoding/base64"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// These tests check what CHANGELOG.md says about charts that look up their own objects.

// applyWithoutHelmMarks applies a chart with the template, and with a release whose lookups lack Helm's marks.
func (u upgrade) applyWithoutHelmMarks(t *testing.T, earlier, template string) *example {
	t.Helper()
	e := newExample(t, "testdata/helm-marks", u.terraform, earlier, u.kubeconfig)
	must(t, os.WriteFile(filepath.Join(e.work, "chart/templates/lookup.yaml"), []byte(template), 0o600))
	e.apply()
	return e
}

// ifAbsentOrOurs omits an object that exists without Helm's annotation for the release.
func ifAbsentOrOurs(kind, name, manifest string) string {
	return `{{ $live := lookup "v1" "` + kind + `" .Release.Namespace "` + name + `" }}
{{ if or (not $live) (eq .Release.Name (dig "metadata" "annotations" "meta.helm.sh/release-name" "" $live)) }}
` + manifest + "\n{{ end }}\n"
}

// advised returns what the group of a pattern matches in a message.
func (e *example) advised(said, pattern string) string {
	e.t.Helper()
	found := regexp.MustCompile(pattern).FindStringSubmatch(said)
	if found == nil {
		e.t.Fatalf("the message lacks %s:\n%s", pattern, said)
	}
	return found[1]
}

// addArguments adds arguments or blocks to the resource component.web.
func (e *example) addArguments(text string) {
	e.t.Helper()
	block := "resource \"component\" \"web\" {\n" + text + "\n}\n"
	must(e.t, os.WriteFile(filepath.Join(e.work, "override.tf"), []byte(block), 0o600))
}

func TestUpgradesWarnIfTheyReplaceAGeneratedPassword(t *testing.T) {
	testneed.Long(t)
	u := newUpgrade(t)
	_, earlier := buildCommit(t, releaseWithoutHelmMarks)
	const warning = "will be replaced by generated ones"
	login := ifAbsentOrOurs("Secret", "login", `{apiVersion: v1, kind: Secret,
  metadata: {name: login, annotations: {helm.sh/resource-policy: keep}},
  stringData: {password: "{{ .Values.password | default (randAlphaNum 16) }}"}}`)
	replace := func(e *example) { e.apply("-replace=component.web") }
	loseRecord := func(e *example) {
		secrets := e.cluster.Dynamic.Resource(corev1.SchemeGroupVersion.WithResource("secrets")).Namespace(e.namespace)
		must(e.t, secrets.Delete(e.ctx, "component.web", metav1.DeleteOptions{}))
		e.apply()
	}

	for name, c := range map[string]struct {
		past                             func(*example)
		warns, followsAdvice, isReplaced bool
	}{
		"after a replacement":             {past: replace, warns: true, isReplaced: true},
		"after a lost record":             {past: loseRecord, warns: true, isReplaced: true},
		"advice after a replacement":      {past: replace, warns: true, followsAdvice: true},
		"advice after a lost record":      {past: loseRecord, warns: true, followsAdvice: true},
		"without either, nothing changes": {past: func(*example) {}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			e := u.applyWithoutHelmMarks(t, earlier, login)
			c.past(e)
			password := func() string {
				secret := e.written(e.components())["Secret/"+e.namespace+"/login"]
				text, _, err := unstructured.NestedString(secret.Object, "data", "password")
				must(t, err)
				plain, err := base64.StdEncoding.DecodeString(text)
				must(t, err)
				return string(plain)
			}
			before := password()
			if before == "" {
				t.Fatal("the earlier release has left no password")
			}

			must(t, e.dir.Override("kubewave/component", u.provider))
			// The first plan warns, although the configuration is unchanged.
			said := e.terraform(0, e.withVariables("plan")...)
			if warns := strings.Contains(said, warning); warns != c.warns {
				t.Errorf("the plan warns: %t\n%s", warns, said)
			}

			if c.followsAdvice {
				e.advised(said, `(sensitive_values)`)
				e.addArguments(`sensitive_values = yamlencode({ password = "` + before + `" })`)
				said = e.terraform(0, e.withVariables("plan")...)
				if strings.Contains(said, warning) || strings.Contains(said, before) {
					t.Errorf("the plan still warns, or prints the password:\n%s", said)
				}
			}

			e.apply()
			components := e.apply(withChange)
			if isReplaced := password() != before; isReplaced != c.isReplaced {
				t.Errorf("the password is replaced: %t", isReplaced)
			}
			e.expectEmptyPlan(withChange)
			e.destroy(components, withChange)
		})
	}
}

func TestUpgradesRefuseALostChangeOfAnImmutableField(t *testing.T) {
	testneed.Long(t)
	u := newUpgrade(t)
	_, earlier := buildCommit(t, releaseWithoutHelmMarks)
	fixed := ifAbsentOrOurs("ConfigMap", "fixed",
		`{apiVersion: v1, kind: ConfigMap, metadata: {name: fixed}, immutable: true, data: {step: "{{ .Values.step }}"}}`)
	liveStep := func(e *example) string {
		object := e.written(e.components())["ConfigMap/"+e.namespace+"/fixed"]
		step, _, err := unstructured.NestedString(object.Object, "data", "step")
		must(e.t, err)
		return step
	}

	for name, c := range map[string]struct {
		// mend returns the arguments of the further commands.
		mend func(e *example, refusal string) []string
		step string
	}{
		"the user takes the change back": {func(*example, string) []string { return nil }, "1"},
		"the user pastes the patch": {func(e *example, refusal string) []string {
			e.addArguments(e.advised(refusal, `(?s)( *post_build \{.*\})`))
			return []string{withChange}
		}, "2"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			e := u.applyWithoutHelmMarks(t, earlier, fixed)
			e.apply(withChange)
			e.expectEmptyPlan(withChange)

			must(t, e.dir.Override("kubewave/component", u.provider))
			result, err := e.dir.Run(e.ctx, e.withVariables("plan", withChange)...)
			must(t, err)
			if result.ExitCode != 1 || !strings.Contains(result.Stderr, "The change affects an immutable field") {
				t.Fatalf("the plan ends with %d:\n%s%s", result.ExitCode, result.Stdout, result.Stderr)
			}

			args := c.mend(e, result.Stderr)
			components := e.apply(args...)
			if step := liveStep(e); step != c.step {
				t.Errorf("the ConfigMap has the step %q instead of %q", step, c.step)
			}
			e.expectEmptyPlan(args...)
			e.destroy(components, args...)
		})
	}
}

func TestUpgradesUpdateWhatDerivesFromHelmsMarksOnce(t *testing.T) {
	testneed.Long(t)
	u := newUpgrade(t)
	_, earlier := buildCommit(t, releaseWithoutHelmMarks)
	const lookup = `{{ $main := lookup "v1" "ConfigMap" .Release.Namespace "main" }}`
	deployment := func(labels, checksum string) string {
		return `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, labels: ` + labels + `}, spec: {
  selector: {matchLabels: {app: web}},
  template: {metadata: {labels: {app: web}, annotations: {checksum: "` + checksum + `"}},
    spec: {containers: [{name: web, image: "registry.example/web:1"}]}}}}`
	}
	const copiedLabels = `{{ pick (dig "metadata" "labels" dict $main) "app.kubernetes.io/managed-by" | toJson }}`

	for name, c := range map[string]struct {
		manifest string
		restarts bool
	}{
		"a copy of the labels": {deployment(copiedLabels, "none"), false},
		"a hash of the object": {deployment("{}", "{{ toJson $main | sha256sum }}"), true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			e := u.applyWithoutHelmMarks(t, earlier, lookup+c.manifest)
			// Only the second apply finds the object.
			components := e.apply()
			e.expectEmptyPlan()
			podTemplate := func() string {
				web := e.written(components)["Deployment.apps/"+e.namespace+"/web"]
				template, exists, err := unstructured.NestedMap(web.Object, "spec", "template")
				if err != nil || !exists {
					t.Fatalf("the Deployment has no pod template: %v", err)
				}
				return fmt.Sprint(template)
			}
			before := podTemplate()

			must(t, e.dir.Override("kubewave/component", u.provider))
			changes, said := e.plan()
			if len(changes) != 1 || strings.Contains(said, "Restarts: Deployment web") != c.restarts {
				t.Errorf("the plan changes\n%s\n%s", describe(changes), said)
			}

			e.apply()
			if restarts := podTemplate() != before; restarts != c.restarts {
				t.Errorf("the apply restarts the pods: %t", restarts)
			}
			e.expectEmptyPlan()
			e.destroy(components)
		})
	}
}
