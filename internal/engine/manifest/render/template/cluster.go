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

// kubernetesVersion returns the version information of an API server, as far as it is known: the
// version, with its major and minor part.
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

// apiResources returns sorted lists of resources for API versions with and without kinds
// ("apps/v1", "apps/v1/Deployment"). It only sets their kinds.
func apiResources(versions []string) []*metav1.APIResourceList {
	lists := map[string]*metav1.APIResourceList{}
	var sorted []*metav1.APIResourceList
	for _, text := range slices.Sorted(slices.Values(versions)) {
		served := text
		kind := ""
		parts := strings.Split(text, "/")
		isKindOfGroup := len(parts) == 3
		isCoreKind := len(parts) == 2 && apiVersion.MatchString(parts[0]) && !apiVersion.MatchString(parts[1])
		if isKindOfGroup || isCoreKind {
			kind = parts[len(parts)-1]
			served = strings.TrimSuffix(text, "/"+kind)
		}
		list := lists[served]
		if list == nil {
			list = &metav1.APIResourceList{GroupVersion: served}
			lists[served] = list
			sorted = append(sorted, list)
		}
		if kind != "" {
			list.APIResources = append(list.APIResources, metav1.APIResource{Kind: kind})
		}
	}
	slices.SortFunc(sorted, func(a, b *metav1.APIResourceList) int { return cmp.Compare(a.GroupVersion, b.GroupVersion) })
	return sorted
}
