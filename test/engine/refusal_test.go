package engine_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/client-go/rest"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// What no other resource of the run could cure is refused at plan, all of it
// in one go, and nothing is applied.
func TestRefusalsAtPlan(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", `
{apiVersion: v1, kind: ConfigMap, metadata: {name: fine}}
---
{apiVersion: v1, kind: Service, metadata: {name: typed}, spec: {ports: [{port: "80"}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: invalid}, spec: {ports: [{port: 80, targetPort: "8080"}]}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: misspelt}, dataa: {a: b}}
---
{apiVersion: apps/v1, kind: Deploymnet, metadata: {name: unknown}}
---
{apiVersion: apps/v1beta1, kind: Deployment, metadata: {name: old}}
---
{apiVersion: v1, kind: Secret, metadata: {name: secret}, type: kubernetes.io/dockerconfigjson, stringData: {.dockerconfigjson: S3cr3t-Zq9!}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: large}, data: {a: `+strings.Repeat("x", 1_100_000)+`}}
`)
	r.wire.clear()
	_, err := s.plan()
	var got []string
	for _, part := range object.Problems(err) {
		var of *fault.ObjectError
		if !asObjectError(part, &of) {
			t.Errorf("%v names no object", part)
			continue
		}
		got = append(got, of.Title+": "+of.ID.Name)
	}
	slices.Sort(got)
	want := []string{
		"The API server rejected an object: invalid", "The API server rejected an object: large", "The API server rejected an object: secret",
		"The API server rejected an object: typed", "Unknown fields in a manifest: misspelt", "Unknown kind: old", "Unknown kind: unknown",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
	r.wantError(err, `files["all.yaml"], document 2`, ".spec.ports", "spec.ports[0].targetPort", "dataa", "Deploymnet", "it serves v1",
		"may not be more than 1048576 bytes")
	if strings.Contains(full(err), "S3cr3t") || strings.Contains(full(err), "UzNjcjN0") {
		t.Errorf("the error quotes a Secret:\n%s", full(err))
	}
	if got := r.wire.all(writes); len(got) > 0 {
		t.Errorf("it wrote %v", got)
	}
	if r.live("ConfigMap/fine") != nil || r.live("Secret/component.c") != nil {
		t.Error("something was applied")
	}
}

// What another resource of the run could cure is a warning at plan.
func TestWarningsAtPlan(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.create(`
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: some},
  rules: [{apiGroups: [""], resources: [secrets, configmaps], verbs: ["*"]}]}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: some},
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role,
    name: some}, subjects: [{kind: User, apiGroup: rbac.authorization.k8s.io, name: NAMESPACE}]}
`)
	s := r.story("c", `
{apiVersion: v1, kind: ConfigMap, metadata: {name: fine}}
---
{apiVersion: GROUP/v1, kind: Widget, metadata: {name: unserved}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: elsewhere, namespace: NAMESPACE-none}}
---
{apiVersion: v1, kind: Service, metadata: {name: forbidden}, spec: {ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: NAMESPACE-mine}}
`)
	s.component.MissingNamespaces = component.DoNotCreateMissingNamespaces
	id, err := r.engine.Access().Cluster.ID(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	s.engine = r.newEngine(engine.Options{}, func(config *rest.Config) { config.Impersonate.UserName = r.namespace })
	s.engine.Access().Cluster.UseID(id)
	r.eventually("the right is in force", func() bool {
		_, err := record.OpenStore(s.engine.Access(), r.namespace, "c").Load(t.Context())
		return err == nil
	})
	warnings := s.planWarnings()
	for _, part := range []string{
		"4 objects of component NAMESPACE/c could not be checked", "Namespace/NAMESPACE-mine: ",
		"Widget.GROUP/unserved: the cluster does not serve the kind Widget of GROUP/v1",
		"ConfigMap/NAMESPACE-none/elsewhere: ", "Service/NAMESPACE/forbidden: ", "cannot patch resource",
	} {
		if !strings.Contains(warnings, r.place(part)) {
			t.Errorf("the plan does not say %q:\n%s", r.place(part), warnings)
		}
	}
	if strings.Contains(warnings, "ConfigMap/"+r.namespace+"/fine") {
		t.Errorf("the plan warns of what is fine:\n%s", warnings)
	}
}

// Terraform plans twice, in two processes. What the API server could not try, or refused
// because a type changes in the same run, is said by both plans.
func TestASecondPlanSaysWhatCouldNotBeChecked(t *testing.T) {
	t.Parallel()
	saysTwice := func(s *story, says string, process func(engine.Options) *engine.Engine) {
		s.Helper()
		options, first := engine.Options{CacheDir: s.TempDir()}, ""
		for i := range 2 {
			s.engine = process(options)
			said := s.planWarnings()
			if !strings.Contains(said, "1 object of component "+s.namespace+"/c could not be checked") || !strings.Contains(said, says) {
				s.Errorf("plan %d does not say %q:\n%s", i+1, says, said)
			}
			if i > 0 && said != first {
				s.Errorf("the second plan says something else:\n%s", cmp.Diff(first, said))
			}
			first = said
		}
	}
	t.Run("a webhook does not answer", func(t *testing.T) {
		t.Parallel()
		r := newRig(t)
		r.create(deadWebhook)
		s := r.story("c", configMapX)
		r.eventually("the webhook is asked", func() bool {
			return strings.Contains(s.planWarnings(), "failed calling webhook")
		})
		saysTwice(s, "down.example.org", func(options engine.Options) *engine.Engine { return r.newEngine(options, nil) })
	})
	t.Run("a right is missing", func(t *testing.T) {
		t.Parallel()
		r := newRig(t)
		s := r.story("c", configMapX)
		s.mustApply()
		r.create(`
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: reads},
  rules: [{apiGroups: [""], resources: [configmaps], verbs: [get, list]}, {apiGroups: [""], resources: [secrets], verbs: ["*"]}]}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: reads},
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role,
    name: reads}, subjects: [{kind: User, apiGroup: rbac.authorization.k8s.io, name: NAMESPACE}]}
