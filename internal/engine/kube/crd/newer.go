package crd

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	kubeversion "k8s.io/apimachinery/pkg/version"
)

// BundleVersions returns the releases that two CRDs declare in an annotation such as
// gateway.networking.k8s.io/bundle-version. ok is false unless both declare a semantic version under the same key, and
// these differ.
func BundleVersions(live, manifest *unstructured.Unstructured) (liveRelease, manifestRelease *semver.Version, ok bool) {
	annotations := manifest.GetAnnotations()
	for _, key := range slices.Sorted(maps.Keys(annotations)) {
		if !strings.HasSuffix(key, "/bundle-version") {
			continue
		}

		liveRelease, errLive := semver.NewVersion(live.GetAnnotations()[key])
		manifestRelease, errManifest := semver.NewVersion(annotations[key])
		if errLive == nil && errManifest == nil && !liveRelease.Equal(manifestRelease) {
			return liveRelease, manifestRelease, true
		}
	}
	return nil, nil, false
}

// IsNewer reports whether the live CRD is newer than a manifest, which would so downgrade it.
func IsNewer(live, manifest *unstructured.Unstructured) bool {
	// Declared releases decide, because a newer release can also drop a field.
	if liveRelease, manifestRelease, ok := BundleVersions(live, manifest); ok {
		return liveRelease.GreaterThan(manifestRelease)
	}

	// Otherwise, the live CRD must have all fields and versions of the manifest, and more. An old version that only
	// the live CRD serves, such as v1alpha1 beside v1, is not more: newer releases drop such versions.
	return len(Missing(live, manifest)) == 0 && len(missingIn(manifest, live, currentVersions(live, manifest))) > 0
}

// currentVersions returns the served versions of a live CRD, except the earlier ones that a manifest has dropped.
func currentVersions(live, manifest *unstructured.Unstructured) []string {
	inManifest := servedVersions(manifest)
	return slices.DeleteFunc(servedVersions(live), func(name string) bool {
		isLater := func(other string) bool { return precedes(name, other) }
		return !slices.Contains(inManifest, name) && slices.ContainsFunc(inManifest, isLater)
	})
}

var majorVersion = regexp.MustCompile(`^v\d+`)

// precedes reports whether the API version a is older than b. It is false for names without a major version, such as
// "next".
func precedes(a, b string) bool {
	majorA := majorVersion.FindString(a)
	majorB := majorVersion.FindString(b)
	if majorA != majorB {
		// Compare only the major versions. Kubernetes ranks v2alpha1 below v1, but it is newer.
		a = majorA
		b = majorB
	}
	return majorA != "" && majorB != "" && kubeversion.CompareKubeAwareVersionStrings(a, b) < 0
}
