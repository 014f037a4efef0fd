package notice

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/display"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

var (
	topicPatched = &topic{
		title: "Component {component} will patch {n} {object|objects} that it does not own",
	}
	topicRestored = &topic{
		title: "Component {component} will restore {n} patched {object|objects}",
	}
)

// Patched compares a live object with what the dry run of its patch has made of it. The plan itself
// compares only with the previous patch.
func Patched(
	ctx context.Context, s *session.Access, change *decide.Change, predicted *unstructured.Unstructured,
) []Notice {
	// Compare with what the patch really sends, which lacks the provider's annotations and the ignored fields.
	want := *change.Want
	want.Object = &unstructured.Unstructured{Object: send.PatchContent(s, change)}
	want.Ignored = nil
	sent := *change
	sent.Want = &want

	differences := differencesOf(topicPatched, s, change, predicted)
	return slices.Concat(differences, ValuesReplaced(ctx, s, &sent, predicted))
}

// Restored lists the values that an object gets back when its patch leaves the component.
func Restored(s *session.Access, change *decide.Change, predicted *unstructured.Unstructured) []Notice {
	return differencesOf(topicRestored, s, change, predicted)
}

// differencesOf lists what a patch, or its removal, changes in the live object, and says if that restarts pods.
func differencesOf(
	about *topic, s *session.Access, change *decide.Change, predicted *unstructured.Unstructured,
) []Notice {
	lines := display.ViewOf(s.OwnerLabels(), change).Differences(change.Live, predicted)
	notices := noticeOf(about, blockOf(change.ID.String(), lines)...)
	return append(notices, RestartCorrection(change, overview.RestartNone, predicted)...)
}
