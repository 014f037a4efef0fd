package component

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
)

// annotated is an object with annotations of the default prefix.
func annotated(gvk schema.GroupVersionKind, annotations map[string]string) *unstructured.Unstructured {
	obj := &unstructured.Unstructured{Object: map[string]any{}}
	obj.SetGroupVersionKind(gvk)
	obj.SetName("x")
	all := map[string]string{}
	for name, value := range annotations {
		all[object.AnnotationPrefix+"/"+name] = value
	}
	obj.SetAnnotations(all)
	return obj
}

var configMapKind = schema.GroupVersionKind{Version: "v1", Kind: "ConfigMap"}

func TestPolicyAnnotationsInEverySpelling(t *testing.T) {
	for annotation, values := range map[string]map[string]string{
		"adoption-policy": {
			"if-unowned": "IfUnowned", "ifUnowned": "IfUnowned", "IfUnowned": "IfUnowned",
			"ifunowned": "IfUnowned", "IF-UNOWNED": "IfUnowned", "never": "Never", "Never": "Never", "always": "Always", "Always": "Always",
		},
		"reconcile-policy": {
			"on-object-change": "OnObjectChange", "onObjectChange": "OnObjectChange", "OnObjectChange": "OnObjectChange",
			"on-object-or-component-change": "OnObjectOrComponentChange", "onObjectOrComponentChange": "OnObjectOrComponentChange",
			"OnObjectOrComponentChange": "OnObjectOrComponentChange", "once": "Once", "Once": "Once",
		},
		"update-policy": {
			"ssa-override": "SsaOverride", "ssaOverride": "SsaOverride", "SsaOverride": "SsaOverride",
			"ssa-merge": "SsaMerge", "ssaMerge": "SsaMerge", "SsaMerge": "SsaMerge",
			"SSA-merge": "SsaMerge", "replace": "Replace", "Replace": "Replace", "recreate": "Recreate", "Recreate": "Recreate",
		},
		"delete-policy": {
			"delete": "Delete", "Delete": "Delete", "orphan": "Orphan", "Orphan": "Orphan", "ORPHAN": "Orphan",
			"orphan-on-apply": "OrphanOnApply", "orphanOnApply": "OrphanOnApply", "OrphanOnApply": "OrphanOnApply",
			"orphan-on-delete": "OrphanOnDelete", "orphanOnDelete": "OrphanOnDelete", "OrphanOnDelete": "OrphanOnDelete",
		},
	} {
		for spelt, want := range values {
			t.Run(annotation+": "+spelt, func(t *testing.T) {
				// Defaults that no case has as its value.
				p, problems := PoliciesOf(annotated(configMapKind, map[string]string{annotation: spelt}), object.AnnotationPrefix, Defaults{})
				got := map[string]string{
					"adoption-policy": string(p.Adoption), "reconcile-policy": string(p.Reconcile),
					"update-policy": string(p.Update), "delete-policy": string(p.Delete),
				}[annotation]
				if len(problems) > 0 || got != want {
					t.Errorf("got %q (%v), want %q", got, problems, want)
				}
			})
		}
	}
}

