package engine_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/testcluster"
	"github.com/kubewave/terraform-provider-component/internal/testcorpus"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// The overview of an upgrade of a public chart is short, and agrees with what "helm template" renders. The details
// have all that the apply changes.
func TestOverviewOfPublicUpgrades(t *testing.T) {
	testneed.Slow(t)
	folder, helm := testcorpus.Versions(t), testneed.Program(t, "helm3")
	t.Parallel()
	r := &rig{T: t, wire: &wire{}, kubeconfig: testcluster.Start(t)}
	r.engine = r.newEngine(engine.Options{}, nil)
	var err error
	r.others, err = cluster.New(r.config(), "kubectl-edit")
	if err != nil {
		t.Fatal(err)
	}
	charts := []string{"cert-manager", "ingress-nginx", "redis"}
	if testneed.IsLong() {
		// The webhook of the last chart refuses all new Services, because nothing serves it.
		charts = append(charts, "external-secrets", "traefik", "aws-load-balancer-controller")
	}
	for _, name := range charts {
		t.Run(name, func(t *testing.T) {
			own, pair := *r, filepath.Join(folder, name)
			own.T, own.namespace = t, name
			s := own.beforeUpgrade(pair)
			planned := s.mustPlan()
			s.compare("", titled(append(s.warningsOfRefresh(), planned.Checked.Warnings...), claimDeleted, claimUnmounted))
			opening, _ := planned.Preview.Overview()
			fields, _ := planned.Preview.Details(false)
			if n := strings.Count(opening, "\n"); !upgradeHeading.MatchString(opening) || n > 25 {
				t.Errorf("expected an overview of at most 25 lines, got %d:\n%s", n, opening)
			}
			for line := range strings.Lines(opening + fields) {
				if len(line) > 300 {
					t.Errorf("a line has %d characters: %s", len(line), line)
				}
			}
			if page := quotesOverview[name]; page != "" {
				if text, err := os.ReadFile(page); err != nil || string(text) != opening {
					t.Errorf("%s does not show this overview (%v):\n%s", page, err, opening)
				}
			}
			before, after := helmTemplate(t, helm, pair, "old.tgz"), helmTemplate(t, helm, pair, "new.tgz")
			expectImages(t, opening, before.images, after.images)
			own.compare(permissionChanges(before.permissions, after.permissions), printedPermissions(fields))
			s.applyAsDetailed(planned)
		})
	}
}

var upgradeHeading = regexp.MustCompile(`^Overview: \d+ to .*; version \S+ -> `)

// quotesOverview names the files from which the manual quotes the overview of a chart.
var quotesOverview = map[string]string{
	"ingress-nginx": "../excerpts/plans/overview-ingress-nginx.txt",
}

// beforeUpgrade installs the old chart of a folder, and configures the new one.
func (r *rig) beforeUpgrade(pair string) *story {
	s := r.story(r.namespace, "")
	s.component.Source, s.component.TargetName = source.HelmChart{Path: filepath.Join(pair, "old.tgz")}, r.namespace
	s.component.Wait, s.component.MissingNamespaces = component.WaitApplied, component.CreateMissingNamespaces
	text, err := os.ReadFile(filepath.Join(pair, "values.yaml"))
	if err == nil {
		err = yaml.Unmarshal(text, &s.component.Values)
	}
	if err != nil {
		r.Fatal(err)
	}
	if _, err := s.apply(); err != nil {
		r.Fatal(err)
	}
	s.component.Source = source.HelmChart{Path: filepath.Join(pair, "new.tgz")}
	return s
}

// templated is what Helm renders for an upgrade. Each text begins with the kind and the name of its object.
type templated struct{ images, permissions map[string]bool }

func helmTemplate(t *testing.T, helm, pair, chart string) templated {
	t.Helper()
	name := filepath.Base(pair)
	cmd := exec.CommandContext(t.Context(), helm, "template", name, chart, "-n", name, "-f", "values.yaml", "--kube-version", "1.34.0")
	cmd.Dir = pair
	out, err := cmd.Output()
	if err != nil {
		t.Fatal(err)
	}
	all := templated{map[string]bool{}, map[string]bool{}}
	for document := range strings.SplitSeq(string(out), "\n---") {
		var o struct {
			Kind     string
			Metadata metav1.ObjectMeta
			Spec     appsv1.DaemonSetSpec
			Rules    []rbacv1.PolicyRule
			Subjects []rbacv1.Subject
			RoleRef  rbacv1.RoleRef
		}
		if err := yaml.Unmarshal([]byte(document), &o); err != nil {
			t.Fatal(err)
		}
		if events := o.Metadata.Annotations["helm.sh/hook"]; events != "" && !strings.Contains(events, "upgrade") {
			continue
		}
		id := o.Kind + " " + o.Metadata.Name + " "
		for _, container := range slices.Concat(o.Spec.Template.Spec.InitContainers, o.Spec.Template.Spec.Containers) {
			all.images[id+container.Image] = true
		}
		for _, subject := range o.Subjects {
			all.permissions[fmt.Sprintf("%s%s %s for %s %s/%s", id, o.RoleRef.Kind, o.RoleRef.Name, subject.Kind, subject.Namespace,
				subject.Name)] = true
		}
		for _, rule := range o.Rules {
			if len(rule.ResourceNames) == 0 {
				rule.ResourceNames = []string{""}
			}
			for _, permission := range combinations(rule.APIGroups, rule.Resources, rule.ResourceNames, rule.Verbs) {
				all.permissions[id+permission] = true
			}
		}
	}
	return all
}

