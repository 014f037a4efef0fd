package preview

import (
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// ChangedConfigOf returns the keys of the ConfigMaps and Secrets whose manifests change data that a workload reads.
func (p Preview) ChangedConfigOf(workload *component.Want) (keys []string) {
	reads := object.ConfigReadByPods(workload.Object)
	for _, config := range p.Desired.Rendered.Wants {
		readsNewData := func(read object.ConfigRead) bool {
			return config.ID == idOfRead(workload, read) && p.GetsNewData(config, read)
		}
		if slices.ContainsFunc(reads, readsNewData) {
			keys = append(keys, config.Key)
		}
	}
	return keys
}

// idOfRead returns the ConfigMap or Secret that a workload reads.
func idOfRead(workload *component.Want, read object.ConfigRead) object.ID {
	return object.ID{Kind: read.Kind, Namespace: workload.ID.Namespace, Name: read.Name}
}

// GetsNewData reports whether the manifest of a ConfigMap or Secret changes the entries of a read.
func (p Preview) GetsNewData(config *component.Want, read object.ConfigRead) bool {
	return !p.Planned.Remasked[config.Key] && len(p.changedEntries(config.ID, config.Key, read)) > 0
}

// changedEntries returns the names of the entries of a read that the manifest of a ConfigMap or Secret adds, changes or
// removes.
func (p Preview) changedEntries(id object.ID, key string, read object.ConfigRead) (names []string) {
	stateText := p.Baseline.PriorObjects()[key]
	plannedText := p.Planned.Objects[key]
	respelling := p.Planned.SpellingChanges[key]
	if stateText == plannedText && respelling == nil {
		return nil
	}

	var recordedText string
	if item := p.Baseline.Item(id); item != nil {
		recordedText = item.Planned
	}
	if respelling != nil {
		recordedText, _ = respelling.reveal(recordedText, plannedText)
		stateText, plannedText = respelling.reveal(stateText, plannedText)
	}

	planned := dataRead(plannedText, read)
	inState := dataRead(stateText, read)
	recorded := dataRead(recordedText, read)
	differs := func(former map[string]string, name string) bool {
		was, existed := former[name]
		is, exists := planned[name]
		return (was != is || existed != exists) && is != fields.IgnoredMask
	}

	// New data differs from both the record and the state. If only the state differs, the apply repairs drift.
	// If only the record differs, it is that of a Helm release, which masks the same data in another way.
	for name := range mergedEntries(planned, recorded) {
		if differs(recorded, name) && (differs(inState, name) || stateText == "") {
			names = append(names, name)
		}
	}
	return names
}

func mergedEntries(a, b map[string]string) map[string]string {
	all := maps.Clone(a)
	maps.Copy(all, b)
	return all
}

// allEntries stands for the entries of a ConfigMap or Secret whose data is masked as a whole.
const allEntries = "*"

// dataRead returns the entries that pods read in the planned text of a ConfigMap or Secret.
func dataRead(text string, read object.ConfigRead) map[string]string {
	content, _ := object.DecodeCanonical(text) // An object that was never applied has no text.
	found := map[string]string{}
	for _, field := range []string{"data", "binaryData"} {
		if mask, isMasked := content[field].(string); isMasked {
			found[allEntries] += mask
		}
		entries, _ := content[field].(map[string]any)
		for key, value := range entries {
			if read.Includes(key) {
				found[key] = object.LeafText(value)
			}
		}
	}
	return found
}
