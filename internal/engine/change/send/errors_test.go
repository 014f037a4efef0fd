package send

import (
	"errors"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fieldmanager"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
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
			advice := adviceIn(t, Rejection(session.New(session.Options{}), change, invalid(c.refusal)))
			if !strings.Contains(advice, c.says) || c.says == "" && advice != "" {
				t.Errorf("the advice is %q, want %q", advice, c.says)
			}
			if c.omits != "" && strings.Contains(advice, c.omits) {
				t.Errorf("the advice mentions %s: %s", c.omits, advice)
			}
		})
	}
}

// adviceIn returns the advice of a rejection.
func adviceIn(t *testing.T, err error) string {
	t.Helper()
	rejected, ok := errors.AsType[*fault.ObjectError](err)
	if !ok {
		t.Fatalf("the error is %v", err)
	}
	return rejected.Advice
}

func TestWhenOtherManagersMayBeTheCause(t *testing.T) {
	const duplicate = `spec.ports[1].name: Duplicate value: "http"`
	s := session.New(session.Options{ReclaimedFieldManagers: []string{"kubectl"}})
	console := managing("rancher", "port")
	scaler := managing("scaler", "replicas")
	scaler.Subresource = "scale"
	labeller := fieldmanager.WithFields(metav1.ManagedFieldsEntry{Manager: "labeller"},
		fieldpath.NewSet(fields.PathOf("/metadata/labels/a"), fields.PathOf("/status/phase")))
	managedBy := func(entries ...metav1.ManagedFieldsEntry) func(*decide.Change) {
		return func(c *decide.Change) { c.Live.SetManagedFields(entries) }
	}
	policy := func(update component.UpdatePolicy) func(*decide.Change) {
		return func(c *decide.Change) { c.Policies.Update = update }
	}
	asItIs := func(*decide.Change) {}

	// Unless a row changes that, the console has a field. named is empty if there is no guess.
	for name, c := range map[string]struct {
		change  func(*decide.Change)
		refusal error
		named   string
	}{
		"a console":                 {asItIs, invalid(duplicate), "rancher"},
		"each manager once":         {managedBy(console, managing("operator", "a"), console), invalid(duplicate), "operator, rancher"},
		"recreate-if-immutable":     {policy(component.UpdateRecreateIfImmutable), invalid(duplicate), "rancher"},
		"only the provider":         {managedBy(managing(session.DefaultFieldManager, "a")), invalid(duplicate), ""},
		"kubectl is taken over":     {managedBy(managing("kubectl-edit", "a")), invalid(duplicate), ""},
		"a subresource":             {managedBy(scaler), invalid(duplicate), ""},
		"metadata and status":       {managedBy(labeller), invalid(duplicate), ""},
		"a PUT keeps nothing":       {policy(component.UpdateReplace), invalid(duplicate), ""},
		"nor does a recreation":     {func(c *decide.Change) { c.RecreateImmutable() }, invalid(duplicate), ""},
		"a new object":              {func(c *decide.Change) { c.CreateAbsent() }, invalid(duplicate), ""},
		"the object is not invalid": {asItIs, errors.New("denied"), ""},
		"an immutable field":        {asItIs, invalid("spec.selector: field is immutable"), ""},
		"an unknown field":          {asItIs, invalid(".spec.a: field not declared in schema"), ""},
		"duplicate keys":            {asItIs, invalid(".spec.ports: duplicate entries for key [port=80]"), ""},
		"an adoption that only sets labels": {func(c *decide.Change) {
			c.Policies.Reconcile = component.ReconcileOnce
			*c = *decide.Assuming(decide.Adopt, *c)
		}, invalid(duplicate), ""},
	} {
		t.Run(name, func(t *testing.T) {
			change := updateOf(t, aDeployment, "", "")
			managedBy(console)(change)
			c.change(change)

			advice := adviceIn(t, Rejection(s, change, c.refusal))
			_, rest, _ := strings.Cut(advice, "keeps the fields that were set by ")
			if named, _, _ := strings.Cut(rest, ", which may be the cause"); named != c.named {
				t.Errorf("the advice names %q, want %q: %s", named, c.named, advice)
			}
		})
	}
}

func TestAdviceAfterTheRejectionOfATakeover(t *testing.T) {
	s := session.New(session.Options{ReclaimedFieldManagers: []string{"kubectl"}})
	for name, c := range map[string]struct {
		kind, live string
		action     decide.Action
		says       string
	}{
		"an update":           {aDeployment, "", decide.Update, "was set by kubectl-edit. Copy the field into the manifest"},
		"an adoption":         {aDeployment, "", decide.Adopt, "an adoption never recreates"},
		"an object with data": {aPVC, "volumeName: a", decide.Update, "would delete its data"},
	} {
		t.Run(name, func(t *testing.T) {
			change := decide.Assuming(c.action, *updateOf(t, c.kind, c.live, ""))
			change.Origin.Folder = object.ChartTemplates
			change.Live.SetManagedFields([]metav1.ManagedFieldsEntry{managing("kubectl-edit", "a"), managing("operator", "b")})

			err := TakeoverRejection(s, change, invalid("spec.a: field is immutable"))
			if advice := adviceIn(t, err); !strings.Contains(advice, c.says) {
				t.Errorf("the advice is %q, want %q", advice, c.says)
			}
			if strings.Contains(err.Error(), "recreate-if-immutable") {
				t.Errorf("the error advises a policy that does not help: %v", err)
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
