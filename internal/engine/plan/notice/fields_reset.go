package notice

import (
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/display"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/gitops"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// topicFieldsReset is for an adoption or a takeover.
var topicFieldsReset = &topic{
	title: "{n} {object|objects} of component {component} will lose fields set by other tools",
	closing: ` To keep these fields, add them to the manifests. Unless they come from Helm or adopted_field_managers, ` +
		`you can also give the manifest the annotation PREFIX/update-policy: ssa-merge.`,
	sumUp: sumUpLostFields,
}

// FieldsReset lists the fields of a live object that change because the component takes over the fields of
// other managers. remaining is the object without the fields in toRemove.
func FieldsReset(
	s *session.Access, rec *record.Record, change *decide.Change, toRemove *fieldpath.Set, remaining *typed.TypedValue,
) []Notice {
	printed := *change
	if change.AtPlan.Takeover.OnlyLabelled {
		// The takeover of a Helm release has only labelled the object, and left its fields with Helm. The values of
		// the release are gone with its records, so nothing says which of these fields are secret.
		printed.Privacy.NoValues = true
	}

	isTakeover := change.AtPlan.Takeover.OnlyLabelled || observe.BelongsToRelease(s, change.Live, rec)
	linesOf := func(lost *fieldpath.Set) []string {
		differences := display.ViewOf(s.OwnerLabels(), &printed).
			FieldDifferences(lost, change.Live, display.ObjectOf(remaining))
		lines := blockOf(change.ID.String(), slices.DeleteFunc(differences, isAboutDeployer))
		if isTakeover {
			// The labels of Helm and Flux are meant to disappear in a takeover.
			return withoutToolLabels(lines)
		}
		return lines
	}

	lines := linesOf(toRemove)
	if len(lines) == 0 {
		return nil
	}

	managers := listedManagers(s, change, func(taken *fieldpath.Set) bool {
		return len(linesOf(taken.Intersection(toRemove))) > 0
	})

	about := topicAdditionsRemoved
	if isTakeover || send.AdoptionOf(change) != observe.NoAdoption {
		about = topicFieldsReset
	}

	n := noticeAbout(about, change.ID.String(),
		fmt.Sprintf("set by %s, not in the manifest:", managers), lines[1:]...)
	return withPrefix(s.Options.AnnotationPrefix, []Notice{n})
}

// isAboutDeployer reports whether a line is about a field that ties the object to Flux or Argo CD. Its removal
// protects the object, so the user must not add it to the manifests.
func isAboutDeployer(line string) bool {
	field, _, _ := strings.Cut(strings.TrimSpace(line), ": ")
	return gitops.NamesDeployer(field)
}

// listedManagers names the managers from which the component takes over a field that a notice lists.
func listedManagers(s *session.Access, change *decide.Change, isListed func(taken *fieldpath.Set) bool) string {
	managers := send.ManagersToTakeOver(s, change)
	// A single manager must be the one. Of several, drop those whose fields are not in the notice.
	if len(managers) > 1 {
		managers = slices.DeleteFunc(managers, func(manager string) bool {
			taken, _, err := send.TakenFields(change, func(entry metav1.ManagedFieldsEntry) bool {
				return entry.Manager == manager
			})
			return err == nil && !isListed(taken)
		})
	}
	return strings.Join(managers, ", ")
}

// lostField identifies a field that several objects can lose in the same way.
type lostField struct{ remark, line string }

// metadataField begins a line about a field of the metadata, such as a label.
const metadataField = fieldIndent + ".metadata."

// lostFieldOf disregards the values of labels and annotations, because a tool can give each object another one.
func lostFieldOf(n Notice, line string) lostField {
	const removed = " -> (removed)"
	path, _, _ := strings.Cut(line, ": ")
	if strings.HasPrefix(line, metadataField) && strings.HasSuffix(line, removed) {
		line = path + ": (different values)" + removed
	}
	return lostField{n.remark, line}
}

// sumUpLostFields prints a field once if many objects lose it.
func sumUpLostFields(notices []Notice) (single, common []Notice) {
	// Find the objects that lose each field. If their values differ, the printed line has none.
	var fields []lostField
	objects := map[lostField][]string{}
	printed := map[lostField]string{}
	for _, n := range notices {
		for _, line := range n.lines[1:] {
			field := lostFieldOf(n, line)
			if objects[field] == nil {
				fields = append(fields, field)
				printed[field] = line
			} else if printed[field] != line {
				printed[field] = field.line
			}
			objects[field] = slices.Compact(append(objects[field], n.object))
		}
	}

	// An object keeps the fields that few others lose. It is left out if that removes lines, and leaves only the first
	// one, which names the object.
	for _, n := range notices {
		own := slices.DeleteFunc(slices.Clone(n.lines), func(line string) bool {
			return len(objects[lostFieldOf(n, line)]) >= many
		})
		if len(own) > 1 || len(own) == len(n.lines) {
			single = append(single, noticeOf(n.topic, own...)...)
		}
	}

	// The common fields share a notice if the same objects lose them to the same managers.
	for _, field := range fields {
		if len(objects[field]) < many {
			continue
		}

		names := field.namesOf(objects[field])
		at := slices.IndexFunc(common, func(n Notice) bool { return n.object == names && n.remark == field.remark })
		if at < 0 {
			at = len(common)
			common = append(common, noticeAbout(notices[0].topic, names, field.remark))
		}
		common[at].lines = append(common[at].lines, printed[field])
	}
	return single, common
}

// namesOf names the objects that lose a field, so that the user can add it to their manifests. If more than a few
// lose a label or annotation, that is the mark of a tool, and a count is enough.
func (f lostField) namesOf(objects []string) string {
	const few = 10
	if strings.HasPrefix(f.line, metadataField) && len(objects) > few {
		return phrase.FirstOf(objects, 1)
	}
	return strings.Join(objects, ", ")
}
