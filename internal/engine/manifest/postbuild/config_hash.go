package postbuild

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// ConfigHash describes how to find the configuration of a workload.
//
// Post-build adds the hashes of the configuration. So the comparisons that find secrets, generated
// values and unknown variables also find them in the hashes. Exported values are only known later.
// Until then, the hash contains their names.
type ConfigHash struct {
	// Namespace is the namespace of objects that do not specify one.
	Namespace string
	// Exports are the names of values that replace "${NAME}" in the objects later.
	Exports []string
}

// configMapHash is like [object.SecretHash], for ConfigMaps.
const configMapHash = "config-hash"

// addConfigHashes annotates the pod templates of workloads with a hash of the ConfigMaps, and one of the
// Secrets, that their pods read. So a workload restarts when its configuration changes.
func addConfigHashes(items []*item, config *ConfigHash, prefix string) {
	if config == nil {
		return // The component does not set config_hash.
	}

	var all []*unstructured.Unstructured
	for _, item := range items {
		if !item.deleted {
			all = append(all, item.Object)
		}
	}

	for _, item := range items {
		if item.failed || item.deleted || !object.HasRollouts(item.ID()) {
			continue
		}

		for kind, name := range map[string]string{"ConfigMap": configMapHash, "Secret": object.SecretHash} {
			if hash := config.hashOf(config.entriesReadBy(item.Object, kind, all)); hash != "" {
				item.Object = object.WithPodAnnotation(item.Object, prefix+"/"+name, hash)
			}
		}
	}
}

// SameSecrets reports whether the pods of a workload read the same Secrets from two sets of
// objects.
func SameSecrets(workload *unstructured.Unstructured, one, other []*unstructured.Unstructured) bool {
	how := &ConfigHash{}
	return maps.Equal(how.entriesReadBy(workload, "Secret", one), how.entriesReadBy(workload, "Secret", other))
}

// entriesReadBy returns the entries that the pods of a workload read from the objects of a kind, by "name/key".
// kind is ConfigMap or Secret. The result is nil if the pods read none of the given objects.
func (c *ConfigHash) entriesReadBy(
	workload *unstructured.Unstructured, kind string, objects []*unstructured.Unstructured,
) map[string]string {
	var used map[string]string
	pod, _, _ := unstructured.NestedMap(workload.Object, "spec", "template", "spec")
	for _, read := range object.ConfigReadBy(pod) {
		if read.Kind != kind {
			continue
		}
		config := c.find(objects, object.ID{Kind: kind, Namespace: c.namespaceOf(workload), Name: read.Name})
		if config == nil {
			continue // The reference is to an object outside the component.
		}

		if used == nil {
			used = map[string]string{}
		}
		for key, value := range dataOf(config) {
			if read.Includes(key) {
				used[read.Name+"/"+key] = value
			}
		}
	}
	return used
}

// find returns the ConfigMap or Secret with an ID, or nil.
//
// A custom resource can have the same kind and name, as for the secret store of a cloud. It only counts if the real
// one is missing. Ignoring it then would remove an existing hash, and so restart the pods.
func (c *ConfigHash) find(objects []*unstructured.Unstructured, id object.ID) *unstructured.Unstructured {
	var custom *unstructured.Unstructured
	for _, obj := range objects {
		if obj.GetKind() != id.Kind || obj.GetName() != id.Name || c.namespaceOf(obj) != id.Namespace {
			continue
		}
		if obj.GroupVersionKind().Group == "" {
			return obj
		}
		custom = cmp.Or(custom, obj)
	}
	return custom
}

func (c *ConfigHash) namespaceOf(obj *unstructured.Unstructured) string {
	return cmp.Or(obj.GetNamespace(), c.Namespace)
}

// dataOf returns the decoded entries of a ConfigMap or Secret.
func dataOf(config *unstructured.Unstructured) map[string]string {
	plain := "data"
	encoded := "binaryData"
	if config.GetKind() == "Secret" {
		plain = "stringData"
		encoded = "data"
	}

	// The plain field comes last, because stringData overrides data in Kubernetes, too.
	entries := map[string]string{}
	for _, field := range []string{encoded, plain} {
		values, _ := config.Object[field].(map[string]any)
		for key, value := range values {
			text := object.LeafText(value)
			if raw, err := base64.StdEncoding.DecodeString(text); err == nil && field == encoded {
				text = string(raw)
			}
			entries[key] = text
		}
	}
	return entries
}

// hashOf returns a hash of entries; empty for nil. If they use an exported value, "${NAME}" follows the hash.
// That is replaced later, so the annotation also changes with the exported value.
func (c *ConfigHash) hashOf(entries map[string]string) string {
	if entries == nil {
		return ""
	}

	sum := sha256.New()
	exports := ""
	for _, name := range slices.Sorted(maps.Keys(entries)) {
		sum.Write([]byte(object.QuoteForDigest(name) + ": " + object.QuoteForDigest(entries[name]) + "\n"))
	}
	for _, name := range c.Exports {
		variable := "${" + name + "}"
		hasVariable := func(text string) bool { return strings.Contains(text, variable) }
		if slices.ContainsFunc(slices.Collect(maps.Values(entries)), hasVariable) {
			exports += " " + variable
		}
	}
	return hex.EncodeToString(sum.Sum(nil)[:16]) + exports
}