// combinations joins one item of each list in all possible ways.
func combinations(first []string, others ...[]string) []string {
	if len(others) == 0 {
		return first
	}
	var all []string
	for _, item := range first {
		for _, rest := range combinations(others[0], others[1:]...) {
			all = append(all, item+"|"+rest)
		}
	}
	return all
}

// expectImages looks for a line with the object, the repository and the tag of each image that comes or goes.
func expectImages(t *testing.T, opening string, before, after map[string]bool) {
	t.Helper()
	changed := slices.Concat(onlyIn(before, after, ""), onlyIn(after, before, ""))
	if len(changed) == 0 {
		t.Error("Helm renders the same images in both versions")
	}
	for _, entry := range changed {
		image, _, _ := strings.Cut(entry, "@")
		parts := strings.Fields(strings.ReplaceAll(image, ":", " "))
		for i := range parts {
			parts[i] = regexp.QuoteMeta(parts[i])
		}
		if !regexp.MustCompile(`(?m)^  ` + strings.Join(parts, `\b.*\b`)).MatchString(opening) {
			t.Errorf("the overview does not name %s:\n%s", entry, opening)
		}
	}
}

func permissionChanges(before, after map[string]bool) []string {
	return slices.Concat(onlyIn(after, before, "+"), onlyIn(before, after, "-"))
}

// printedPermissions returns the permissions that the fields of a plan name, in the form of [permissionChanges].
func printedPermissions(fields string) []string {
	object := regexp.MustCompile(`(?m)^(\w+)\.rbac\S*/([^/\s]+)\n((?: .*\n)+)`)
	grant := regexp.MustCompile(`(?m)^    ([+-]) (\S.*?)(?: named (\S+))?(?: in (\S+))?(?:: ([a-z*, ]+))?$`)
	var all []string
	for _, o := range object.FindAllStringSubmatch(fields, -1) {
		for _, g := range grant.FindAllStringSubmatch(o[3], -1) {
			permissions := []string{g[2]}
			if g[5] != "" {
				permissions = combinations([]string{g[4]}, strings.Split(g[2], ", "), []string{g[3]}, strings.Split(g[5], ", "))
			}
			for _, permission := range permissions {
				all = append(all, g[1]+o[1]+" "+o[2]+" "+permission)
			}
		}
	}
	slices.Sort(all)
	return all
}

func TestDetailsCompareSchemasThatTheRefreshHasSeen(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	definition := func(properties string) string {
		return `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: widgets.NAMESPACE.example.com},
spec: {group: NAMESPACE.example.com, scope: Namespaced, names: {kind: Widget, plural: widgets},
  versions: [{name: v1, served: true, storage: true,
schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {` + properties + `}}}}}}]}}`
	}
	details := func(s *story) string {
		planned, err := s.engine.Plan(r.Context(), s.component, s.prior, plan.Options{})
		if err != nil {
			r.Fatal(err)
		}
		text, _ := planned.Preview.Details(false)
		return text
	}
	s := r.story("c", definition("size: {type: integer}"))
	s.mustApply()
	s.write(definition("purge: {type: boolean, default: true}"))
	s.prior.Private.Schemas = nil
	if text := details(s); !strings.Contains(text, "KiB, sha256:") {
		t.Errorf("without a refresh, expected digests:\n%s", text)
	}
	s.refresh()
	want := r.place("CustomResourceDefinition.apiextensions.k8s.io/widgets.NAMESPACE.example.com\n" +
		"  .spec.versions[v1].schema:\n    removed: .spec.size\n    new default: .spec.purge\n    added: 1 field\n")
	r.compare(want, details(s))

	// Terraform plans again with the same state, whatever has happened in the cluster.
	r.edit(r.place("CustomResourceDefinition.apiextensions.k8s.io/widgets.NAMESPACE.example.com"),
		`{"spec":{"versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object"}}}]}}`)
	r.compare(want, details(s))

	s.write(definition("login: {type: string, default: hunter2}"))
	s.component.SensitiveFields = component.FieldPaths{"*": {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/login/default"}}
	s.mustApply()
	s.refresh()
	if len(s.prior.Private.Schemas) > 0 {
		t.Error("private state has a schema with a secret")
	}
	s.mustDestroy()
}

func TestDetailsAreUnknownIfAnUnknownSettingDecidesWhatStays(t *testing.T) {
	t.Parallel()
	const other = "\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: other}}"
	r := newRig(t)
	s := r.story("c", settings+other)
	s.mustApply()
	s.write(settings)
	s.component.Defaults.Delete = component.DeleteOrphan
	text, _ := s.mustPlan().Preview.Details(false)
	r.compare(r.place("ConfigMap/NAMESPACE/other: leaves the component, but stays in the cluster\n"), text)
	planned, err := s.engine.Plan(r.Context(), s.component, s.prior, plan.Options{UnknownSettings: true})
	if err != nil {
		t.Fatal(err)
	}
	if _, known := planned.Preview.Details(false); known {
		t.Error("the details are known, although the delete policy may not be")
	}
	if text, known := planned.Preview.Overview(); known || text != "" {
		t.Errorf("the overview says what happens, although the delete policy may not be known: %q", text)
	}
}
