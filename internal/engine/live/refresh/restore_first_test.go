package refresh

import (
	"slices"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichComponentsNeedARestore(t *testing.T) {
	type items = []record.Item
	hook := itemOf(job, asHook)
	isGone := func(r *refresher) { r.result.Gone = true }
	hasRecord := func(r *refresher) { r.in.Lost = false }
	with := func(rest remains) circumstance { return func(r *refresher) { r.remains = rest } }
	shows := func(key string) circumstance { return func(r *refresher) { r.result.StateJSON[key] = "{}" } }
	for name, c := range map[string]struct {
		items items
		under circumstance
		want  bool
	}{
		"a workload with a PVC is gone":         {items{itemOf(web), itemOf(data)}, asUsual, true},
		"its ConfigMap is left":                 {items{itemOf(web), itemOf(data), itemOf(settings)}, shows(settings), true},
		"the record is left":                    {items{itemOf(web), itemOf(data)}, hasRecord, false},
		"the workload is left":                  {items{itemOf(web), itemOf(data)}, with(remains{workload: true}), false},
		"the PVC belongs to others":             {items{itemOf(web), itemOf(data, ofOthers)}, asUsual, false},
		"the workload only mounts a PVC":        {items{itemOf(web, planned(mountsData))}, asUsual, false},
		"a StatefulSet has templates":           {items{itemOf(db, planned(hasTemplate))}, asUsual, true},
		"only its PVCs tell of the templates":   {items{itemOf(db, withoutJSON)}, with(remains{pvc: true}), true},
		"the hooks of an upgrade would run":     {items{itemOf(web), hook}, asUsual, true},
		"the hooks of a new installation run":   {items{itemOf(web), hook}, isGone, false},
		"a PVC without workloads is gone":       {items{itemOf(data), itemOf(role)}, shows(role), true},
		"that PVC is left":                      {items{itemOf(data)}, shows(data), false},
		"that PVC is left, but is not shown":    {items{itemOf(data)}, with(remains{unshown: map[object.ID]bool{testinput.ID(data): true}}), false},
		"only an object of others is left":      {items{itemOf(data), itemOf(settings, ofOthers)}, shows(settings), true},
		"all objects are outside of namespaces": {items{itemOf(role), hook}, asUsual, false},
	} {
		r := refresherOf(c.items...)
		all(recordIsLost, c.under)(r)
		if got := r.needsRestore(); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestTheAdviceForALostRecord(t *testing.T) {
	const (
		isLost      = "is lost: restore its backup first"
		startAgain  = "terraform state rm"
		keepData    = "skip_hooks = true"
		recreatesIt = "The next apply recreates it"
		earlier     = "an earlier warning"
	)
	isChart := func(r *refresher) { r.in.Prior.Private.Capabilities.KubeVersion = "v1.34.0" }
	isGone := func(r *refresher) { r.result.Gone = true }
	isSuspended := func(r *refresher) { r.in.Prior.Status = record.StatusSuspended }
	hasNoPVC := func(r *refresher) { r.in.Record.Inventory = r.in.Record.Inventory[:1] }
	with := func(rest remains) circumstance { return func(r *refresher) { r.remains = rest } }
	runs := with(remains{workload: true})
	operatorHas := func(pvcs ...loss.PVC) circumstance {
		return func(r *refresher) {
			r.result.DataOwners[widget] = loss.Snapshot{DataOwner: loss.DataOwner{ID: testinput.ID(widget), PVCs: pvcs}}
		}
	}
	for name, c := range map[string]struct {
		under       circumstance
		lostSecrets []string
		want        []string
	}{
		"only the record is lost":        {runs, nil, []string{earlier, recreatesIt}},
		"the component is suspended":     {all(runs, isSuspended), nil, []string{earlier, "without suspend"}},
		"a Secret is lost, too":          {runs, []string{login}, []string{earlier, "has lost 1 Secret"}},
		"plain manifests are lost":       {asUsual, []string{login}, []string{earlier, isLost}},
		"a chart is lost":                {all(isChart, operatorHas()), nil, []string{earlier, isLost, startAgain}},
		"its PVC is left":                {all(isChart, with(remains{pvc: true})), nil, []string{earlier, isLost, keepData}},
		"its volume is left":             {all(isChart, with(remains{otherData: true})), nil, []string{earlier, isLost, keepData}},
		"the PVC of an operator is left": {all(isChart, operatorHas(loss.PVC{})), nil, []string{earlier, isLost, keepData}},
		"nothing of a chart is left":     {all(isChart, isGone), nil, []string{isLost}},
		"it has never had any data":      {all(isChart, isGone, hasNoPVC), nil, nil},
	} {
		r := refresherOf(itemOf(web), itemOf(data))
		r.result.Warnings = []fault.Warning{{Title: earlier}}
		all(recordIsLost, c.under)(r)
		r.warnOfLostRecord(c.lostSecrets)

		text := textOf(r.result.Warnings)
		for _, part := range []string{isLost, startAgain, keepData, recreatesIt, earlier, "without suspend", "has lost 1 Secret"} {
			if says := strings.Contains(text, part); says != slices.Contains(c.want, part) {
				t.Errorf("%s: the warnings say %q: %t", name, part, says)
			}
		}
	}
}
