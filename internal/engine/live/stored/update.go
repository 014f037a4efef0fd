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
	// Rewritten are the instances that the same operation writes, with the canonical JSON of their former
	// manifests. Their new manifests decide about these fields.
	Rewritten map[object.ID]string
	// OnlyWarns means that the update takes place whatever it takes away.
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
	// Dropped are the stored versions that the manifest lacks. If there are any, Names has all objects.
	Dropped, Names []string
	// Effects has texts about each affected object, by its namespace and name.
	Effects map[string][]Effect
	// Unchecked says why some objects were not read, although they may be affected. It is empty otherwise.
	Unchecked string
	// mayLose means that the objects which were not read can lose values.
	mayLose bool
}

// Effect is one consequence for an object.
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
	lines = append(lines, r.lines(func(e Effect) bool { return e.IsLoss })...)
	if r.mayLose {
		lines = append(lines, "unchecked objects may set removed fields: "+r.Unchecked)
	}
	return lines
}

// Lines returns a line for each affected object.
func (r Report) Lines() []string { return r.lines(func(Effect) bool { return true }) }

func (r Report) lines(selects func(Effect) bool) []string {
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

// Survey reads the instances of the live CRD as the provider's own user. It sends no request if
// the update cannot affect them. It fails only if the connection does while a loss would stop the update.
func (u Update) Survey(ctx context.Context, s *session.Access, question Question) (Report, error) {
	found := survey{Update: u, question: question, Report: Report{Dropped: crd.DroppedVersions(u.Live, u.Manifest)}}
	byVersion := map[string][]transition{}
	for _, t := range transitions(u.Live, u.Manifest, question) {
		byVersion[t.from] = append(byVersion[t.from], t)
	}
	found.retired = sets.New[string]()
	for version := range crd.Versions(u.Live) {
		if question == AllEffects && crd.Serves(u.Live, version) && !crd.Serves(u.Manifest, version) {
			found.retired.Insert(version)
		}
	}
	read := crd.ReadVersion(u.Live)
	losesVersion := len(found.Dropped)+len(found.retired) > 0
	if read != "" && len(byVersion) == 0 && losesVersion {
		byVersion[read] = nil
	}
	for _, version := range slices.Sorted(maps.Keys(byVersion)) {
		if err := found.read(ctx, s, version, byVersion[version]); err != nil {
			return Report{}, err
		}
	}
	slices.Sort(found.Names)
	found.Names = slices.Compact(found.Names)
	return found.Report, nil
}

// survey collects a report.
type survey struct {
	Update
	Report
	question Question
	// retired are the versions that are no longer served.
	retired sets.Set[string]
}

func (v *survey) read(ctx context.Context, s *session.Access, version string, changes []transition) error {
	served := crd.DefinedTypes([]object.Manifest{{Object: v.Live}})[crd.DefinedKind(v.Live).WithVersion(version)]
	examine := func(obj *unstructured.Unstructured) { v.examine(ctx, obj, changes) }
	complete, err := cluster.Visit(ctx, s.ProviderCluster(), served, Limit, s.ReadTimeout, examine)
	mayLose := slices.ContainsFunc(changes, func(t transition) bool { return t.mayLose })
	reason := cluster.ReasonOf(err)
	wouldHoldBack := mayLose && !v.OnlyWarns
	connectionFailed := reason == cluster.Unreachable || reason == cluster.Unauthorized
	if ctx.Err() != nil || (wouldHoldBack && connectionFailed) {
		return s.ConnectionError(cmp.Or(err, context.Cause(ctx)))
	}
	mayInvalidate := slices.ContainsFunc(changes, func(t transition) bool { return t.validates && t.mayInvalidate })
	mayBeAffected := mayLose || mayInvalidate
	if complete || !mayBeAffected {
		return nil
	}
	v.mayLose = v.mayLose || mayLose
	v.Unchecked = fmt.Sprintf("the provider reads only the first %d objects", Limit)
	if err != nil {
		v.Unchecked = "the objects cannot be read: " + s.ServerText(object.IDOf(v.Live), err)
	}
	return nil
}

func (v *survey) examine(ctx context.Context, obj *unstructured.Unstructured, changes []transition) {
	name := strings.TrimPrefix(obj.GetNamespace()+"/"+obj.GetName(), "/")
	if len(v.Dropped) > 0 {
		v.Names = append(v.Names, name)
	}
	text, rewritten := v.Rewritten[object.IDOf(obj)]
	former, _ := object.DecodeCanonical(text) // Without a text, all values count.
	judges := v.question == AllEffects && !rewritten
	for _, t := range changes {
		lost := t.lost(obj.Object)
		if former != nil {
			lost = without(lost, t.lost(former))
		}
		for _, path := range lost {
			v.add(name, Effect{Text: path + " would be lost", IsLoss: true})
		}
		if judges && t.validates {
			for _, violation := range t.invalid(ctx, obj.Object) {
				v.add(name, Effect{Text: violation})
			}
		}
	}
	for _, entry := range obj.GetManagedFields() {
		// The operator writes the status, and is usually updated with its CRD.
		_, version, _ := strings.Cut(entry.APIVersion, "/")
		if judges && entry.Subresource == "" && v.retired.Has(version) {
			v.add(name, Effect{Text: fmt.Sprintf("%s wrote it as %s, which is no longer served", entry.Manager, version)})
		}
	}
}

func (r *Report) add(name string, effect Effect) {
	if r.Effects == nil {
		r.Effects = map[string][]Effect{}
	}
	if !slices.Contains(r.Effects[name], effect) {
		r.Effects[name] = append(r.Effects[name], effect)
	}
}
