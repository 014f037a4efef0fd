package preview

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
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

		if why := p.StillUsed()[claimKey]; (why != nil) != test.stays {
			t.Errorf("%s: the reason to keep the PVC is %v", name, why)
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
	absent := func(p *pruning) { p.Desired.Rendered.Unwanted = []*component.Want{{Key: options}} }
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

		if why := p.StillUsed()[test.leaving]; (why != nil) != test.stays {
			t.Errorf("%s: the reason to keep the object is %v", name, why)
		}
	}
}

func TestWhichUnknownFieldsCanKeepAnObject(t *testing.T) {
	for field, want := range map[string]bool{
		"/containers/0/envFrom/0/configMapRef/name":       true,
		"/containers/0/env/0/valueFrom/secretKeyRef/name": true,
		"/containers/0/envFrom/0/secretRef/optional":      true,
		"/volumes/0/secret/secretName":                    true,
		"/volumes/0/projected/sources/0/configMap/name":   true,
		"/volumes/0/persistentVolumeClaim/claimName":      true,
		"/imagePullSecrets/0/name":                        true,
		"/serviceAccountName":                             true,
		"/containers/0/image":                             false,
		"/containers/0/env/0/name":                        false,
	} {
		p := newPruning(nil)
		p.Component.Unresolved = []string{"NAME"}
		p.render(setKey, "{}")
		p.Desired.Rendered.Wants[0].Substituted = []object.Substituted{{Pointer: "/spec/template/spec" + field, Names: []string{"NAME"}}}
		d := describer{Component: p.Component, Rendered: p.Desired.Rendered}
		d.Planned.UnknownChange = map[string]bool{}

		d.markUnknownIfNeededMayStay([]string{"Service/n/web"})
		if d.Planned.UnknownChange[setKey] {
			t.Errorf("%s: no pod needs a Service", field)
		}
		d.markUnknownIfNeededMayStay([]string{"ConfigMap/n/options"})
		if got := d.Planned.UnknownChange[setKey]; got != want {
			t.Errorf("%s: the change is unknown: %t", field, got)
		}
	}
}
