// Package policies_test evaluates the policies of examples/policies on real plans, and runs the
// tests of examples/terraform-test. It is a module of its own: the provider does not need a policy
// engine.
package policies_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/open-policy-agent/opa/v1/ast"
	"github.com/open-policy-agent/opa/v1/rego"

	"github.com/kubewave/terraform-provider-component/test/support/tfcli"
)

const examples = "../../examples"

// workspace is a copy of an example, where Terraform may leave its files.
type workspace struct {
	*testing.T
	path string
	dir  *tfcli.Dir
	// data has the paths that opa eval would get with --data.
	data []string
}

func newWorkspace(t *testing.T, example string) *workspace {
	t.Helper()
	return workspaceOf(t, filepath.Join(examples, example))
}

// workspaceOf returns a copy of a folder.
func workspaceOf(t *testing.T, folder string) *workspace {
	t.Helper()
	path, providerDir := t.TempDir(), t.TempDir()
	if err := os.CopyFS(path, os.DirFS(folder)); err != nil {
		t.Fatal(err)
	}
	terraform, err := tfcli.Path()
	if err != nil {
		t.Fatal(err)
	}
	if err := tfcli.BuildProvider(t.Context(), "../..", providerDir); err != nil {
		t.Fatal(err)
	}
	dir, err := tfcli.New(path, terraform, providerDir)
	if err != nil {
		t.Fatal(err)
	}
	return &workspace{T: t, path: path, dir: dir, data: []string{filepath.Join(path, "policy")}}
}

func (w *workspace) terraform(args ...string) string {
	w.Helper()
	result, err := w.dir.Run(w.Context(), args...)
	if err != nil || result.ExitCode != 0 {
		w.Fatalf("terraform %s: %v, exit code %d\n%s%s", strings.Join(args, " "), err, result.ExitCode, result.Stdout, result.Stderr)
	}
	return result.Stdout
}

// replace changes a file of the example.
func (w *workspace) replace(name, before, after string) {
	w.Helper()
	path := filepath.Join(w.path, name)
	content, err := os.ReadFile(path)
	if err != nil {
		w.Fatal(err)
	}
	if !strings.Contains(string(content), before) {
		w.Fatalf("%s does not contain %q", name, before)
	}
	if err := os.WriteFile(path, []byte(strings.Replace(string(content), before, after, 1)), 0o600); err != nil {
		w.Fatal(err)
	}
}

// verdicts plans, and returns what the policies say of the plan.
func (w *workspace) verdicts(rule string, variables ...string) []string {
	w.Helper()
	return w.verdictsOn(w.planJSON(variables...), rule)
}

// planJSON plans, and returns what terraform show -json prints of the plan.
func (w *workspace) planJSON(variables ...string) string {
	w.Helper()
	w.terraform(slices.Concat([]string{"plan", "-input=false", "-out=saved.tfplan"}, variables)...)
	return w.terraform("show", "-json", "saved.tfplan")
}

// verdictsOn returns what the policies say of a plan.
func (w *workspace) verdictsOn(planJSON, rule string) []string {
	w.Helper()
	var plan any
	if err := json.Unmarshal([]byte(planJSON), &plan); err != nil {
		w.Fatal(err)
	}
	query := rego.New(rego.Query("data.component."+rule), rego.Load(w.data, nil), rego.Input(plan))
	results, err := query.Eval(w.Context())
	if err != nil || len(results) != 1 {
		w.Fatalf("the policies cannot be evaluated: %v, %d results", err, len(results))
	}
	var said []string
	for _, verdict := range results[0].Expressions[0].Value.([]any) {
		said = append(said, verdict.(string))
	}
	slices.Sort(said)
	return said
}

// expect plans, and checks the verdicts of a rule.
func (w *workspace) expect(rule string, want []string, variables ...string) {
	w.Helper()
	if got := w.verdicts(rule, variables...); !slices.Equal(got, want) {
		w.Errorf("%s says %q, want %q", rule, got, want)
	}
}

