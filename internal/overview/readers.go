package overview

import (
	"maps"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Reaction says what happens to a workload whose pods read changed settings only at their start. Settings are entries of
// the component's ConfigMaps and Secrets.
type Reaction string

// The workload gets new pods, or may get them.
const (
	// RestartsForSettings means that the provider gives its pods a new annotation.
	RestartsForSettings Reaction = "restarts"
	// RestartsAnyway means that something else replaces them, such as a checksum of the chart.
	RestartsAnyway Reaction = "restarts anyway"
	// MayRestartForSettings means that only the apply knows whether the settings change.
	MayRestartForSettings Reaction = "may restart"
)

// The pods keep their former settings, each time for another reason.
const (
	KeepsForKind        Reaction = "kind"
	KeepsForDowntime    Reaction = "downtime"
	KeepsForVolume      Reaction = "volume"
	KeepsWithoutRollout Reaction = "no rollout"
	KeepsTemplate       Reaction = "not updated"
	KeepsForOrder       Reaction = "order"
	KeepsForOtherReader Reaction = "other reader"
	KeepsForReloader    Reaction = "reloader"
	KeepsInTakeover     Reaction = "takeover"
	KeepsOnRequest      Reaction = "turned off"
	KeepsWithoutRecord  Reaction = "no record"
)

var reasonsToKeepPods = map[Reaction]string{
	KeepsForKind:        "only Deployments restart by default",
	KeepsForDowntime:    "a restart would cause downtime",
	KeepsForVolume:      "the pods mount a PVC",
	KeepsWithoutRollout: "rollouts are paused or manual",
	KeepsTemplate:       "the component does not update the pods",
	KeepsForOrder:       "the settings change later in the apply",
	KeepsForOtherReader: "another reader cannot restart",
	KeepsForReloader:    "left to Reloader",
	KeepsInTakeover:     "a takeover restarts nothing",
	KeepsOnRequest:      "config_hash is false",
	KeepsWithoutRecord:  "without the record, new secrets go unnoticed",
}

// changedSettings is the cause of a restart for which the provider has annotated the pods.
const changedSettings = "changed settings"

// ReaderLines names the workloads that may restart for changed settings, and those that keep their former ones.
func (c Change) ReaderLines() []string {
	var undecided []string
	var kept orderedGroups[string]
	for _, key := range slices.Sorted(maps.Keys(c.Readers)) {
		if reason := reasonsToKeepPods[c.Readers[key]]; reason != "" {
			kept.add(reason, key)
		} else if c.Readers[key] == MayRestartForSettings {
			undecided = append(undecided, key)
		}
	}

	var rows []string
	for _, reason := range kept.keys {
		rows = append(rows, joinFitting(c.shortNames(kept.values[reason]), itemWidth-len(reason))+": "+reason)
	}
	return slices.Concat(
		titledList("May restart for "+changedSettings, c.shortNames(undecided)),
		oneOrTitled("Not restarted for "+changedSettings, rows),
	)
}

// isConfigChange reports whether only the annotation changes that restarts pods for changed settings.
func isConfigChange(change diff.Change) bool {
	const annotations = ".spec.template.metadata.annotations"
	path := change.Path.String()
	if first, _ := change.After.(map[string]any); path == annotations && len(first) == 1 {
		// The pods had no annotations so far.
		path += "." + slices.Collect(maps.Keys(first))[0]
	}
	return strings.HasPrefix(path, annotations) && strings.HasSuffix(path, "/config-change")
}

// RestartEndsAllPods reports whether a new pod template would leave a Deployment without a ready pod. Without replicas
// in its manifest, it may have only one.
func RestartEndsAllPods(deployment map[string]any) bool {
	spec := map[string]any{"replicas": 1, "strategy": jsonvalue.At(deployment, "spec", "strategy")}
	if replicas := jsonvalue.At(deployment, "spec", "replicas"); replicas != nil {
		spec["replicas"] = replicas
	}
	return rollout{kind: "Deployment", after: map[string]any{"spec": spec}}.downtimeByStrategy() != RestartNone
}
