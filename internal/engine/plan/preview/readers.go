package preview

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/generated"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// reader is a workload that has pods before and after the apply, with what happens to its settings. These are the
// entries of the component's ConfigMaps and Secrets that its pods read.
type reader struct {
	*component.Want
	// atStart are the settings that only a restart gives to the pods. all includes the files of mounted folders.
	atStart, all settings
	// restartsAtEachUpgrade means that the pods have an annotation with a random value or the time, with which Helm would
	// restart them. The component keeps such values, so all settings count as read at the start.
	restartsAtEachUpgrade bool
	// hasUnfinishedRestart means that an apply has recorded a restart, but not that it has written the workload.
	hasUnfinishedRestart bool
}

// settings says what an apply does to some entries of ConfigMaps and Secrets.
type settings struct {
	changed []entryOfConfig
	// late means that one of them changes after the workload is written.
	late bool
	// unseen means that one of them can change although the plan shows the same mask, because the record is lost.
	unseen bool
	// unknown means that the content of one of their objects is known only at apply.
	unknown bool
	// differFromRecord means that the last apply has planned another manifest for one of their objects.
	differFromRecord bool
}

type entryOfConfig struct {
	config object.ID
	name   string
}

// readers returns the Deployments, StatefulSets and DaemonSets of an update that keep running.
func (p Preview) readers() (readers []reader) {
	configs := p.configs()
	values := p.Desired.Rendered.Generated
	for _, want := range p.Desired.Rendered.Wants {
		isLasting := want.Hook == nil && want.Policies.PurgeOrder == nil
		if !object.HasRollouts(want.ID) || !isLasting || want.Stopped {
			continue
		}
		before, err := object.DecodeCanonical(p.Baseline.PriorObjects()[want.Key])
		if err != nil || len(before) == 0 || podsOf(before, want.Object.Object) == "" {
			continue
		}

		r := reader{
			Want:                  want,
			all:                   p.settingsOf(want, object.ConfigReadByPods(want.Object), configs),
			restartsAtEachUpgrade: generated.HasRestartAnnotation(want, values, p.Desired.HelmGeneratedFields),
			hasUnfinishedRestart:  p.hasUnfinishedRestart(want),
		}
		r.atStart = r.all
		if !r.restartsAtEachUpgrade {
			r.atStart = p.settingsOf(want, object.ConfigReadAtStart(want.Object), configs)
		}
		readers = append(readers, r)
	}
	return readers
}

// config is a ConfigMap or Secret of the component.
type config struct {
	key string
	// want is nil if the apply deletes the object.
	want *component.Want
	// isRemasked means that its manifest is the applied one, even if its texts differ.
	isRemasked bool
}

func (p Preview) configs() map[object.ID]config {
	configs := map[object.ID]config{}
	deleted, _, _ := p.Planned.removedKeys(p.Baseline)
	for _, item := range p.Baseline.Inventory() {
		if object.IsConfig(item.ID) && slices.Contains(deleted, item.Key) {
			configs[item.ID] = config{key: item.Key}
		}
	}

	unchanged := p.UnchangedInCluster()
	for _, want := range p.Desired.Rendered.Wants {
		if object.IsConfig(want.ID) {
			configs[want.ID] = config{key: want.Key, want: want, isRemasked: unchanged[want.Key]}
		}
	}
	return configs
}

// settingsOf returns what happens to the entries of some reads of a workload.
func (p Preview) settingsOf(workload *component.Want, reads []object.ConfigRead, configs map[object.ID]config) (s settings) {
	for _, read := range reads {
		id := idOfRead(workload, read)
		c, isOwn := configs[id]
		if !isOwn {
			continue
		}

		s.unknown = s.unknown || p.Planned.UnknownContent[c.key]
		if rec := p.Baseline.Record; rec != nil {
			s.differFromRecord = s.differFromRecord || rec.ManifestDigests[c.key] != p.Planned.ManifestDigests[c.key]
		} else {
			s.unseen = s.unseen || p.hasMaskedEntry(c.key, read)
		}

		// Running pods prove that a required object exists. If it is new to the component, it is only adopted or renamed.
		if c.isRemasked || !read.Optional && p.isNewConfig(id, c.key) {
			continue
		}
		for _, name := range p.changedEntries(id, c.key, read) {
			s.changed = append(s.changed, entryOfConfig{config: id, name: name})
			s.late = s.late || c.want == nil || isWrittenAfter(c.want, workload)
		}
	}
	return s
}

// isNewConfig reports whether neither the state nor the record has a manifest of an object.
func (p Preview) isNewConfig(id object.ID, key string) bool {
	if p.Baseline.Prior.Objects[key] != "" {
		return false
	}
	item := p.Baseline.Item(id)
	return item == nil || item.Planned == ""
}

// hasMaskedEntry reports whether a read has an entry whose changes only the key of the record can show.
func (p Preview) hasMaskedEntry(key string, read object.ConfigRead) bool {
	for _, text := range dataRead(p.Planned.Objects[key], read) {
		if diff.IsHidden(text) && text != fields.WriteOnlyMask(p.Component.WriteOnlyRevision) {
			return true
		}
	}
	return false
}

// isWrittenAfter reports whether the apply may write a ConfigMap or Secret after a workload. Within a wave, it comes
// first, unless it waits for other objects.
func isWrittenAfter(config, workload *component.Want) bool {
	if config.Policies.ApplyOrder != workload.Policies.ApplyOrder {
		return config.Policies.ApplyOrder > workload.Policies.ApplyOrder
	}

	isConfig := func(id object.ID) bool { return id.Kind == config.ID.Kind && id.Name == config.ID.Name }
	return len(config.Policies.DependsOn) > 0 && !slices.ContainsFunc(workload.Policies.DependsOn, isConfig)
}

func (p Preview) hasUnfinishedRestart(want *component.Want) bool {
	if !p.Baseline.HasOwnRecord() || object.ConfigChangeOf(want.Object.Object) == "" {
		return false
	}

	item := p.Baseline.Item(want.ID)
	if item == nil || item.Phase == record.ItemReady {
		return false
	}
	return item.ConfigChange != object.ConfigChangeOf(jsonvalue.Object(item.Planned))
}
