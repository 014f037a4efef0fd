package stored

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Limit is the number of objects that are read in each version of a CRD.
const Limit = 5000

// Update is the replacement of a live CRD by a manifest.
type Update struct {
	Live, Manifest *unstructured.Unstructured
	// Rewritten are the custom resources that the same apply updates, with the canonical JSON of their former
	// manifests. A field of such a manifest is no loss, because the new manifest decides about it.
	Rewritten map[object.ID]string
	// OnlyWarns means that the report only leads to a warning. Otherwise, a loss makes the caller hold the CRD back.
	OnlyWarns bool
}

// Question is what a survey has to find out.
type Question int

const (
	// Losses asks which objects lose a value.
	Losses Question = iota
	// AllEffects also asks which objects become invalid, or were written in a version that is no longer served.
	AllEffects
)

// Report is what an [Update] does to the stored objects.
type Report struct {
	// Dropped are the versions of status.storedVersions that the manifest lacks. If there are any, Names has all
	// objects that were read.
	Dropped, Names []string
	// Effects has texts about each affected object, by its namespace and name.
	Effects map[string][]Effect
	// Unchecked says why some objects were not read, although they may be affected. It is empty otherwise.
	Unchecked string
	// mayLose means that the objects which were not read can lose values.
	mayLose bool
}

// Effect is one consequence for an object. IsLoss means that the object loses the value of a field.
type Effect struct {
	Text   string
	IsLoss bool
}

// TakesAway reports whether the update drops a stored version or a value, or whether that cannot be ruled out.
func (r Report) TakesAway() bool { return len(r.Obstacles()) > 0 }

// Obstacles says what the update takes away: a line for the versions, and for each object that loses values.
func (r Report) Obstacles() []string {
	var lines []string
	if len(r.Dropped) > 0 {
		line := "status.storedVersions has " + strings.Join(r.Dropped, ", ")
		if len(r.Names) > 0 {
			line += ", for the objects " + phrase.Listed(r.Names)
		}
		lines = append(lines, line)
	}

	lines = append(lines, r.linesWith(func(e Effect) bool { return e.IsLoss })...)
	if r.mayLose {
		lines = append(lines, "unchecked objects may set removed fields: "+r.Unchecked)
	}
	return lines
}

// Lines returns a line for each affected object.
func (r Report) Lines() []string { return r.linesWith(func(Effect) bool { return true }) }

// linesWith returns a line for each object that has one of the selected effects, in the order of their names.
func (r Report) linesWith(selects func(Effect) bool) []string {
	var lines []string
	for _, name := range slices.Sorted(maps.Keys(r.Effects)) {
		var texts []string
		for _, effect := range r.Effects[name] {
			if selects(effect) {
				texts = append(texts, effect.Text)
			}
		}
		if len(texts) > 0 {
			lines = append(lines, name+": "+phrase.Listed(texts))
		}
	}
	return lines
}

// Survey reads the custom resources of the live CRD as the provider's own user, and reports what the update does to
// them. It sends no request if the update cannot affect them. Objects that cannot be read are usually no error; see
// [Report.Unchecked].
func (u Update) Survey(ctx context.Context, access *session.Access, question Question) (Report, error) {
	found := survey{Update: u, question: question, Report: Report{Dropped: crd.DroppedVersions(u.Live, u.Manifest)}}

	// The objects are read once for each version whose schema changes in a way that may affect them.
	byVersion := map[string][]transition{}
	for _, t := range transitions(u.Live, u.Manifest, question) {
		byVersion[t.from] = append(byVersion[t.from], t)
	}

	found.noLongerServed = sets.New[string]()
	for version := range crd.Versions(u.Live) {
		if question == AllEffects && crd.Serves(u.Live, version) && !crd.Serves(u.Manifest, version) {
			found.noLongerServed.Insert(version)
		}
	}

	// Even if no schema changes, the loss of a version needs the objects: for their names, and for the tools that
	// write them. One version is enough for that. read is empty if the live CRD serves none.
	read := crd.ReadVersion(u.Live)
	losesVersion := len(found.Dropped)+len(found.noLongerServed) > 0
	if read != "" && len(byVersion) == 0 && losesVersion {
		byVersion[read] = nil
	}

	for _, version := range slices.Sorted(maps.Keys(byVersion)) {
		if err := found.examineVersion(ctx, access, version, byVersion[version]); err != nil {
			return Report{}, err
		}
	}

	// An object that was read in several versions is named once.
	slices.Sort(found.Names)
	found.Names = slices.Compact(found.Names)
	return found.Report, nil
}

