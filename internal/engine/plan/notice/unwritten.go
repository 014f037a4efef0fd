package notice

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/display"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

var (
	topicUnwritten = &topic{
		title: "{n} {object|objects} of component {component} will not be updated to match {its manifest|their manifests}",
		closing: " Because of the reconcile policy, the objects keep the values on the left. " +
			"The values on the right, from the manifests, are not applied.",
	}
	topicAwaited = &topic{
		title:   "Component {component} will wait for {n} {object|objects} that it does not manage",
		closing: " The apply waits for each object in its wave, for up to ready_timeout.",
	}
	topicAwaitedUnready = &topic{
		title:   "Component {component} needs {n} {object that is|objects that are} not ready",
		closing: " The reconcile policy is never, so the provider does not repair such objects. The next change of the component waits for them.",
	}
)

// Unwritten lists the fields in which a live object differs from its manifest, although its reconcile policy forbids an
// update. It is for an object that the state does not show. For the others, see [UnwrittenInState].
func Unwritten(ctx context.Context, s *session.Access, change *decide.Change) []Notice {
	// The live object lacks the policy annotations of the manifest, which is no difference.
	live := change.Live.DeepCopy()
	observe.CopyPolicyAnnotations(s, live.Object, change.Object.Object)
	differing, asked := differingFields(ctx, s, change, live)
	lines := display.ViewOf(s.OwnerLabels(), change).FieldDifferences(differing, live, asked)
	return noticeOf(topicUnwritten, blockOf(change.ID.String(), lines)...)
}

// unwrittenFieldsIn returns the lines of [Unwritten] for an object that state shows. It leaves out
// values that do not exist yet.
func unwrittenFieldsIn(planned preview.Planned, want *component.Want, privacy diff.Privacy) []string {
	// If an object differs in each rendering, and it is not known where, any difference may be random.
	whollyNondeterministic := want.Nondeterministic != "" && len(want.NondeterministicFields) == 0
	// Objects has the object as it stays in the cluster, and CreateOnceManifests its current manifest.
	if planned.CreateOnceManifests[want.Key] == planned.Objects[want.Key] || whollyNondeterministic {
		return nil
	}

	has, err := object.DecodeCanonical(planned.Objects[want.Key])
	if err != nil {
		return nil
	}

	asked, err := object.DecodeCanonical(planned.CreateOnceManifests[want.Key])
	if err != nil {
		return nil
	}

	return blockOf(want.ID.String(), display.Differences(
		jsonvalue.Without(has, want.NondeterministicFields),
		jsonvalue.Without(asked, want.NondeterministicFields),
		privacy,
	))
}

// blockOf puts the name of an object in front of lines about its fields. It returns nil if
// there are none.
func blockOf(id string, lines []string) []string {
	if len(lines) == 0 {
		return nil
	}
	return append([]string{" " + id}, lines...)
}

// UnwrittenInState names the objects that state shows, and that stay as they are although their
// manifests differ.
func UnwrittenInState(p preview.Preview) []Notice {
	wants := map[string]*component.Want{}
	for _, want := range p.Desired.Rendered.Wants {
		wants[want.Key] = want
	}
	var notices []Notice
	for _, key := range slices.Sorted(maps.Keys(p.Planned.CreateOnceManifests)) {
		lines := unwrittenFieldsIn(p.Planned, wants[key], p.Privacy().Of(key))
		notices = append(notices, noticeOf(topicUnwritten, lines...)...)
	}
	return notices
}

// Awaited says why the apply will wait for an object of somebody else.
func Awaited(id object.ID, why string) []Notice {
	return noticeOf(topicAwaited, fmt.Sprintf(" %s: %s", id, why))
}

// AwaitedUnready says why an object of somebody else is not ready, although the component has nothing to apply.
func AwaitedUnready(id object.ID, why string) []Notice {
	return noticeOf(topicAwaitedUnready, fmt.Sprintf(" %s: %s", id, why))
}