func TestOtherAnnotations(t *testing.T) {
	obj := annotated(configMapKind, map[string]string{
		"apply-order": "-32768", "delete-order": "32767", "purge-order": "0", "reapply-interval": "1h30m",
		"status-hint": "has-observed-generation, hasReadyCondition,conditions=A;B", "delete-policy": "delete",
	})
	got, problems := PoliciesOf(obj, object.AnnotationPrefix, componentDefaults())
	if len(problems) > 0 {
		t.Fatal(problems)
	}
	purge := 0
	want := Policies{
		Adoption: AdoptIfUnowned, Reconcile: ReconcileOnObjectChange, Update: UpdateSSAOverride, Delete: DeleteDelete, DeleteExplicit: true,
		ApplyOrder: -32768, DeleteOrder: 32767, PurgeOrder: &purge, ReapplyInterval: 90 * time.Minute,
		StatusHints: status.Hints{HasObservedGeneration: true, HasReadyCondition: true, Conditions: []string{"A", "B"}},
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestPoliciesDefaultToThoseOfTheComponent(t *testing.T) {
	defaults := Defaults{Adoption: AdoptAlways, Update: UpdateReplace, Delete: DeleteOrphan, ReapplyInterval: 5 * time.Minute}
	got, problems := PoliciesOf(annotated(configMapKind, nil), object.AnnotationPrefix, defaults)
	if len(problems) > 0 {
		t.Fatal(problems)
	}
	want := Policies{
		Adoption: AdoptAlways, Reconcile: ReconcileOnObjectChange, Update: UpdateReplace, Delete: DeleteOrphan, ReapplyInterval: 5 * time.Minute,
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestAnnotationsOfAnotherPrefixAreNotOurs(t *testing.T) {
	obj := annotated(configMapKind, map[string]string{"adoption-policy": "nonsense"})
	got, problems := PoliciesOf(obj, "example.org", componentDefaults())
	if len(problems) > 0 || got.Adoption != AdoptIfUnowned {
		t.Errorf("got %v (%v)", got.Adoption, problems)
	}
	obj.SetAnnotations(map[string]string{"example.org/adoption-policy": "never"})
	if got, _ := PoliciesOf(obj, "example.org", componentDefaults()); got.Adoption != AdoptNever {
		t.Errorf("got %v, want %v", got.Adoption, AdoptNever)
	}
}

func TestPoliciesOfComponentOperatorAreUnderstood(t *testing.T) {
	obj := annotated(configMapKind, nil)
	annotate := func(ours, theirs string) {
		obj.SetAnnotations(map[string]string{object.AnnotationPrefix + "/delete-policy": ours, object.OperatorPrefix + "/delete-policy": theirs})
	}
	obj.SetAnnotations(map[string]string{object.OperatorPrefix + "/delete-policy": "orphan"})
	if got, problems := PoliciesOf(obj, object.AnnotationPrefix, componentDefaults()); got.Delete != DeleteOrphan || !got.DeleteExplicit ||
		len(problems) > 0 {
		t.Errorf("got %v (%v)", got.Delete, problems)
	}
	annotate("orphan-on-apply", "OrphanOnApply")
	if got, problems := PoliciesOf(obj, object.AnnotationPrefix, componentDefaults()); got.Delete != DeleteOrphanOnApply || len(problems) > 0 {
		t.Errorf("two spellings of one value: got %v (%v)", got.Delete, problems)
	}
	annotate("delete", "orphan")
	_, problems := PoliciesOf(obj, object.AnnotationPrefix, componentDefaults())
	want := []error{errors.New(`terraform-provider-component/delete-policy is "delete", ` +
		`but component-operator.cs.sap.com/delete-policy is "orphan": remove one of them, or give both the same value`)}
	if diff := cmp.Diff(fmt.Sprint(want), fmt.Sprint(problems)); diff != "" {
		t.Error(diff)
	}
}

func TestEveryBadAnnotationIsReported(t *testing.T) {
	obj := annotated(configMapKind, map[string]string{
		"adoption-policy": "sometimes", "reconcile-policy": "", "update-policy": "ssa_override", "delete-policy": "keep",
		"apply-order": "32768", "delete-order": "1.5", "purge-order": "last", "reapply-interval": "-1m",
		"status-hint": "has-ready-condition,has-unready-condition",
	})
	_, problems := PoliciesOf(obj, object.AnnotationPrefix, componentDefaults())
	var got []string
	for _, problem := range problems {
		got = append(got, strings.TrimPrefix(problem.Error(), object.AnnotationPrefix+"/"))
	}
	want := []string{
		`adoption-policy: "sometimes" is not one of if-unowned, never, always`,
		`reconcile-policy: "" is not one of on-object-change, on-object-or-component-change, once, if-absent, never, absent`,
		`update-policy: "ssa_override" is not one of ssa-override, ssa-merge, replace, recreate, recreate-if-immutable, patch`,
		`delete-policy: "keep" is not one of delete, orphan, orphan-on-apply, orphan-on-delete`,
		`reapply-interval: "-1m" is not a positive duration such as 10m or 1h30m`,
		`apply-order: "32768" is not a whole number from -32768 to 32767`,
		`delete-order: "1.5" is not a whole number from -32768 to 32767`,
		`purge-order: "last" is not a whole number from -32768 to 32767`,
		`status-hint: "has-unready-condition" is not one of has-observed-generation, has-ready-condition, always-ready, conditions=A;B`,
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func componentDefaults() Defaults {
	return Defaults{Adoption: AdoptIfUnowned, Update: UpdateSSAOverride, Delete: DeleteDelete, ReapplyInterval: time.Hour}
}

// Whatever the component says, the content of these kinds is lost only if their own annotation asks for it.
func TestRecreateReachesWhatHoldsOthersOnlyByAnnotation(t *testing.T) {
	for kind, want := range map[string]UpdatePolicy{
		"Namespace": UpdateSSAOverride, "PersistentVolume": UpdateSSAOverride, "PersistentVolumeClaim": UpdateSSAOverride,
		"CustomResourceDefinition.apiextensions.k8s.io": UpdateSSAOverride, "Job.batch": UpdateRecreate, "ConfigMap": UpdateRecreate,
	} {
		of := func(byDefault UpdatePolicy, annotations map[string]string) UpdatePolicy {
			p, problems := PoliciesOf(annotated(schema.ParseGroupKind(kind).WithVersion("v1"), annotations), object.AnnotationPrefix, Defaults{
				Update: byDefault,
			})
			if len(problems) > 0 {
				t.Error(problems)
			}
			return p.Update
		}
		got := []UpdatePolicy{of(UpdateRecreate, nil), of(UpdateReplace, nil), of(UpdateSSAOverride, map[string]string{"update-policy": "recreate"})}
		if diff := cmp.Diff([]UpdatePolicy{want, UpdateReplace, UpdateRecreate}, got); diff != "" {
			t.Errorf("%s: %s", kind, diff)
		}
	}
}

func TestDependsOnAnnotation(t *testing.T) {
	for text, want := range map[string][]object.ID{
		"apps/namespaces/shop/Deployment/db":      {{Group: "apps", Kind: "Deployment", Namespace: "shop", Name: "db"}},
		"/Namespace/a, /Namespace/b,/Namespace/a": {{Kind: "Namespace", Name: "a"}, {Kind: "Namespace", Name: "b"}},
		"Deployment/db": nil,
	} {
		obj := annotated(configMapKind, nil)
		obj.SetAnnotations(map[string]string{DependsOnAnnotation: text})
		got, problems := PoliciesOf(obj, object.AnnotationPrefix, Defaults{})
		if !slices.Equal(want, got.DependsOn) || (len(problems) > 0) != (want == nil) {
			t.Errorf("%s: got %v (%v), want %v", text, got.DependsOn, problems, want)
		}
	}
}

func TestUnknownAnnotations(t *testing.T) {
	const theirs = object.OperatorPrefix + "/order"
	got := UnknownAnnotations(map[string]string{"our.example/apply-order": "", "our.example/order": "", "other.example/order": "", theirs: ""},
		"our.example")
	if diff := cmp.Diff([]string{theirs, "our.example/order"}, got); diff != "" {
		t.Error(diff)
	}
}
