package leave

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
)

func TestWhichMountedPVCsAPruneKeeps(t *testing.T) {
	const deployment, cronJob = "Deployment.apps/n/db", "CronJob.batch/n/dump"
	suspended := strings.Replace(cronJobWithClaim, `"jobTemplate"`, `"suspend":true,"jobTemplate"`, 1)
	deleted := func(p *pruning) {
		p.Baseline.Prior.Private.DataOwners = map[string]loss.Snapshot{claimKey: {DataOwner: loss.DataOwner{Gone: true}}}
	}

	for name, test := range map[string]struct {
		key, workload string
		change        func(*pruning)
		stays         bool
	}{
		"a Deployment mounts it":       {deployment, deploymentWithClaim, nil, true},
		"it has its own delete policy": {deployment, deploymentWithClaim, deleting(claimKey), false},
		"somebody has deleted it":      {deployment, deploymentWithClaim, deleted, false},
		"a CronJob mounts it":          {cronJob, cronJobWithClaim, nil, true},
		"the CronJob is suspended":     {cronJob, suspended, nil, true},
	} {
		p := newPruning(map[string]string{claimKey: "{}"})
		p.render(test.key, test.workload)
		if test.change != nil {
			test.change(p)
		}

		if fate := p.fates().ByKey()[claimKey]; (fate.Reason == Required) != test.stays {
			t.Errorf("%s: the reason to keep the PVC is %q", name, fate.Why())
		}
	}
}

func TestWhatAPruneKeepsForTheNextPod(t *testing.T) {
	const options, account = "ConfigMap/n/options", "ServiceAccount/n/runner"
	const reads = `"containers":[{"envFrom":[{"configMapRef":{"name":"options"}}]}]`
	optional := strings.Replace(reads, `"options"`, `"options","optional":true`, 1)
	withPods := func(kind, pod string) string {
		return `{"kind":"` + kind + `","spec":{"template":{"spec":{` + pod + `}}}}`
	}
	absent := func(p *pruning) { p.Manifests.Unwanted = []*component.Want{{Key: options}} }
	ofOthers := func(p *pruning) { p.item(options).OwnedByOthers = true }

	const web = "Deployment.apps/n/web"
	for name, test := range map[string]struct {
		leaving, key, workload string
		change                 func(*pruning)
		stays                  bool
	}{
		"a Deployment reads a ConfigMap": {options, web, withPods("Deployment", reads), nil, true},
		"the reference is optional":      {options, web, withPods("Deployment", optional), nil, false},
		"only one of two is optional": {
			options, web, withPods("Deployment", optional+`,"volumes":[{"configMap":{"name":"options"}}]`), nil, true,
		},
		"a Secret has the same name":       {"Secret/n/options", web, withPods("Deployment", reads), nil, false},
		"it is in another namespace":       {options, "Deployment.apps/other/web", withPods("Deployment", reads), nil, false},
		"only a Job reads it":              {options, "Job.batch/n/seed", withPods("Job", reads), nil, false},
		"its delete policy asks for it":    {options, web, withPods("Deployment", reads), deleting(options), false},
		"it must be absent":                {options, web, withPods("Deployment", reads), absent, false},
		"the component has only a patch":   {options, web, withPods("Deployment", reads), ofOthers, false},
		"the pods run as a ServiceAccount": {account, web, withPods("Deployment", `"serviceAccountName":"runner"`), nil, true},
		"a PVC moves into a template":      {"PersistentVolumeClaim/n/data-db-0", setKey, setWithClaim, nil, true},
	} {
		p := newPruning(map[string]string{test.leaving: "{}"})
		p.render(test.key, test.workload)
		if test.change != nil {
			test.change(p)
		}

		if fate := p.fates().ByKey()[test.leaving]; (fate.Reason == Required) != test.stays {
			t.Errorf("%s: the reason to keep the object is %q", name, fate.Why())
		}
	}
}
