package cluster

import (
	"context"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// UnreadableOwnersError says that a custom type which owns PVCs cannot be read now.
type UnreadableOwnersError struct {
	kind  schema.GroupKind
	cause error
}

func (e *UnreadableOwnersError) Error() string {
	return fmt.Sprintf("objects of the kind %s own PVCs, and cannot be read: %v", object.ShortKind(e.kind), e.cause)
}

func (e *UnreadableOwnersError) Unwrap() error { return e.cause }

// skipOwnersKey is the context key for the setting of [SkipUnreadableOwners].
type skipOwnersKey struct{}

// SkipUnreadableOwners returns a context that says whether the PVCs of unreadable owners are ignored. skip is the
// component's skip_safeguards.
func SkipUnreadableOwners(ctx context.Context, skip bool) context.Context {
	return context.WithValue(ctx, skipOwnersKey{}, skip)
}

// errorFor returns the error that stops the deletion of the custom resource id, which may own the unreadable owners
// and so their PVCs. It returns nil if these PVCs may be ignored.
func (e *UnreadableOwnersError) errorFor(ctx context.Context, id object.ID) error {
	skip, _ := ctx.Value(skipOwnersKey{}).(bool)

	// Suppose that the conversion webhook of KubeVirt is down. That must not stop the deletion of a cert-manager
	// resource, which is unlikely to own objects of KubeVirt. But a failure that may pass by itself, such as a timeout,
	// stops the deletion of any custom resource.
	broken := IsConversionFailure(e.cause) || IsUndiscovered(e.cause)
	ofOtherProject := domainOf(e.kind.Group) != domainOf(id.Group)
	if skip || (broken && ofOtherProject) {
		return nil
	}

	return fmt.Errorf("the provider cannot tell which PVCs a deletion of %s would take along: %w. "+
		"To delete without this check, set skip_safeguards = true. Before a destroy, apply that setting. "+
		"If the component stays, remove the setting afterwards", id, e)
}

// domainOf returns the part that the API groups of one project share, such as kubevirt.io for cdi.kubevirt.io.
func domainOf(group string) string {
	labels := strings.Split(group, ".")
	return strings.Join(labels[max(0, len(labels)-2):], ".")
}
