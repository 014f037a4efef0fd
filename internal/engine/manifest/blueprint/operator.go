package blueprint

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

// OperatorGroup is the API group of component-operator, which manages components from inside the
// cluster.
const OperatorGroup = "core.cs.sap.com"

// OperatorVersion is the API version of component-operator.
var OperatorVersion = schema.GroupVersion{Group: OperatorGroup, Version: "v1alpha1"}

// OperatorMissing is the title of errors about a cluster without component-operator.
const OperatorMissing = "component-operator is not installed"

// OperatorRevision returns what component-operator calls the current version of a blueprint, such as "generation:3",
// and the digest of that version. Both are empty if the blueprint is not stored in an object of component-operator,
// or cannot be read.
func (l *Library) OperatorRevision(ctx context.Context, id component.Identity) (revision, digest string) {
	live, _, err := (&objectStore{access: l.Access, id: id}).read(ctx)
	if err != nil || live == nil {
		return "", ""
	}
	if digest, err = source.BlueprintDigest(ctx, filesOf(live)); err != nil {
		return "", ""
	}
	return fmt.Sprintf("generation:%d", live.GetGeneration()), digest
}