`)
		id, err := r.engine.Access().Cluster.ID(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		process := func(options engine.Options) *engine.Engine {
			e := r.newEngine(options, func(config *rest.Config) { config.Impersonate.UserName = r.namespace })
			e.Access().Cluster.UseID(id)
			return e
		}
		r.eventually("the right is in force", func() bool {
			_, err := record.OpenStore(process(engine.Options{}).Access(), r.namespace, "c").Load(t.Context())
			return err == nil
		})
		s.write(strings.ReplaceAll(configMapX, "k: v", "k: w"))
		saysTwice(s, "cannot patch resource", process)
	})
	for name, namespace := range map[string]string{
		"a type gains a field": "NAMESPACE", "a type gains a field, and the namespace is new": "NAMESPACE-new",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			typed := func(properties, objects string) string {
				return "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: widgets.GROUP}, " +
					"spec: {group: GROUP, scope: Namespaced, " +
					"names: {kind: Widget, plural: widgets}, " +
					"versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, " +
					"properties: {spec: {type: object, properties: {size: {type: integer}" + properties + "}}}}}}]}}\n---\n" + objects
			}
			s := r.story("c", typed("", "{apiVersion: GROUP/v1, kind: Widget, metadata: {name: w}, spec: {size: 1}}"))
			s.mustApply()
			paint := func(colour string) {
				s.write(typed(", colour: {type: string}",
					"{apiVersion: GROUP/v1, kind: Widget, metadata: {name: w, namespace: "+namespace+"}, spec: {size: 1, colour: "+colour+"}}"))
			}
			// Only one field may be wrong: the API server walks a map in random order, and stops at an unknown field.
			paint("7")
			process := func(options engine.Options) *engine.Engine { return r.newEngine(options, nil) }
			saysTwice(s, "its CRD changes in the same run", process)
			paint("red")
			s.wantNoWarning()
			s.mustApply()
		})
	}
}

// Another component of the run brings the type: the apply waits for it.
func TestAKindThatComesLater(t *testing.T) {
	t.Parallel()
	instance := "{apiVersion: GROUP/v1, kind: Widget, metadata: {name: w}, spec: {size: 1}}"
	t.Run("is waited for", func(t *testing.T) {
		t.Parallel()
		r := newRig(t)
		s := r.story("c", instance)
		approved := s.mustPlan().Preview.Planned.Objects
		created := false
		r.wire.onceBefore(writesTo("secrets/component.c"), func() {
			crd, _, _ := strings.Cut(crdAndInstance, "---")
			r.create(crd)
			created = true
		})
		result, err := s.execute(t.Context(), approved)
		if err != nil {
			t.Fatal(err)
		}
		if !created || result.Status != component.StatusReady {
			t.Errorf("status %s", result.Status)
		}
		s.wantNothingToDo()
		r.mustLive("Widget.GROUP/w")
		s.mustDestroy()
		if r.live("Widget.GROUP/w") != nil {
			t.Error("it is left after the deletion")
		}
	})
	t.Run("is named when it does not come", func(t *testing.T) {
		t.Parallel()
		r := newRig(t)
		s := r.story("c", instance)
		s.write(instance +
			"\n---\n{apiVersion: GROUP/v1, kind: Widget, metadata: {name: x}}\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: m}}")
		s.engine.Access().TypesGrace = time.Second
		s.component.ReadyTimeout = time.Hour
		_, err := s.applySoon()
		r.wantError(err, "Unknown kind", "Widget.GROUP/w", "The same is true of Widget.GROUP/x", "depends_on")
		if problems := object.Problems(err); len(problems) != 1 {
			t.Errorf("there are %d errors about one kind:\n%s", len(problems), full(err))
		}
		r.mustLive("ConfigMap/m")
	})
}

// Only the cluster knows that these are the same object.
func TestDuplicatesThatOnlyTheClusterSees(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.create(gadgetsServed)
	s := r.story("c", `
{apiVersion: GROUP/v1, kind: Gadget, metadata: {name: g}, spec: {size: 1}}
---
{apiVersion: GROUP/v1, kind: Gadget, metadata: {name: g, namespace: NAMESPACE}, spec: {size: 2}}
`)
	r.eventually("the type is served", func() bool {
		r.engine.Access().Cluster.Catalog.ForgetTypes(t.Context())
		_, err := r.engine.Access().Cluster.Catalog.TypeFor(t.Context(), r.gvk("Gadget", "v1"))
		return err == nil
	})
	_, err := s.plan()
	r.wantError(err, "Object is defined twice", "Gadget.GROUP/NAMESPACE/g", "document 1", "document 2")
}

var gadgetsServed = strings.NewReplacer("OLD", "false", "NEW", "true").Replace(gadgets)

// A namespace and its content.
func TestANamespaceAndItsContentInOneApply(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", `
{apiVersion: v1, kind: ConfigMap, metadata: {name: x, namespace: NAMESPACE-fresh}, data: {a: b}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: x, namespace: NAMESPACE-fresh}, rules: []}
---
{apiVersion: v1, kind: Namespace, metadata: {name: NAMESPACE-fresh}}
`)
	if plan := s.mustPlan(); len(plan.Preview.Planned.Objects) != 3 || len(plan.Checked.Warnings) > 0 {
		t.Errorf("the plan shows %v and says\n%s", plan.Preview.Planned.Keys(), text(plan.Checked.Warnings))
	}
	s.mustApply()
	s.mustDestroy()
	if r.live("Namespace/NAMESPACE-fresh") != nil {
		t.Error("the namespace is left after the deletion")
	}
}

// What is too large for the API server is refused at plan, with the object and the limit.
func TestWhatIsTooLargeIsRefusedAtPlan(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	large := func(name string, bytes int) string {
		return "\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: " + name + "}, data: {k: " + strings.Repeat("x", bytes) + "}}"
	}
	const annotated = "{apiVersion: v1, kind: ConfigMap, metadata: {name: annotated, annotations: {a: ANNOTATION}}}"
	s := r.story("c", strings.Replace(annotated, "ANNOTATION", strings.Repeat("x", 270_000), 1)+large("fits", 400_000)+
		large("data", 1_100_000)+large("request", 3_300_000))
	_, err := s.plan()
	r.wantError(err,
		"ConfigMap/NAMESPACE/annotated", "262144",
		"ConfigMap/NAMESPACE/data", "may not be more than 1048576 bytes",
		"ConfigMap/NAMESPACE/request", "3145728")
	r.wantOmits(err.Error(), "ConfigMap/NAMESPACE/fits")
	if len(err.Error()) > 4000 {
		t.Errorf("the error has %d bytes: %.500s", len(err.Error()), err)
	}
	s.write(strings.TrimPrefix(large("fits", 400_000), "\n---\n"))
	s.mustApply()
	s.write(strings.Replace(strings.TrimPrefix(large("fits", 400_000), "\n---\n"), "xx}", "xy}", 1))
	if shown := s.mustPlan().Preview.Planned.Objects[r.place("ConfigMap/NAMESPACE/fits")]; len(shown) > 1000 {
		t.Errorf("the plan shows %d bytes", len(shown))
	}
	s.mustApply()
	s.mustDestroy()
}
