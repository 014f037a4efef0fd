package crd

import (
	"maps"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Bundles returns the releases that two definitions declare in an annotation such as
// gateway.networking.k8s.io/bundle-version. ok is false unless both declare one, and these differ.
func Bundles(live, manifest *unstructured.Unstructured) (has, brings *semver.Version, ok bool) {
	annotations := manifest.GetAnnotations()
	for _, key := range slices.Sorted(maps.Keys(annotations)) {
		if !strings.HasSuffix(key, "/bundle-version") {
			continue
		}
		has, errLive := semver.NewVersion(live.GetAnnotations()[key])
		brings, errManifest := semver.NewVersion(annotations[key])
		if errLive == nil && errManifest == nil && !has.Equal(brings) {
			return has, brings, true
		}
	}
	return nil, nil, false
}

// IsNewer reports whether a manifest would downgrade the live definition. Their [Bundles] decide, because a newer
// release can also drop a field. Without them, the live one must have all fields and versions of the manifest, and more.
func IsNewer(live, manifest *unstructured.Unstructured) bool {
	if has, brings, ok := Bundles(live, manifest); ok {
		return has.GreaterThan(brings)
	}
	return len(Missing(live, manifest)) == 0 && len(Missing(manifest, live)) > 0
}
