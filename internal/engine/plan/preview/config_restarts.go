package preview

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// WithRestarts decides about each workload whose pods read changed settings only at their start. Those that restart get
// a new [object.ConfigChangeAnnotation]. The preview must be described already. annotationPrefix is for [Preview.WithPrivacy].
func (p Preview) WithRestarts(annotationPrefix string) (Preview, error) {
	// An apply that plans again has saved its annotations in the record.
	if p.Baseline.IsCreate() || p.Continued {
		return p, nil
	}

	p.Planned.Readers = p.reactionsOf(p.readers())
	p.Planned.unrestarted = map[string]string{}
	p.Planned.UnknownContent = maps.Clone(p.Planned.UnknownContent)
	annotations := map[string]string{}
	for _, want := range p.Desired.Rendered.Wants {
		switch reaction := p.Planned.Readers[want.Key]; {
		case reaction == overview.RestartsForSettings:
			annotations[want.Key] = p.nextConfigChange(want)
			p.Planned.unrestarted[want.Key] = p.Planned.Objects[want.Key]
		case reaction == overview.MayRestartForSettings && len(p.Component.Unresolved) > 0 && !p.Planned.UnknownContent[want.Key]:
			p.Planned.UnknownContent[want.Key] = true
			p.Planned.unrestarted[want.Key] = p.Planned.Objects[want.Key]
		}
	}
	if len(p.Planned.unrestarted) == 0 {
		return p, nil
	}

	p, err := p.withConfigChanges(annotations)
	if err != nil {
		return p, err
	}
	p = p.WithPrivacy(annotationPrefix) // The new annotations are public.
	p.Planned = Describe(p)
	return p, nil
}

// nextConfigChange returns the annotation for a restart. It is no hash of the data, so it gives no secret away, and
// an unknown or write-only value cannot alter it. A live workload may have the annotation of another instance.
func (p Preview) nextConfigChange(want *component.Want) string {
	origin := fmt.Sprintln(p.Baseline.Prior.Private.Instance, p.Planned.Apply, object.ConfigChangeOf(want.Object.Object))
	return fmt.Sprintf("%.5x", sha256.Sum256([]byte(origin)))
}

// withConfigChanges gives annotations to workloads, by key, and updates their planned values.
func (p Preview) withConfigChanges(annotations map[string]string) (Preview, error) {
	p.Desired.Rendered = p.Desired.Rendered.WithConfigChanges(annotations)
	p.Desired.Running = p.Desired.Running.WithConfigChanges(annotations)

	planned, err := Of(p.Request(), desired.Set{Rendered: p.Desired.Rendered, UsesUnknown: p.Desired.UsesUnknown})
	if err != nil {
		return p, err
	}

	// The other objects stay as they are, because the choice of the revision may have kept former hooks among them.
	p.Planned.Objects = maps.Clone(p.Planned.Objects)
	p.Planned.ManifestDigests = maps.Clone(p.Planned.ManifestDigests)
	p.Planned.textDigests = maps.Clone(p.Planned.textDigests)
	for key := range annotations {
		p.Planned.Objects[key] = planned.Objects[key]
		p.Planned.ManifestDigests[key] = planned.ManifestDigests[key]
		p.Planned.textDigests[key] = planned.textDigests[key]
	}
	return p, nil
}

// reactionsOf returns the reactions, by key, of the readers whose settings may change.
func (p Preview) reactionsOf(readers []reader) map[string]overview.Reaction {
	var others otherReaders
	for _, r := range readers {
		others.unknown = others.unknown || p.Planned.UnknownContent[r.Key]
		if p.obstacleOf(r) != "" && !p.getsNewPods(r) && !usesReloader(r.Want) {
			others.held = append(others.held, r.all.changed...)
		}
	}

	reactions := map[string]overview.Reaction{}
	for _, r := range readers {
		if reaction := p.reactionOf(r, others); reaction != "" {
			reactions[r.Key] = reaction
		}
	}
	return reactions
}

