package plan

import (
	"cmp"
	"context"
	"errors"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/check"
)

// Continue plans the rest of a running apply again, once an earlier wave has exported a value that later ones use,
// such as the address of a Service. rec is the record as the apply has changed it so far. done are the objects that
// are applied already. They stay as they were planned.
func (pl Planner) Continue(
	ctx context.Context, p *Plan, rec *record.Record, exports map[string]string, done map[object.ID]bool,
) (*Plan, error) {
	req := p.Preview.Request()
	// Comparisons need the record from before the apply. If this is the second replan, Initial has it already.
	req.Initial = cmp.Or(req.Initial, req.Record)
	req.Record = rec
	req.Continued = true
	pl.Previewer.FoundExports = exports

	// The templates must see the same kinds as in the plan, even if an earlier wave has installed CRDs.
	v, err := pl.Previewer.WithCapabilities(p.Preview.Capabilities).WithoutRediscovery(ctx, req)
	if err != nil {
		return nil, err
	}

	// Terraform refuses a result that differs from a known planned value. So the known entries of the attribute
	// "changes" keep their text.
	approved := p.Preview.Planned.KnownChanges()
	for key, text := range approved {
		if _, stays := v.Planned.Changes[key]; stays {
			v.Planned.Changes[key] = text
		}
	}

	// The awaited objects are those of others, with the reconcile policy never.
	awaited, readErr := check.ReadAwaited(ctx, pl.Access, v, false)
	options := Options{Apply: true, Approved: approved, ApprovedLosses: p.approvedLosses}
	result, err := pl.Run(ctx, check.Request{
		Preview:  v,
		Options:  options,
		Others:   awaited,
		Replaced: p.Replaced,
		Done:     done,
	})

	// Only the live objects tell whether a new object is created or adopted.
	v.Planned = v.Planned.WithAdoptions(result.Changes, approved)
	continued := &Plan{
		Preview:        v,
		Checked:        result,
		Replaced:       p.Replaced,
		approvedLosses: p.approvedLosses,
	}
	return continued, errors.Join(readErr, err)
}
