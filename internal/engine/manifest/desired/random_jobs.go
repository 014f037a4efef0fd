package desired

import (
	"context"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/generated"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/sandbox"
)

// findRandomJobs returns the Jobs of a chart whose names depend on a generated value or on the clock. With Helm, each
// upgrade creates such a Job again. Hooks do not count, because their events say when they run.
func (s *selfLookups) findRandomJobs(ctx context.Context, out *spec.Output) []object.ID {
	var jobs []object.ID
	for _, manifest := range out.Manifests {
		if manifest.Hook == nil && manifest.ID().GroupKind() == object.JobKind {
			jobs = append(jobs, manifest.ID())
		}
	}
	if len(jobs) == 0 || out.ChartName == "" || len(out.Generated) == 0 {
		return nil // There is no Job, no chart, or no generated value that could be in a name.
	}

	// Render once more with new values, and see which names change. Certificates stay, because they are slow to
	// generate. This output is never shown, so it needs no renderings with placeholders for secrets.
	other := s.in
	other.Secrets.Alternatives = nil
	other.Generated = only(out.Generated, generated.Certificates(out.Generated))
	again, err := sandbox.Render(ctx, other)
	if err != nil || again == nil {
		return nil // Nothing can be compared, so the Jobs count as ordinary ones.
	}

	// A short random name may come out the same by chance. The rendering then still marks it as nondeterministic.
	known := again.IDs()
	return slices.DeleteFunc(jobs, func(id object.ID) bool {
		return known[id] && again.Nondeterministic[id] != component.NondeterministicIdentity
	})
}

// withRepeatedJobs gives Jobs with random names the policies of an upgrade hook: they are recreated whenever the source
// or an input changes. They keep their first names, so that plans stay known.
func (r Rendered) withRepeatedJobs(req Request, prefix string) *Rendered {
	r.Wants = slices.Clone(r.Wants)
	for i, want := range r.Wants {
		if !slices.Contains(r.randomJobs, want.Rendered) || req.ranWithoutRepeatPolicies(want) {
			continue
		}

		// The Job's own annotations win.
		job := *want
		if key, _ := object.Annotation(job.Object.GetAnnotations(), prefix, "update-policy"); key == "" {
			job.Policies.Update = component.UpdateRecreate
		}
		if key, _ := object.Annotation(job.Object.GetAnnotations(), prefix, "reconcile-policy"); key == "" {
			job.Policies.Reconcile = component.ReconcileOnObjectOrComponentChange
		}
		r.Wants[i] = &job
	}
	return &r
}

// ranWithoutRepeatPolicies reports whether an earlier version of the provider has run a Job in this revision, without
// the policies of [Rendered.withRepeatedJobs]. Adding them now would change its digest, and run it again.
func (req Request) ranWithoutRepeatPolicies(job *component.Want) bool {
	if req.Record == nil || req.Record.Revision != req.Release.Revision {
		return false // The component is new or gets a new revision, so the Job is due anyway.
	}
	// The record has a keyed hash of the manifest's digest, which StampWith computes. With the policies, that hash would
	// also cover a count of the component's changes, and would not match.
	item := req.Record.Find(job.ID)
	return item != nil && item.Digest == record.StampWith(req.Record.Key, job.Digest)
}