// survey collects a report.
type survey struct {
	Update
	Report
	question Question
	// noLongerServed are the versions that only the live CRD serves. It is empty unless the question is AllEffects.
	noLongerServed sets.Set[string]
}

// examineVersion reads the objects in one version, and adds to the report what the changes of schemas do to them.
func (v *survey) examineVersion(
	ctx context.Context, access *session.Access, version string, changes []transition,
) error {
	served := crd.DefinedTypes([]object.Manifest{{Object: v.Live}})[crd.DefinedKind(v.Live).WithVersion(version)]
	examine := func(obj *unstructured.Unstructured) { v.examine(ctx, obj, changes) }
	complete, err := cluster.Visit(ctx, access.ProviderCluster(), served, Limit, access.ReadTimeout, examine)

	// Unread objects that may lose values make the caller hold the CRD back. A broken connection or an expired
	// login must not decide that, so they are errors. So is an interrupted run.
	mayLose := slices.ContainsFunc(changes, func(t transition) bool { return t.mayLose })
	reason := cluster.ReasonOf(err)
	wouldHoldBack := mayLose && !v.OnlyWarns
	connectionFailed := reason == cluster.Unreachable || reason == cluster.Unauthorized
	if ctx.Err() != nil || (wouldHoldBack && connectionFailed) {
		return access.ConnectionError(cmp.Or(err, context.Cause(ctx)))
	}

	// Unread objects are only worth a mention if the schemas suggest that they are affected.
	mayInvalidate := slices.ContainsFunc(changes, func(t transition) bool { return t.validates && t.mayInvalidate })
	mayBeAffected := mayLose || mayInvalidate
	if complete || !mayBeAffected {
		return nil
	}

	// Either there are too many objects, or a request has failed, as for a missing permission.
	v.mayLose = v.mayLose || mayLose
	v.Unchecked = fmt.Sprintf("the provider reads only the first %d objects", Limit)
	if err != nil {
		v.Unchecked = "the objects cannot be read: " + access.ServerText(object.IDOf(v.Live), err)
	}
	return nil
}

// examine adds to the report what the update does to one stored object.
func (v *survey) examine(ctx context.Context, obj *unstructured.Unstructured, changes []transition) {
	name := strings.TrimPrefix(obj.GetNamespace()+"/"+obj.GetName(), "/")
	if len(v.Dropped) > 0 {
		// Nothing tells in which version an object is stored, so each one may be in a dropped version.
		v.Names = append(v.Names, name)
	}

	// If the same apply updates the object, only a loss counts, because the new manifest may correct all else.
	text, rewritten := v.Rewritten[object.IDOf(obj)]
	former, _ := object.DecodeCanonical(text) // It is nil for all other objects.
	checksAllEffects := v.question == AllEffects && !rewritten

	for _, t := range changes {
		lost := t.lostFields(obj.Object)
		if former != nil {
			// The new manifest decides about the fields of the former one, so only those of others are lost.
			lost = without(lost, t.lostFields(former))
		}
		for _, path := range lost {
			v.addEffect(name, Effect{Text: path + " would be lost", IsLoss: true})
		}

		if checksAllEffects && t.validates {
			for _, violation := range t.newViolations(ctx, obj.Object) {
				v.addEffect(name, Effect{Text: violation})
			}
		}
	}

	// A tool that has written the object in a version which is no longer served will fail the next time. Writes to
	// the status do not count: they are the operator's, which is usually updated with its CRD.
	for _, entry := range obj.GetManagedFields() {
		_, version, _ := strings.Cut(entry.APIVersion, "/")
		if checksAllEffects && entry.Subresource == "" && v.noLongerServed.Has(version) {
			v.addEffect(name, Effect{
				Text: fmt.Sprintf("%s wrote it as %s, which is no longer served", entry.Manager, version),
			})
		}
	}
}

// addEffect notes an effect on the object with a name. Several versions of the CRD can have the same one, which
// is listed once.
func (r *Report) addEffect(name string, effect Effect) {
	if r.Effects == nil {
		r.Effects = map[string][]Effect{}
	}
	if !slices.Contains(r.Effects[name], effect) {
		r.Effects[name] = append(r.Effects[name], effect)
	}
}