// otherReaders is what the decision about a reader depends on, besides the reader itself.
type otherReaders struct {
	// held are the changed settings of the workloads that cannot restart. A client must not get a new password while its
	// database keeps the former one.
	held []entryOfConfig
	// unknown means that the content of a workload is known only at apply.
	unknown bool
}

// reactionOf decides about one reader. The result is empty if its settings stay the same.
func (p Preview) reactionOf(r reader, others otherReaders) overview.Reaction {
	changes := len(r.atStart.changed) > 0 || r.hasUnfinishedRestart
	if !changes && !r.atStart.unseen {
		return ""
	}

	obstacle := p.obstacleOf(r)
	reasonToKeep := cmp.Or(p.refusalOf(r), obstacle)
	mayAnnotate := changes && reasonToKeep == "" && !hashesConfig(p.Component)
	awaitsVariables := len(p.Component.Unresolved) > 0 && (r.atStart.unknown || others.unknown)

	// The first match wins. Unknown variables can alter all that follows. Late settings also miss the pods of a restart
	// for another reason.
	switch {
	case mayAnnotate && awaitsVariables:
		return overview.MayRestartForSettings
	case r.atStart.late:
		return overview.KeepsForOrder
	case p.getsNewPods(r) && (reasonToKeep != "" || !changes):
		return overview.RestartsAnyway
	case hashesConfig(p.Component) && obstacle == "":
		return p.reactionByHash(r)
	case !changes:
		return overview.KeepsWithoutRecord
	case reasonToKeep != "":
		return reasonToKeep
	}
	return p.reactionOfRestartable(r, others.held)
}

// reactionOfRestartable decides about a reader that may restart, and whose settings change.
func (p Preview) reactionOfRestartable(r reader, held []entryOfConfig) overview.Reaction {
	if r.hasUnfinishedRestart {
		// Without a refresh, the masks of secret values do not count the changes of the unfinished apply.
		knowsLastApply := p.Baseline.Prior.Private.Applies == p.Baseline.Record.Applies
		if knowsLastApply && !r.atStart.differFromRecord {
			return overview.RestartsAnyway // The recorded annotation restarts the pods, or has done so.
		}
		return overview.RestartsForSettings // The pods may have started with the settings of that apply.
	}

	isHeld := !r.restartsAtEachUpgrade &&
		slices.ContainsFunc(r.atStart.changed, func(entry entryOfConfig) bool { return slices.Contains(held, entry) })
	switch {
	case p.getsNewPods(r) && (isHeld || p.changesPodAnnotation(r)):
		// A checksum of the chart is enough. A new image is not: if its rollout fails and the user reverts only the
		// image, the former pods would stay.
		return overview.RestartsAnyway
	case isHeld:
		return overview.KeepsForOtherReader
	}
	return overview.RestartsForSettings
}

// reactionByHash says what the annotations of config_hash do to a reader.
func (p Preview) reactionByHash(r reader) overview.Reaction {
	switch {
	case p.getsNewPods(r):
		return overview.RestartsAnyway
	case p.Desired.IsUnresolved(r.Key), r.atStart.unseen:
		// Without a record, the apply compares the live Secrets.
		return overview.MayRestartForSettings
	}
	return "" // The hashes show that the data stays the same, as with only a new values_wo_revision.
}

// obstacleOf returns why a restart would not work, or could do harm; empty if there is no such reason.
func (p Preview) obstacleOf(r reader) overview.Reaction {
	isPVC := func(id object.ID) bool { return id.GroupKind() == object.PVCKind }
	switch {
	case !object.RollsOut(r.Object.Object):
		return overview.KeepsWithoutRollout
	case !updatesPodAnnotations(r.Want):
		return overview.KeepsTemplate
	case r.restartsAtEachUpgrade, hashesConfig(p.Component):
		return "" // The chart or the user asks for restarts, whatever they cost.
	case r.ID.Kind != "Deployment":
		return overview.KeepsForKind
	case hasRecreatePolicy(r.Want), overview.RestartEndsAllPods(r.Object.Object):
		return overview.KeepsForDowntime
	case slices.ContainsFunc(object.NeededByPods(r.Object), isPVC):
		// A second pod may be unable to attach the volume, or may write to the same files.
		return overview.KeepsForVolume
	}
	return ""
}

