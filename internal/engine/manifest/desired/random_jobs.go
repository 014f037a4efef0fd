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

// randomJobs returns the Jobs of a chart whose names depend on a generated value or on the clock.
// With Helm, each upgrade creates such a Job again.
func (s *selfLookups) randomJobs(ctx context.Context, out *spec.Output) []object.ID {
	var jobs []object.ID
	for _, manifest := range out.Manifests {
		if manifest.Hook == nil && manifest.ID().GroupKind() == object.JobKind {
			jobs = append(jobs, manifest.ID())
		}
	}
	if len(jobs) == 0 || out.ChartName == "" || len(out.Generated) == 0 {
		return nil
	}
	// Certificates stay, because they are slow to generate.
	other := s.in
	other.Secrets.Alternatives = nil
	other.Generated = only(out.Generated, generated.Certificates(out.Generated))
	again, err := sandbox.Render(ctx, other)
	if err != nil || again == nil {
		return nil
	}
	known := again.IDs()
	return slices.DeleteFunc(jobs, func(id object.ID) bool {
		return known[id] && again.Nondeterministic[id] != component.NondeterministicIdentity
	})
}

// withRepeatedJobs gives Jobs with random names the policies of an upgrade hook, unless annotations
// say otherwise. They keep their names, so that plans stay known.
func (r Rendered) withRepeatedJobs(req Request, prefix string) *Rendered {
	r.Wants = slices.Clone(r.Wants)
	for i, want := range r.Wants {
		if !slices.Contains(r.randomJobs, want.Rendered) || req.ranUnrepeated(want) {
			continue
		}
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

// ranUnrepeated reports whether a Job of this revision has run without these policies, under an earlier
// format of the record. They would change its digest, and run it again.
func (req Request) ranUnrepeated(job *component.Want) bool {
	if req.Record == nil || req.Record.Revision != req.Release.Revision {
		return false
	}
	item := req.Record.Find(job.ID)
	return item != nil && item.Digest == record.StampWith(req.Record.Key, job.Digest)
}
