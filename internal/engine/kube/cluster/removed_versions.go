package cluster

import (
	"context"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fieldmanager"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// removedVersionWords are in the API server's error about a version that a CRD no longer has.
const removedVersionWords = "request to convert CR to an invalid group/version"

// IsRemovedVersion reports whether a write has failed because managedFields names a version that the CRD
// no longer has.
func IsRemovedVersion(err error) bool {
	return err != nil && strings.Contains(err.Error(), removedVersionWords)
}

// RenewManagedFieldsVersions moves the entries of managedFields whose version is no longer served to the version of a
// type. It returns the object afterwards, and sends no request if all entries have that version.
//
// Each entry of managedFields names the API version of its write, and the API server converts the object
// to all of them. If the CRD no longer has one, a server-side apply fails, and other writes can drop all entries.
func RenewManagedFieldsVersions(
	ctx context.Context, c *Cluster, t object.Type, live *unstructured.Unstructured,
) (*unstructured.Unstructured, error) {
	if object.IsBuiltin(t.GVK.Group) {
		// The problem only arises with CRDs.
		return live, nil
	}

	current := t.GVK.GroupVersion().String()
	entries := c.ownersOf(live)
	// removed has the answer for each version, so that each costs at most one request.
	removed := map[string]bool{current: false}
	renews := false
	for i, entry := range entries {
		if _, asked := removed[entry.APIVersion]; !asked {
			removed[entry.APIVersion] = !isServedAs(ctx, c, t, live, entry.APIVersion)
		}
		if removed[entry.APIVersion] {
			entries[i].APIVersion = current
			renews = true
		}
	}
	if !renews {
		return live, nil
	}

	// A manager that has written in two versions may now have two equal entries, of which the API server would keep one.
	merged, err := fieldmanager.Owners{}.Give(entries...)
	if err != nil {
		return nil, err
	}
	return c.SetManagers(ctx, t, live, merged)
}

// isServedAs reports whether the API server still serves an object in another version. It reads the object, because
// discovery lags behind a changed CRD. If the read fails for another reason, the version counts as served.
func isServedAs(
	ctx context.Context, c *Cluster, t object.Type, live *unstructured.Unstructured, apiVersion string,
) bool {
	t.GVK = schema.FromAPIVersionAndKind(apiVersion, t.GVK.Kind)
	t.Resource.Version = t.GVK.Version
	_, err := c.resource(t, live.GetNamespace()).Get(ctx, live.GetName(), metav1.GetOptions{})
	return ReasonOf(err) != NotServed
}
