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

// Bundles returns the releases that two CRDs declare in an annotation such as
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

// IsNewer reports whether a manifest would downgrade the live CRD. Their [Bundles] decide, because a newer
// release can also drop a field. Without them, the live one must have all fields and versions of the manifest, and more.
// A version that precedes one of the manifest is not more, because newer releases drop such versions.
func IsNewer(live, manifest *unstructured.Unstructured) bool {
	if has, brings, ok := Bundles(live, manifest); ok {
		return has.GreaterThan(brings)
	}
	return len(Missing(live, manifest)) == 0 && len(missingIn(manifest, live, currentVersions(live, manifest))) > 0
}

// currentVersions returns the served versions of a live CRD, except the earlier ones that a manifest has dropped.
func currentVersions(live, manifest *unstructured.Unstructured) []string {
	brought := servedVersions(manifest)
	return slices.DeleteFunc(servedVersions(live), func(name string) bool {
		isLater := func(other string) bool { return precedes(name, other) }
		return !slices.Contains(brought, name) && slices.ContainsFunc(brought, isLater)
	})
}

var majorVersion = regexp.MustCompile(`^v\d+`)

// precedes reports whether an API version is older than another. Kubernetes ranks v2alpha1 below v1, but it is newer.
func precedes(a, b string) bool {
	majorA := majorVersion.FindString(a)
	majorB := majorVersion.FindString(b)
	if majorA != majorB {
		a = majorA
		b = majorB
	}
	return majorA != "" && majorB != "" && kubeversion.CompareKubeAwareVersionStrings(a, b) < 0
}