// refusalOf returns why the provider does not restart a reader, even if it could; empty if there is no such reason.
func (p Preview) refusalOf(r reader) overview.Reaction {
	switch {
	case p.Baseline.IsHelmRelease(), p.Baseline.IsTakingOver():
		return overview.KeepsInTakeover
	case usesReloader(r.Want):
		return overview.KeepsForReloader
	case p.Component.PostBuild != nil && p.Component.PostBuild.KeepsPods:
		return overview.KeepsOnRequest
	}
	return ""
}

// updatesPodAnnotations reports whether an update of a workload would write a new annotation of its pods.
func updatesPodAnnotations(want *component.Want) bool {
	if want.Policies.Reconcile.WritesOnce() || want.UnlessExists || want.IsPatch() {
		return false
	}
	if len(want.Ignored) == 0 {
		return true
	}

	annotated := object.WithPodAnnotation(want.Object, object.ConfigChangeAnnotation, "any")
	return object.ConfigChangeOf(jsonvalue.Without(annotated.Object, want.Ignored)) != ""
}

// usesReloader reports whether a workload asks Stakater's Reloader for its restarts.
func usesReloader(want *component.Want) bool {
	own, _ := jsonvalue.At(want.Object.Object, "metadata", "annotations").(map[string]any)
	for _, annotations := range []map[string]any{own, object.PodAnnotations(want.Object.Object)} {
		for key, value := range annotations {
			_, request, isOfReloader := strings.Cut(key, "reloader.stakater.com/")
			if isOfReloader && slices.Contains([]string{"auto", "reload", "search"}, request) && value != "false" {
				return true
			}
		}
	}
	return false
}

// getsNewPods reports whether the manifest of a workload is sure to replace its pods.
func (p Preview) getsNewPods(r reader) bool {
	if p.Desired.IsUnresolved(r.Key) {
		return false // The unknown value may turn out to be the former one.
	}

	entry := overview.ParseEntry(p.Planned.Changes[r.Key])
	isRecreated := entry.Verb == overview.Recreated && entry.Apply == p.Planned.Apply
	return isRecreated || p.Planned.Restarts[r.Key] == overview.RestartSure
}

func (p Preview) changesPodAnnotation(r reader) bool {
	before := object.PodAnnotations(jsonvalue.Object(p.Baseline.Prior.Objects[r.Key]))
	after := object.PodAnnotations(jsonvalue.Object(p.Planned.Objects[r.Key]))
	return len(before)+len(after) > 0 && !reflect.DeepEqual(before, after)
}

// withPossibleRestarts returns the planned values for an estimate, whose unknown values may turn out to be the former
// ones. sure are the reactions with those former values.
func (p Planned) withPossibleRestarts(sure map[string]overview.Reaction) Planned {
	p.Objects = maps.Clone(p.Objects)
	p.Readers = maps.Clone(p.Readers)
	for key, text := range p.unrestarted {
		if sure[key] != overview.RestartsForSettings {
			p.Objects[key] = text
			p.Readers[key] = overview.MayRestartForSettings
		}
	}
	return p
}

// unknownToTexts returns the objects that the texts of a plan cannot describe. They can describe a workload of which
// only the restart is unknown.
func (p Planned) unknownToTexts() map[string]bool {
	unknown := maps.Clone(p.UnknownContent)
	for key := range p.unrestarted {
		if p.Readers[key] == overview.MayRestartForSettings {
			delete(unknown, key)
		}
	}
	return unknown
}

// configChangeWords returns the name and the values of [object.ConfigChangeAnnotation], which derive from no input.
func (p Preview) configChangeWords() (words []string) {
	for _, want := range p.Desired.Rendered.Wants {
		if value := object.ConfigChangeOf(want.Object.Object); value != "" {
			words = append(words, object.ConfigChangeAnnotation, value)
		}
	}
	return words
}
