package preview

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
)

func TestWhichMountedPVCsAPruneKeeps(t *testing.T) {
	const deployment, cronJob = "Deployment.apps/n/db", "CronJob.batch/n/dump"
	suspended := strings.Replace(cronJobWithClaim, `"jobTemplate"`, `"suspend":true,"jobTemplate"`, 1)
	ownPolicy := func(p *pruning) { p.item(claimKey).DeleteExplicit = true }
	deleted := func(p *pruning) {
		p.Baseline.Prior.Private.DataOwners = map[string]loss.Snapshot{claimKey: {DataOwner: loss.DataOwner{Gone: true}}}
	}

	for name, test := range map[string]struct {
		key, workload string
		change        func(*pruning)
		stays         bool
	}{
		"a Deployment mounts it":       {deployment, deploymentWithClaim, nil, true},
		"it has its own delete policy": {deployment, deploymentWithClaim, ownPolicy, false},
		"somebody has deleted it":      {deployment, deploymentWithClaim, deleted, false},
		"a CronJob mounts it":          {cronJob, cronJobWithClaim, nil, true},
		"the CronJob is suspended":     {cronJob, suspended, nil, false},
	} {
		p := newPruning(map[string]string{claimKey: "{}"})
		p.render(test.key, test.workload)
		if test.change != nil {
			test.change(p)
		}

		if why := p.StillUsed()[claimKey]; (why != "") != test.stays {
			t.Errorf("%s: the reason to keep the PVC is %q", name, why)
		}
	}
}
