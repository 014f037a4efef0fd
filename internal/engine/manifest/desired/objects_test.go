package desired

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// renderedWants renders YAML documents, one a file (a.yaml, b.yaml …), as the
// component app/web, and returns its objects and the problems one by one.
func renderedWants(t *testing.T, documents ...string) ([]*component.Want, []error) {
	t.Helper()
	files := source.Files{}
	for i, document := range documents {
		files[string(rune('a'+i))+".yaml"] = document
	}
	c := component.Component{Namespace: "app", Name: "web", Content: component.Content{Source: files, Defaults: componentDefaults()}}
	rendered, err := offline().Render(t.Context(), c, &inputs.Set{Source: c.Source, Values: c.Values}, ReleaseState{Revision: 1}, nil)
	if err != nil {
		return nil, object.Problems(err)
	}
	return rendered.Wants, nil
}

const widgetCRD = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.org}
spec: {group: example.org, scope: SCOPE, names: {kind: Widget, plural: widgets},
  versions: [{name: v1, served: true}, {name: v1alpha1, served: false}]}
`

func TestKeysOfObjects(t *testing.T) {
	definition := func(scope string) string { return strings.ReplaceAll(widgetCRD, "SCOPE", scope) }
	for name, c := range map[string]struct {
		manifests []string
		// want are the keys of all objects but CRDs, with " managed" behind those of the component's types.
		want []string
	}{
		"a namespaced object without a namespace gets that of the component": {
			manifests: []string{`{apiVersion: apps/v1, kind: Deployment, metadata: {name: x}}`,
				`{apiVersion: v1, kind: ConfigMap, metadata: {name: x, namespace: ""}}`},
			want: []string{"ConfigMap/app/x", "Deployment.apps/app/x"},
		},
		"a namespace that is written stays": {
			manifests: []string{`{apiVersion: v1, kind: ConfigMap, metadata: {name: x, namespace: other}}`},
			want:      []string{"ConfigMap/other/x"},
		},
		"a cluster-scoped object loses its namespace": {
			manifests: []string{`{apiVersion: v1, kind: Namespace, metadata: {name: x, namespace: other}}`,
				`{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: x, namespace: other}}`},
			want: []string{"ClusterRole.rbac.authorization.k8s.io/x", "Namespace/x"},
		},
		"the scope of an instance is that of the CRD in the same component: namespaced": {
			manifests: []string{`{apiVersion: example.org/v1, kind: Widget, metadata: {name: w}}`, definition("Namespaced")},
			want:      []string{"Widget.example.org/app/w managed"},
		},
		"the scope of an instance is that of the CRD in the same component: cluster": {
			manifests: []string{`{apiVersion: example.org/v1, kind: Widget, metadata: {name: w, namespace: other}}`, definition("Cluster")},
			want:      []string{"Widget.example.org/w managed"},
		},
		"a version that the CRD does not serve is no type of the component": {
			manifests: []string{`{apiVersion: example.org/v1alpha1, kind: Widget, metadata: {name: w, namespace: other}}`, definition("Cluster")},
			want:      []string{"Widget.example.org/other/w"},
		},
		"a kind that only the cluster knows stays as it is written": {
			manifests: []string{`{apiVersion: example.net/v1, kind: Gadget, metadata: {name: with, namespace: other}}`,
				`{apiVersion: example.net/v1, kind: Gadget, metadata: {name: without}}`},
			want: []string{"Gadget.example.net/other/with", "Gadget.example.net/without"},
		},
		"objects of the same name in other groups, kinds and namespaces are other objects": {
			manifests: []string{
				`{apiVersion: v1, kind: Service, metadata: {name: x}}`,
				`{apiVersion: serving.example.net/v1, kind: Service, metadata: {name: x, namespace: app}}`,
				`{apiVersion: v1, kind: Secret, metadata: {name: x}}`, `{apiVersion: v1, kind: Secret, metadata: {name: x, namespace: b}}`,
			},
			want: []string{"Secret/app/x", "Secret/b/x", "Service.serving.example.net/app/x", "Service/app/x"},
		},
		"a patch of a CRD defines no type": {
			manifests: []string{
				`{apiVersion: example.org/v1, kind: Widget, metadata: {name: w}}`,
				strings.Replace(definition("Namespaced"), "{name: widgets.example.org}",
					"{name: widgets.example.org, annotations: {terraform-provider-component/update-policy: patch}}", 1),
			},
			want: []string{"Widget.example.org/w"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			wants, problems := renderedWants(t, c.manifests...)
			if len(problems) > 0 {
				t.Fatal(problems)
			}
			var got []string
			for _, want := range wants {
				switch {
				case want.ID.GroupKind() == crd.Kind:
				case want.Managed:
					got = append(got, want.Key+" managed")
				default:
					got = append(got, want.Key)
				}
			}
			slices.Sort(got)
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestDuplicatesNameBothPlaces(t *testing.T) {
	for name, manifests := range map[string][]string{
		"two contents": {
			`{apiVersion: v1, kind: ConfigMap, metadata: {name: x}}`, `{apiVersion: v1, kind: ConfigMap, metadata: {name: x}, data: {a: b}}`,
		},
		"the same object with and without the namespace of the component": {
			`{apiVersion: v1, kind: ConfigMap, metadata: {name: x}}`,
			`{apiVersion: v1, kind: ConfigMap, metadata: {name: x, namespace: app}, data: {a: b}}`,
		},
		"the same object in two versions of its group": {
			`{apiVersion: autoscaling/v1, kind: HorizontalPodAutoscaler, metadata: {name: x}}`,
			`{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: x}}`,
		},
		"a cluster-scoped object with two namespaces": {
			`{apiVersion: v1, kind: Namespace, metadata: {name: x, namespace: a}}`,
			`{apiVersion: v1, kind: Namespace, metadata: {name: x, namespace: b, labels: {a: b}}}`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			_, problems := renderedWants(t, manifests...)
			if len(problems) != 1 {
				t.Fatalf("got %d problems, want one: %v", len(problems), problems)
			}
			for _, part := range []string{`files["a.yaml"]`, `files["b.yaml"]`, "/x"} {
				if !strings.Contains(problems[0].Error(), part) {
					t.Errorf("%q does not name %s", problems[0], part)
				}
			}
		})
	}
}

// Everything that is wrong with the manifests is reported at once.
func TestProblemsOfManifestsAreReportedTogether(t *testing.T) {
	_, problems := renderedWants(t,
		`{apiVersion: v1, kind: ConfigMap, metadata: {name: bad, `+
			`annotations: {terraform-provider-component/apply-order: first, terraform-provider-component/delete-policy: never}}}`,
		`{apiVersion: v1, kind: ConfigMap, metadata: {name: twice}}`, `{apiVersion: v1, kind: ConfigMap, metadata: {name: twice, namespace: app}, data: {a: b}}`,
		`{apiVersion: v1, kind: Namespace, metadata: {name: ns, annotations: {terraform-provider-component/purge-order: "0"}}}`,
	)
	var got []string
	for _, problem := range problems {
		var of *fault.ObjectError
		if !errors.As(problem, &of) {
			t.Fatalf("%v names no object", problem)
		}
		got = append(got, of.Title+": "+of.ID.String())
	}
	slices.Sort(got)
	want := []string{
		"Invalid annotation: ConfigMap/app/bad", "Invalid annotation: ConfigMap/app/bad",
		"Invalid order: Namespace/ns", "Object is defined twice: ConfigMap/app/twice",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestOnlyEqualCopiesOfAnObjectAreAccepted(t *testing.T) {
	secret := func(namespace, login string) string {
		return "{apiVersion: v1, kind: Secret, metadata: {name: pull" + namespace + "}, stringData: {login: " + login + "}}"
	}
	for name, c := range map[string]struct {
		second string
		want   int
	}{
		"an equal copy":                    {secret("", "a"), 1},
		"one that names its namespace":     {secret(", namespace: app", "a"), 1},
		"one in another namespace":         {secret(", namespace: other", "a"), 2},
		"another content":                  {secret("", "b"), 0},
		"another content, and a namespace": {secret(", namespace: app", "b"), 0},
	} {
		if wants, problems := renderedWants(t, secret("", "a"), c.second); len(wants) != c.want {
			t.Errorf("%s: got %d objects, and %v", name, len(wants), problems)
		}
	}
}

func TestWhatIsSentCarriesOwnerAndDigest(t *testing.T) {
	wants, problems := renderedWants(t, `
