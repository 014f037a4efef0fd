package engine_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// withTidyingHook returns a chart whose post- hook deletes its Job, and fails without it.
func withTidyingHook(t *testing.T) *errandStory {
	s := newErrandStory(t, errandJob)
	s.addHook(s.target.hook(afterEachDeployment, "get, delete"), func(as hookAccount) error {
		return as.remove(s.target.id, metav1.DeletePropagationBackground)
	})
	return s
}

// jobsOf applies a version, and returns the Jobs that this creates.
func (s *errandStory) jobsOf(version int) string {
	s.Helper()
	return strings.TrimPrefix(s.createdDuring(func() { s.deploy(version) }), "main ")
}

// Consul's chart does that with the Job server-acl-init.
func TestAJobThatAHookDeletesRunsWithEachUpgradeOnly(t *testing.T) {
	s := withTidyingHook(t)
	s.compare("target errand", s.jobsOf(1))
	s.edit("ConfigMap/main", `{"data": {"version": "edited"}}`)
	s.compare("", s.jobsOf(1))

	s.use(2)
	s.wantSays(s.mustPlan().Preview.Planned.Changes[s.place(s.target.id)], "ran again")
	s.compare("target errand", s.jobsOf(2))

	// The image of an existing Job could not change.
	s.target.body = strings.Replace(s.target.body, "image: app", "image: successor", 1)
	s.compare("target errand", s.jobsOf(3))
	s.mustDestroy()
}

func TestAnUpgradeThatContinuesAfterItsHookDoesNotRepeatTheJob(t *testing.T) {
	s := withTidyingHook(t)
	failures := make(chan error, 1)
	failures <- errors.New("the application does not answer yet")
	close(failures)
	s.addHook(workingHook{name: "verify", events: "post-upgrade", weight: 5}, func(hookAccount) error { return <-failures })
	s.deploy(1)

	s.use(2)
	_, err := s.apply()
	s.wantError(err, "verify")
	s.compare("verify", s.jobsOf(2))
}

func TestAJobThatARollbackHasEndedStaysAwayDespiteAHook(t *testing.T) {
	s := newErrandStory(t, errandJob)
	s.component.Defaults.Update = component.UpdateRecreateIfImmutable
	s.component.OnNotReady = component.NotReadyRollsBack
	s.addHook(s.target.hook("post-upgrade", "get, list"), doNothing)
	s.deploy(1)

	next := errandChart{target: s.target}
	next.target.body = withFailingPods(strings.Replace(s.target.body, "spec: {", "spec: {backoffLimit: 0, ", 1))
	s.component.Source = next.files(s.rig, 2, s.hooks)
	_, err := s.apply()
	s.wantError(err, "rolled back")
	s.compare(true, s.live(s.target.id) == nil)

	s.compare("errand", s.jobsOf(3))
}

// withReplacingHook installs a StatefulSet, and prepares an upgrade that changes its immutable service name.
func withReplacingHook(t *testing.T, verbs string, work func(*errandStory, hookAccount) error) *errandStory {
	s := newErrandStory(t, errandWorkloads[1])
	s.addHook(s.target.hook("pre-upgrade", verbs), func(as hookAccount) error { return work(s, as) })
	s.deploy(1)
	s.target.body = strings.Replace(s.target.body, "spec: {", "spec: {serviceName: headless, ", 1)
	s.use(2)
	return s
}

// Pulsar's hook deletes its StatefulSets without their pods.
func TestTheRefusalOfAnImmutableChangeNamesTheHookThatMakesRoom(t *testing.T) {
	s := withReplacingHook(t, "get, delete", func(s *errandStory, as hookAccount) error {
		err := as.remove(s.target.id, metav1.DeletePropagationOrphan)
		s.eventually("the StatefulSet is gone", func() bool { return s.live(s.target.id) == nil })
		return err
	})
	s.wantRefused("The hook Job.batch/NAMESPACE/errand may delete the object", "may avoid any downtime", "recreate-if-immutable")

	pod := s.mustLive("Pod/target-0").GetUID()
	s.unannounced = []string{s.place(s.target.id)} // The hook does the deletion.
	s.component.Defaults.Update = component.UpdateRecreateIfImmutable
	s.deploy(2)
	s.compare("headless", s.field(s.target.id, "spec.serviceName"))
	s.compare(pod, s.mustLive("Pod/target-0").GetUID())
}

func TestTheRightToDeleteSilencesNoRefusal(t *testing.T) {
	t.Parallel()
	for verbs, isNamed := range map[string]bool{"get, delete": true, `"*"`: false, "get, patch": false} {
		t.Run(verbs, func(t *testing.T) {
			s := withReplacingHook(t, verbs, func(*errandStory, hookAccount) error { return nil })
			s.wire.clear()
			_, err := s.apply()
			s.wantError(err, "immutable field", "ends all its pods")
			s.compare(isNamed, strings.Contains(full(err), "errand"))
			s.compare([]string(nil), s.wire.all(writes))

			s.target = errandWorkloads[1]
			s.use(1)
			s.wantNothingToDo()
		})
	}
}

// One hook of Consul's chart creates an instance of its CRD, and a pre-delete hook deletes that.
// The parts share the name of the CRD, so they run one after the other.
func TestWhatConsulsHookHasCreatedDoesNotBlockItsCRD(t *testing.T) {
	t.Parallel()
	const (
		resource = "gatewayclassconfigs.consul.hashicorp.com"
		kind     = "GatewayClassConfig.consul.hashicorp.com/"
		config   = "{apiVersion: consul.hashicorp.com/v1, kind: GatewayClassConfig, metadata: {name: %s}, spec: {}}"
	)
	definition := schemalessType("GatewayClassConfig", "consul.hashicorp.com")
	addingHook := func(r *rig) string {
		r.leaves(r.parse(definition)[0])
		hook := workingHook{name: "add", events: "post-install", verbs: "create", resource: resource}
		return r.giveWork(hook, func(as hookAccount) error {
			return as.create("consul-k8s-control-plane", r.parse(fmt.Sprintf(config, "consul-api-gateway"))[0])
		})
	}

	t.Run("in the destroy of the chart", func(t *testing.T) {
		r := newRig(t)
		hook := workingHook{name: "tidy", events: "pre-delete", verbs: "delete", resource: resource}
		tidyingHook := r.giveWork(hook, func(as hookAccount) error {
			return as.remove(kind+"consul-api-gateway", metav1.DeletePropagationBackground)
		})
		s := r.chartStory("c", "---\n"+definition+addingHook(r)+tidyingHook)
		s.mustApply()

		// The hook could delete data, so it must not run before the safeguard has passed.
		r.create(fmt.Sprintf(config, "of-a-user"))
		r.compare("", r.createdDuring(func() { r.wantError(s.destroy(), "of-a-user") }))
		r.mustLive(kind + "consul-api-gateway")

		r.remove(kind + "of-a-user")
		r.wantSays(s.deletionWarnings(), "consul-api-gateway")
		r.compare("tidy", r.createdDuring(s.mustDestroy))
	})

	t.Run("another component with the CRD names it", func(t *testing.T) {
		r := newRig(t)
		crds := r.story("crds", configMap("own")+"\n---\n"+deletable(definition))
		crds.mustApply()
		chart := r.chartStory("c", addingHook(r))
		chart.mustApply()

		crds.write(configMap("own"))
		r.wantSays(crds.planWarnings(), "consul-api-gateway")

		crds.write(configMap("own") + "\n---\n" + definition)
		r.wantSays(crds.deletionWarnings(), "consul-api-gateway")
		crds.mustDestroy()
		chart.mustDestroy()
	})
}
