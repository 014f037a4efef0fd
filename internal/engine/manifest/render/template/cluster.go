package template

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/version"
)

var majorMinor = regexp.MustCompile(`^v?(\d+)\.(\d+)`)

// kubernetesVersion converts a version such as "1.31.2" to the form in which an API server reports it. It sets only
// GitVersion, Major and Minor. A text that is no version is passed on as it is.
func kubernetesVersion(text string) *version.Info {
	info := &version.Info{GitVersion: text}
	if match := majorMinor.FindStringSubmatch(text); match != nil {
		info.GitVersion = "v" + strings.TrimPrefix(text, "v")
		info.Major = match[1]
		info.Minor = match[2]
	}
	return info
}

var apiVersion = regexp.MustCompile(`^v\d+((alpha|beta)\d+)?$`)

// apiResources converts Helm's list of API versions to the form of the discovery API, sorted by group and version.
// Entries may have a kind, as in "apps/v1" and "apps/v1/Deployment". The resources have only their kinds.
func apiResources(versions []string) []*metav1.APIResourceList {
	lists := map[string]*metav1.APIResourceList{}
	var sorted []*metav1.APIResourceList
	for _, text := range slices.Sorted(slices.Values(versions)) {
		groupVersion := text
		kind := ""
		parts := strings.Split(text, "/")
		isKindOfGroup := len(parts) == 3
		// Two parts are either a kind of the core group ("v1/Pod"), or a group and its version ("apps/v1").
		isCoreKind := len(parts) == 2 && apiVersion.MatchString(parts[0]) && !apiVersion.MatchString(parts[1])
		if isKindOfGroup || isCoreKind {
			kind = parts[len(parts)-1]
			groupVersion = strings.TrimSuffix(text, "/"+kind)
		}

		list := lists[groupVersion]
		if list == nil {
			list = &metav1.APIResourceList{GroupVersion: groupVersion}
			lists[groupVersion] = list
			sorted = append(sorted, list)
		}
		if kind != "" {
			list.APIResources = append(list.APIResources, metav1.APIResource{Kind: kind})
		}
	}

	slices.SortFunc(sorted, func(a, b *metav1.APIResourceList) int {
		return cmp.Compare(a.GroupVersion, b.GroupVersion)
	})
	return sorted
}
