package send

import (
	"errors"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

func TestAdviceAfterARejection(t *testing.T) {
	const (
		immutable  = "spec.selector: field is immutable"
		duplicates = ".spec.ports: duplicate entries for key [port=80]"
		noString   = ".spec.a: expected string, got "
		inGo       = noString + "&value.valueUnstructured{Value:"
	)
	for name, c := range map[string]struct {
		kind, live, manifest, refusal string
		policy                        component.UpdatePolicy
		adopts                        bool
		// says is empty if there is no advice.
		says, omits string
	}{
		"an immutable field":      {kind: aDeployment, refusal: immutable, says: "update-policy: recreate-if-immutable.", omits: "post_build"},
		"with the default policy": {kind: aDeployment, refusal: immutable, policy: component.UpdateSSAOverride, says: "recreate-if-immutable", omits: "update_policy"},
		"one in a merge":          {kind: aDeployment, refusal: immutable, policy: component.UpdateSSAMerge, says: "recreate-if-immutable", omits: "update_policy"},
		"one in a patch":          {kind: aDeployment, refusal: immutable, policy: component.UpdatePatch, says: "Remove the field from the patch"},
		"one in an adoption":      {kind: aDeployment, refusal: immutable, adopts: true, says: "an adoption never recreates"},
		"one in a bound PVC":      {kind: aPVC, live: "volumeName: a", refusal: immutable, says: "would delete its data", omits: "update-policy"},
		"one in an unbound PVC":   {kind: aPVC, refusal: immutable, says: "recreate-if-immutable"},
		"duplicates":              {kind: aDeployment, refusal: duplicates, says: "update-policy: replace."},
		"duplicates in a Job":     {kind: aJob, refusal: duplicates, says: "update-policy: recreate."},
		"duplicates in a patch":   {kind: aDeployment, refusal: duplicates, policy: component.UpdatePatch, says: "unique keys", omits: "update-policy"},
		"an unknown field":        {kind: aDeployment, refusal: ".spec.a: field not declared in schema", says: "Correct the name", omits: "update-policy"},
		"a merge with others":     {kind: aDeployment, refusal: "spec.a: Forbidden", policy: component.UpdateSSAMerge, says: "ssa-override"},
		"the value of a variable": {kind: aDeployment, refusal: "spec.replicas: Invalid value", says: "Check the variable COUNT."},
		"anything else":           {kind: aDeployment, refusal: "spec.a: Forbidden"},
		"a partial manifest":      {kind: aDeployment, refusal: immutable, adopts: true, says: "update-policy: patch."},
		"a number for a string":   {kind: aDeployment, refusal: inGo + "4711}", says: `type = "string"`, omits: "4711"},
		"a map for a string":      {kind: aDeployment, refusal: inGo + `map[string]interface {}{"b":4711}}`, says: "each dot", omits: "4711"},
		"a list for a string":     {kind: aDeployment, refusal: inGo + "[]interface {}{4711}}", says: "each brace", omits: "4711"},
		"a map in the short form": {kind: aDeployment, refusal: noString + "&{map[b:4711]}", says: "each dot", omits: "type ="},
		"a PVC that shrinks": {
			kind: aPVC, live: "volumeName: a, resources: {requests: {storage: 2Gi}}", manifest: "resources: {requests: {storage: 1Gi}}",
			refusal: "field can not be less than status.capacity", says: "The PVC has 2Gi, and cannot shrink",
		},
	} {
		t.Run(name, func(t *testing.T) {
			change := updateOf(t, c.kind, c.live, c.manifest)
			change.Policies.Update = c.policy
			change.Substituted = []object.Substituted{{Pointer: "/spec/replicas", Names: []string{"COUNT"}}}
			if c.adopts {
				change = decide.Assuming(decide.Adopt, *change)
			}
			err := Rejection(session.New(session.Options{}), change, invalid(c.refusal))
			got, ok := errors.AsType[*fault.ObjectError](err)
			if !ok {
				t.Fatalf("the error is %v", err)
			}
			if !strings.Contains(got.Advice, c.says) || c.says == "" && got.Advice != "" {
				t.Errorf("the advice is %q, want %q", got.Advice, c.says)
			}
			if c.omits != "" && strings.Contains(got.Advice, c.omits) {
				t.Errorf("the advice mentions %s: %s", c.omits, got.Advice)
			}
		})
	}
}

func TestTheAdvisedPatchSelectsTheRenderedObject(t *testing.T) {
	for name, c := range map[string]struct {
		rendered        object.ID
		namespace, want string
	}{
		"the template sets no namespace": {object.ID{Group: "batch", Kind: "Job", Name: "a"}, "shop", `kind = "Job", name = "a"`},
		"it sets one":                    {object.ID{Kind: "Pod", Namespace: "shop", Name: "a"}, "shop", `kind = "Pod", name = "a", namespace = "shop"`},
		"the kind has none":              {object.ID{Kind: "Node", Namespace: "shop", Name: "a"}, "", `kind = "Node", name = "a"`},
		"dots match only themselves":     {object.ID{Group: "x.example", Kind: "W", Name: "a.b"}, "", `kind = "W", name = "a\\.b", group = "x\\.example"`},
	} {
		change := &decide.Change{Want: &component.Want{ID: object.ID{Namespace: c.namespace}, Rendered: c.rendered}}
		if got := strings.Join(targetOf(change), ", "); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}
