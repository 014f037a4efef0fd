package template

import (
	"fmt"
	"text/template"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
)

// lookupFunctions returns functions that read clusters: that of the component, the provider's main
// cluster, and those of kubeconfigs from templates.
func lookupFunctions(in Input) template.FuncMap {
	own := clusterReader{in.Lookup, lookup.Own, ""}
	main := clusterReader{in.Lookup, lookup.Main, ""}
	with := func(kubeconfig string) clusterReader { return clusterReader{in.Lookup, lookup.Other, kubeconfig} }

	functions := template.FuncMap{
		"lookup":              own.object,
		"mustLookup":          own.mustObject,
		"lookupList":          own.list,
		"mustLookupList":      own.mustList,
		"localLookup":         main.object,
		"mustLocalLookup":     main.mustObject,
		"localLookupList":     main.list,
		"mustLocalLookupList": main.mustList,
	}

	functions["lookupWithKubeConfig"] = func(apiVersion, kind, namespace, name, kubeconfig string) (map[string]any, error) {
		return with(kubeconfig).object(apiVersion, kind, namespace, name)
	}
	functions["mustLookupWithKubeConfig"] = func(apiVersion, kind, namespace, name, kubeconfig string) (map[string]any, error) {
		return with(kubeconfig).mustObject(apiVersion, kind, namespace, name)
	}
	functions["lookupListWithKubeConfig"] = func(apiVersion, kind, namespace, selector, kubeconfig string) ([]map[string]any, error) {
		return with(kubeconfig).list(apiVersion, kind, namespace, selector)
	}
	functions["mustLookupListWithKubeConfig"] = func(apiVersion, kind, namespace, selector, kubeconfig string) ([]map[string]any, error) {
		return with(kubeconfig).mustList(apiVersion, kind, namespace, selector)
	}
	return functions
}

// clusterReader has the functions of templates for one cluster.
type clusterReader struct {
	lookup     lookup.Func
	cluster    lookup.Cluster
	kubeconfig string
}

// ask returns an object, or for an empty name a map with "items". It returns nil if the object or kind does not
// exist.
func (c clusterReader) ask(apiVersion, kind, namespace, name string) (map[string]any, error) {
	return c.lookup.Ask(lookup.Query{
		Cluster:    c.cluster,
		Kubeconfig: c.kubeconfig,
		APIVersion: apiVersion,
		Kind:       kind,
		Namespace:  namespace,
		Name:       name,
	})
}

// object returns an object, or an empty map if it does not exist, so that get and dig work.
func (c clusterReader) object(apiVersion, kind, namespace, name string) (map[string]any, error) {
	found, err := c.ask(apiVersion, kind, namespace, name)
	if found == nil {
		found = map[string]any{}
	}
	return found, err
}

// mustObject is like object, but fails if the object does not exist. By the type of the error, a plan knows that
// another resource may still create the object.
func (c clusterReader) mustObject(apiVersion, kind, namespace, name string) (map[string]any, error) {
	found, err := c.ask(apiVersion, kind, namespace, name)
	if err == nil && found == nil {
		err = &lookup.AbsentError{
			APIVersion: apiVersion,
			Kind:       kind,
			Text:       fmt.Sprintf("%s %q of %s does not exist in namespace %q", kind, name, apiVersion, namespace),
		}
	}
	return found, err
}

// list returns the objects that match a label selector. The list is empty if the cluster does not serve the kind.
func (c clusterReader) list(apiVersion, kind, namespace, selector string) ([]map[string]any, error) {
	labelSelector, err := labels.Parse(selector)
	if err != nil {
		return nil, fmt.Errorf("the label selector %q is not valid: %w", selector, err)
	}
	found, err := c.ask(apiVersion, kind, namespace, "")
	if err != nil {
		return nil, err
	}

	// A query has no selector, so filter the objects here.
	objects := []map[string]any{}
	items, _ := found["items"].([]any)
	for _, item := range items {
		content, _ := item.(map[string]any)
		if content != nil && labelSelector.Matches(labelsOf(content)) {
			objects = append(objects, content)
		}
	}
	return objects, nil
}

// mustList is like list, but fails if the cluster does not serve the kind, as before its CRD is installed. An empty
// list is no error.
func (c clusterReader) mustList(apiVersion, kind, namespace, selector string) ([]map[string]any, error) {
	found, err := c.ask(apiVersion, kind, namespace, "")
	if err == nil && found == nil {
		err = &lookup.AbsentError{
			APIVersion: apiVersion,
			Kind:       kind,
			Text:       fmt.Sprintf("the cluster does not serve the kind %s of %s", kind, apiVersion),
		}
	}
	if err != nil {
		return nil, err
	}
	return c.list(apiVersion, kind, namespace, selector)
}

func labelsOf(content map[string]any) labels.Set {
	metadata, _ := content["metadata"].(map[string]any)
	entries, _ := metadata["labels"].(map[string]any)
	set := labels.Set{}
	for key, value := range entries {
		set[key], _ = value.(string)
	}
	return set
}
