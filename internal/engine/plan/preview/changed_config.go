package preview

import (
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// ChangedConfigOf returns the keys of the ConfigMaps and Secrets whose manifests change data that a workload reads.
func (p Preview) ChangedConfigOf(workload *component.Want) (keys []string) {
	reads := object.ConfigReadByPods(workload.Object)
	for _, config := range p.Desired.Rendered.Wants {
		readsNewData := func(read object.ConfigRead) bool {
			id := object.ID{Kind: read.Kind, Namespace: workload.ID.Namespace, Name: read.Name}
			return config.ID == id && p.GetsNewData(config, read)
		}
		if slices.ContainsFunc(reads, readsNewData) {
			keys = append(keys, config.Key)
		}
	}
	return keys
}

// GetsNewData reports whether the manifest of a ConfigMap or Secret changes the entries of a read.
func (p Preview) GetsNewData(config *component.Want, read object.ConfigRead) bool {
	var recorded string
	if item := p.Baseline.Item(config.ID); item != nil {
		recorded = item.Planned
	}

	// New data differs from both the record and the state. If only the state differs, the apply repairs drift.
	// If only the record differs, it is that of a Helm release, which masks the same data in another way.
	planned := dataRead(p.Planned.Objects[config.Key], read)
	return !p.Planned.Remasked[config.Key] && !maps.Equal(planned, dataRead(recorded, read)) &&
		!maps.Equal(planned, dataRead(p.Baseline.PriorObjects()[config.Key], read))
}

// dataRead returns the entries that pods read in the planned text of a ConfigMap or Secret.
func dataRead(text string, read object.ConfigRead) map[string]string {
	content, _ := object.DecodeCanonical(text) // An object that was never applied has no text.
	found := map[string]string{}
	for _, field := range []string{"data", "binaryData"} {
		entries, _ := content[field].(map[string]any)
		for key, value := range entries {
			// A read without keys takes the whole object, as envFrom does.
			if len(read.Keys) == 0 || slices.Contains(read.Keys, key) {
				found[key] = object.LeafText(value)
			}
		}
	}
	return found
}