// The policies let a good plan pass, and name what is wrong with others.
func TestPolicies(t *testing.T) {
	w := newWorkspace(t, "policies")
	namespace := fmt.Sprintf("policies-%04x", rand.IntN(1<<16))
	variables := []string{"-var=kubeconfig=" + os.Getenv("COMPONENT_TEST_KUBECONFIG"), "-var=namespace=" + namespace}
	if os.Getenv("COMPONENT_TEST_KUBECONFIG") == "" {
		t.Skip("the plans need a cluster: see scripts/with-cluster")
	}
	w.expect("deny", nil, variables...)
	w.terraform(slices.Concat([]string{"apply", "-input=false", "-auto-approve"}, variables)...)
	t.Cleanup(func() {
		if result, err := w.dir.Run(t.Context(), slices.Concat([]string{"destroy", "-input=false", "-auto-approve"}, variables)...); err != nil {
			t.Log(err, result)
		}
	})
	w.expect("deny", nil, variables...)

	upgrade := slices.Concat(variables, []string{"-var=release=1.5.0"})
	const recreate = "  strategy: {type: Recreate}\n"
	w.replace("manifests/app.yaml", "  selector:\n", recreate+"  selector:\n")
	w.expect("deny", nil, upgrade...)
	w.data = append(w.data, filepath.Join(w.path, "no-downtime.json"))
	w.expect("deny", []string{"component.web: Downtime: Deployment web"}, upgrade...)
	// The rule stays on, and lets the rolling updates below pass.
	w.replace("manifests/app.yaml", recreate, "")

	web := "component.web: Deployment.apps/" + namespace + "/web: container web "
	w.expect("deny", []string{web + "has an image without a version"}, append(variables, "-var=release=latest")...)
	w.replace("manifests/app.yaml", "        resources:\n          limits:\n            memory: 64Mi\n", "")
	w.expect("deny", []string{web + "has no limit for memory"}, variables...)
	w.replace("manifests/app.yaml", "kind: PersistentVolumeClaim\nmetadata:\n  name: data\n", "kind: PersistentVolumeClaim\nmetadata:\n  name: more\n")
	w.expect("deny", []string{web + "has no limit for memory", "component.web: PersistentVolumeClaim/" + namespace + "/data would leave the component"}, variables...)
	w.expect("deny", []string{
		"component.web: PersistentVolumeClaim/" + namespace + "/data would leave the component",
	}, append(variables, "-destroy")...)
	w.expect("warn", nil, variables...)
	w.replace("main.tf", "version = var.release", "(terraform_data.name.output) = var.release")
	w.replace("main.tf", "resource \"component\"", "resource \"terraform_data\" \"name\" {\n  input = \"version\"\n}\n\nresource \"component\"")
	w.expect("warn", []string{
		"component.web: downtime is known only after the apply", "component.web: the objects are known only after the apply",
	}, variables...)
}

// A service that runs the policies may wrap the plan. No rule would match an unknown form, which must not count as a pass.
func TestPoliciesKnowTheirInput(t *testing.T) {
	const plan = `{"format_version": "1.2", "planned_values": {}, "resource_changes": [{
		"address": "component.web", "type": "component", "mode": "managed",
		"change": {"actions": ["delete"], "before": {"objects": {"PersistentVolumeClaim/shop/data": "{}"}}}}]}`
	loss := []string{"component.web: PersistentVolumeClaim/shop/data would leave the component"}
	unknown := []string{"the input is not a plan in the format of terraform show -json"}

	w := &workspace{data: []string{filepath.Join(examples, "policies", "policy")}}
	for name, c := range map[string]struct {
		input string
		want  []string
	}{
		"the plan itself":            {plan, loss},
		"the input of HCP Terraform": {`{"plan": ` + plan + `, "run": {"id": "run-1"}}`, loss},
		"a plan without resources":   {`{"format_version": "1.2", "planned_values": {"root_module": {}}}`, nil},
		"a plan under another key":   {`{"tfplan": ` + plan + `, "tfrun": {}}`, unknown},
		"a run without a plan":       {`{"plan": null, "run": {"id": "run-1"}}`, unknown},
		"a state instead of a plan":  {`{"format_version": "1.0", "values": {"root_module": {}}}`, unknown},
		"a list of plans":            {`[` + plan + `]`, unknown},
		"values without a format":    {`{"planned_values": {}}`, unknown},
	} {
		t.Run(name, func(t *testing.T) {
			w.T = t
			if got := w.verdictsOn(c.input, "deny"); !slices.Equal(got, c.want) {
				t.Errorf("deny says %q, want %q", got, c.want)
			}
		})
	}
}

// HCP Terraform also offers versions of OPA that read the former syntax.
func TestPoliciesParseAsRegoV0(t *testing.T) {
	policies := rego.Load([]string{filepath.Join(examples, "policies", "policy")}, nil)
	query := rego.New(rego.Query("data.component.deny"), policies, rego.SetRegoVersion(ast.RegoV0))
	if _, err := query.PrepareForEval(t.Context()); err != nil {
		t.Error(err)
	}
}

// The tests of the example pass, and fail if the module passes no log level on.
func TestTerraformTest(t *testing.T) {
	w := newWorkspace(t, "terraform-test")
	w.terraform("get")
	if said := w.terraform("test", "-no-color"); !strings.Contains(said, "3 passed, 0 failed") {
		t.Errorf("terraform test says:\n%s", said)
	}
	w.replace("manifests/shop.yaml", "LOG_LEVEL: ${log_level}", "LOG_LEVEL: info")
	result, err := w.dir.Run(t.Context(), "test", "-no-color")
	if err != nil || result.ExitCode == 0 || !strings.Contains(result.Stdout+result.Stderr, "The log level does not reach the settings.") {
		t.Errorf("terraform test does not fail: %v, %+v", err, result)
	}
	w.replace("shop.tf", "variables = { log_level = var.log_level }", `variables = { log_level = "info" }`)
	result, err = w.dir.Run(t.Context(), "test", "-no-color", "-filter=tests/mock.tftest.hcl")
	if err != nil || result.ExitCode == 0 || !strings.Contains(result.Stdout+result.Stderr, "The component does not get the log level.") {
		t.Errorf("the test with a mock does not fail: %v, %+v", err, result)
	}
}