apiVersion: v1
kind: ConfigMap
metadata:
  name: x
  labels: {app: web, terraform-provider-component/owner-id: stolen}
  annotations: {note: kept, terraform-provider-component/owner-id: stolen, terraform-provider-component/digest: stolen}
data: {k: v}
`)
	if len(problems) > 0 {
		t.Fatal(problems)
	}
	owner := component.NewOwner("cluster", "app", "web")
	sent := offline().Inputs.Access.OwnerLabels().Put(wants[0], owner)
	wantLabels := map[string]string{"app": "web", "terraform-provider-component/owner-id": owner.Hash}
	if diff := cmp.Diff(wantLabels, sent.GetLabels()); diff != "" {
		t.Error(diff)
	}
	wantAnnotations := map[string]string{
		"note": "kept", "terraform-provider-component/owner-id": "terraform-provider-component/cluster/app/web",
		"terraform-provider-component/digest": wants[0].Digest,
	}
	if diff := cmp.Diff(wantAnnotations, sent.GetAnnotations()); diff != "" {
		t.Error(diff)
	}
	if _, stolen := wants[0].Object.GetLabels()["terraform-provider-component/owner-id"]; stolen {
		t.Error("the owner that the manifest sets stays in the object that the plan shows")
	}
}

func TestNamespacesOfObjects(t *testing.T) {
	wants, problems := renderedWants(t,
		`{apiVersion: v1, kind: ConfigMap, metadata: {name: x, namespace: b}}`, `{apiVersion: v1, kind: ConfigMap, metadata: {name: x}}`,
		`{apiVersion: v1, kind: ConfigMap, metadata: {name: x, namespace: brought}}`, `{apiVersion: v1, kind: Namespace, metadata: {name: brought}}`,
	)
	if len(problems) > 0 {
		t.Fatal(problems)
	}
	if diff := cmp.Diff([]string{"app", "b"}, ExternalNamespaces(wants)); diff != "" {
		t.Error(diff)
	}
}

// Terraform shows a note; a misspelt order must not be lost without a word.
func TestUnknownAnnotationsAreNamed(t *testing.T) {
	const prefix = "terraform-provider-component"
	got := component.UnknownAnnotations(map[string]string{
		prefix + "/aply-order": "1", prefix + "/apply-order": "1", prefix + "/digest": "x", prefix + "/Purge-order": "1", "example.org/any": "x",
		prefix + ".example/x": "y",
	}, prefix)
	if diff := cmp.Diff([]string{prefix + "/Purge-order", prefix + "/aply-order"}, got); diff != "" {
		t.Error(diff)
	}
}

func componentDefaults() component.Defaults {
	return component.Defaults{
		Adoption: component.AdoptIfUnowned, Update: component.UpdateSSAOverride, Delete: component.DeleteDelete, ReapplyInterval: time.Hour,
	}
}

func TestOrderViolations(t *testing.T) {
	const crd = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.org, annotations: {terraform-provider-component/apply-order: "2",
  terraform-provider-component/delete-order: "2"}}
spec: {group: example.org, scope: Namespaced, names: {kind: Widget, plural: widgets}, versions: [{name: v1, served: true}]}
`
	const namespace = `
apiVersion: v1
kind: Namespace
metadata: {name: inside, annotations: {terraform-provider-component/apply-order: "1", terraform-provider-component/delete-order: "1"}}
`
	widget := func(annotations string) string {
		return "apiVersion: example.org/v1\nkind: Widget\nmetadata: {name: w, namespace: elsewhere, annotations: {" + annotations + "}}\n"
	}
	configMap := func(annotations string) string {
		return "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c, namespace: inside, annotations: {" + annotations + "}}\n"
	}
	for name, c := range map[string]struct {
		manifests []string
		want      []string
	}{
		"an instance goes with its type or later, and is deleted with it or earlier": {
			manifests: []string{crd, widget(`terraform-provider-component/apply-order: "2", terraform-provider-component/delete-order: "2"`)},
		},
		"an instance may not have a smaller apply-order than its type": {
			manifests: []string{crd, widget(`terraform-provider-component/apply-order: "1"`)},
			want: []string{
				"Widget.example.org/elsewhere/w: its apply-order 1 is lower than that of " +
					"CustomResourceDefinition.apiextensions.k8s.io/widgets.example.org (2), which must exist first",
			},
		},
		"an instance may not have a larger delete-order than its type": {
			manifests: []string{crd, widget(`terraform-provider-component/apply-order: "2", terraform-provider-component/delete-order: "3"`)},
			want: []string{
				"Widget.example.org/elsewhere/w: its delete-order 3 is higher than that of " +
					"CustomResourceDefinition.apiextensions.k8s.io/widgets.example.org (2), whose deletion would also delete it",
			},
		},
		"an object may not have a smaller apply-order nor a larger delete-order than its Namespace": {
			manifests: []string{namespace, configMap(`terraform-provider-component/delete-order: "9"`)},
			want: []string{
				"ConfigMap/inside/c: its apply-order 0 is lower than that of Namespace/inside (1), which must exist first",
				"ConfigMap/inside/c: its delete-order 9 is higher than that of Namespace/inside (1), whose deletion would also delete it",
			},
		},
		"an object in a Namespace that is no object of the component is free": {
			manifests: []string{namespace, `{apiVersion: v1, kind: ConfigMap, metadata: {name: c, namespace: another}}`},
		},
		"what others live in may not be purged": {
			manifests: []string{
				`{apiVersion: v1, kind: Namespace, metadata: {name: ns, annotations: {terraform-provider-component/purge-order: "1"}}}`,
				`{apiVersion: apiregistration.k8s.io/v1, kind: APIService, ` +
					`metadata: {name: v1.x.example, annotations: {terraform-provider-component/purge-order: "1"}}}`,
				`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, ` +
					`metadata: {name: as.example, annotations: {terraform-provider-component/purge-order: "1"}}}`,
				`{apiVersion: batch/v1, kind: Job, metadata: {name: j, annotations: {terraform-provider-component/purge-order: "1"}}}`,
			},
			want: []string{
				"APIService.apiregistration.k8s.io/v1.x.example: a Namespace, CustomResourceDefinition or APIService cannot have a purge-order",
				"CustomResourceDefinition.apiextensions.k8s.io/as.example: a Namespace, CustomResourceDefinition or APIService cannot have a purge-order",
				"Namespace/ns: a Namespace, CustomResourceDefinition or APIService cannot have a purge-order",
			},
		},
		"all violations are reported together": {
			manifests: []string{crd, widget(""), namespace, configMap("")},
			want: []string{
				"ConfigMap/inside/c: its apply-order 0 is lower than that of Namespace/inside (1), which must exist first",
				"Widget.example.org/elsewhere/w: its apply-order 0 is lower than that of " +
					"CustomResourceDefinition.apiextensions.k8s.io/widgets.example.org (2), which must exist first",
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			_, problems := renderedWants(t, c.manifests...)
			var got []string
			for _, problem := range problems {
				if of, ok := errors.AsType[*fault.ObjectError](problem); ok {
					got = append(got, of.ID.String()+": "+of.Err.Error())
				}
			}
			slices.SortFunc(got, strings.Compare)
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func offline() *Renderer {
	return &Renderer{Inputs: &inputs.Reader{Access: session.New(session.Options{})}}
}

func TestWhichPoliciesAManifestImplies(t *testing.T) {
	const never = "metadata: {annotations: {terraform-provider-component/reconcile-policy: never}}"
	type policies struct {
		Update     component.UpdatePolicy
		Reconcile  component.ReconcilePolicy
		ApplyOrder int
	}
	usual := policies{component.UpdateRecreate, component.ReconcileOnObjectChange, 0}
	for name, c := range map[string]struct {
		part         string
		hook         *object.Hook
		unlessExists bool
		want         policies
	}{
		"an ordinary object":         {"{}", nil, false, usual},
		"a hook of two events":       {"{}", &object.Hook{Orders: map[string]int{"pre": -2, "post": 3}}, false, policies{usual.Update, usual.Reconcile, -2}},
		"a hook that keeps tokens":   {"{}", &object.Hook{InPlace: true}, false, policies{component.UpdateSSAOverride, usual.Reconcile, 0}},
		"it is omitted if it exists": {"{}", nil, true, policies{usual.Update, component.ReconcileOnce, 0}},
		"such a hook":                {"{}", &object.Hook{}, true, usual},
		"such an awaited object":     {never, nil, true, policies{usual.Update, component.ReconcileNever, 0}},
	} {
		comp := chartWith("")
		comp.Defaults.Update = component.UpdateRecreate
		manifest := object.Manifest{Object: testinput.Object(aConfigMap, c.part), Hook: c.hook, UnlessExists: c.unlessExists}
		want, problems := newWant(offline().Inputs.Access, comp, manifest, managedTypes{})
		if diff := cmp.Diff(c.want, policies{want.Policies.Update, want.Policies.Reconcile, want.Policies.ApplyOrder}); diff != "" || problems != nil {
			t.Errorf("%s: %v\n%s", name, problems, diff)
		}
	}
}

func TestWhichSecretIsTheRecord(t *testing.T) {
	for id, isRefused := range map[string]bool{
		"Secret/app/component.web":    true,
		"Secret/other/component.web":  false,
		"Secret/app/component.db":     false,
		"ConfigMap/app/component.web": false,
	} {
		if _, err := FromManifests(offline().Inputs.Access, chartWith(""), outputWith(id)); (err != nil) != isRefused {
			t.Errorf("%s: got %v", id, err)
		}
	}
}

func TestWhichChangesOfAManifestChangeItsDigests(t *testing.T) {
	ignoring := func(data string) *component.Want {
		want := wantWith(aConfigMap, "data: "+data)
		want.Ignored = []string{"/data/ignored"}
		if err := setDigests(want); err != nil {
			t.Fatal(err)
		}
		return want
	}
	before := ignoring("{a: x, ignored: x}")
	for data, want := range map[string][2]bool{
		"{a: x, ignored: x}": {false, false},
		"{a: x, ignored: z}": {false, true},
		"{a: z, ignored: x}": {true, true},
	} {
		if after := ignoring(data); [2]bool{after.Digest != before.Digest, after.Created != before.Created} != want {
			t.Errorf("%s: the digests are %q and %q", data, after.Digest, after.Created)
		}
	}
}

func TestOnlyANamespaceProvidesANamespace(t *testing.T) {
	if diff := cmp.Diff([]string{"app"}, ExternalNamespaces([]*component.Want{wantWith("ConfigMap/app/app")})); diff != "" {
		t.Error(diff)
	}
}

func TestWhichCustomResourcesHaveASecondSpelling(t *testing.T) {
	gvk := schema.GroupVersionKind{Group: "example.org", Version: "v1", Kind: "Gadget"}
	for name, c := range map[string]struct {
		declared map[schema.GroupVersionKind]object.Type
		want     int
	}{
		"the CRD of another component": {nil, 1},
		"our CRD has namespaces":       {map[schema.GroupVersionKind]object.Type{gvk: {Namespaced: true}}, 1},
		"our CRD is cluster-wide":      {map[schema.GroupVersionKind]object.Type{gvk: {}}, 0},
	} {
		manifest := object.Manifest{Object: testinput.Object("Gadget.example.org/app/a", "apiVersion: example.org/v1")}
		want, _ := newWant(offline().Inputs.Access, chartWith(""), manifest, managedTypes{declared: c.declared})
		if len(want.Aliases) != c.want {
			t.Errorf("%s: got %q", name, want.Aliases)
		}
	}
}
