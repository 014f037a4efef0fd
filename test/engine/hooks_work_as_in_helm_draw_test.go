package engine_test

import (
	"fmt"
	"math/rand/v2"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// errandWork is what the hook of a drawn chart does to an object of that chart, its target.
type errandWork string

const (
	errandPatches  errandWork = "patch"
	errandApplies  errandWork = "apply"
	errandReplaces errandWork = "replace"
	errandDeletes  errandWork = "delete"
	errandScales   errandWork = "scale"
	errandIdles    errandWork = "nothing"
)

// errandMishap is what happens in the first upgrade.
type errandMishap string

const (
	noErrandMishap     errandMishap = "none"
	hotfixBeforeErrand errandMishap = "a hotfix before the hook"
	hotfixAfterErrand  errandMishap = "a hotfix after the hook"
	errandRolledBack   errandMishap = "a rollback"
	killedBeforeErrand errandMishap = "a kill before the hook"
	killedDuringErrand errandMishap = "a kill during the hook"
)

// errandDetour is a further step in the life of a chart whose post- hook may edit the target.
type errandDetour string

const (
	noErrandDetour errandDetour = "none"
	errandTakeover errandDetour = "a takeover from Helm"
	errandRepair   errandDetour = "a repair"
	errandRetry    errandDetour = "a retry after a later hook has failed"
	errandDropped  errandDetour = "a dropped hook"
)

// errandTarget is a kind of object with a gate: a field that its manifest leaves open, and that a hook can close.
type errandTarget struct {
	id, resource  string
	isClusterWide bool
	// body is the manifest without its metadata.
	body string
	// gate is a JSON pointer, and closed the value that the hook sets there.
	gate, closed string
}

const (
	errandPods = `replicas: 1, selector: {matchLabels: {app: target}},
  template: {metadata: {labels: {app: target}}, spec: {containers: [{name: c, image: app}]}}`
	gateAnnotation = "/metadata/annotations/gate"
)

var (
	errandWorkloads = []errandTarget{
		{
			id:       "Deployment.apps/NAMESPACE/target",
			resource: "deployments.apps",
			body:     "apiVersion: apps/v1, kind: Deployment, spec: {" + errandPods + "}",
			gate:     gateAnnotation,
			closed:   "closed",
		},
		{
			id:       "StatefulSet.apps/NAMESPACE/target",
			resource: "statefulsets.apps",
			body:     "apiVersion: apps/v1, kind: StatefulSet, spec: {" + errandPods + "}",
			gate:     gateAnnotation,
			closed:   "closed",
		},
	}
	errandJob = errandTarget{
		id:       "Job.batch/NAMESPACE/target",
		resource: "jobs.batch",
		body:     "apiVersion: batch/v1, kind: Job, spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: app}]}}}",
		gate:     gateAnnotation,
		closed:   "closed",
	}
	errandConfigMap = errandTarget{
		id:       "ConfigMap/NAMESPACE/target",
		resource: "configmaps",
		body:     "apiVersion: v1, kind: ConfigMap, data: {gate: open}",
		gate:     "/data/gate",
		closed:   "closed",
	}
	errandSecret = errandTarget{
		id:       "Secret/NAMESPACE/target",
		resource: "secrets",
		body:     "apiVersion: v1, kind: Secret, data: {gate: d2lkZS1vcGVu}",
		gate:     "/data/gate",
		closed:   "dGlnaHRseS1zaHV0",
	}
	errandWebhook = errandTarget{
		id:            "ValidatingWebhookConfiguration.admissionregistration.k8s.io/NAMESPACE",
		resource:      "validatingwebhookconfigurations.admissionregistration.k8s.io",
		isClusterWide: true,
		body: `apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration,
  webhooks: [{name: check.GROUP, failurePolicy: Ignore, sideEffects: None, admissionReviewVersions: [v1],
    clientConfig: {service: {name: check, namespace: NAMESPACE}}}]`,
		gate:   "/webhooks/0/failurePolicy",
		closed: "Fail",
	}
	errandCRD = errandTarget{
		id:            "CustomResourceDefinition.apiextensions.k8s.io/drivers.GROUP",
		resource:      "customresourcedefinitions.apiextensions.k8s.io",
		isClusterWide: true,
		body: `apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition,
  spec: {group: GROUP, scope: Cluster, names: {kind: Driver, plural: drivers},
    versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, description: open}}}]}`,
		gate:   "/spec/versions/0/schema/openAPIV3Schema/description",
		closed: "closed",
	}
)

// manifest returns the object with a label for its version. A hotfix changes the annotation "level".
func (o errandTarget) manifest(version int) string {
	name := o.id[strings.LastIndex(o.id, "/")+1:]
	return fmt.Sprintf("\n---\n{metadata: {name: %s, labels: {edition: v%d}, annotations: {gate: open, level: info}},\n  %s}\n",
		name, version, o.body)
}

// hook returns a hook that may use some verbs on the object.
func (o errandTarget) hook(events, verbs string) workingHook {
	return workingHook{
		name:          "errand",
		events:        events,
		verbs:         verbs,
		resource:      o.resource,
		isClusterWide: o.isClusterWide,
	}
}

func (o errandTarget) closeGate(as hookAccount) error { return as.patch(o.id, o.gate, o.closed) }

func (o errandTarget) isClosed(live *unstructured.Unstructured) bool {
	value, _ := jsonvalue.ValueAt(live.Object, o.gate)
	return value == o.closed
}

const levelHotfix = `{"metadata": {"annotations": {"level": "debug"}}}`

// errandChart is a drawn chart with a hook that works on one of its objects.
type errandChart struct {
	events string
	// isOperator gives the hook every verb, as the borrowed account of an operator has. Otherwise, it has only its own.
	isOperator bool
	work       errandWork
	target     errandTarget
	// isInCRDs puts a CRD into the folder crds/.
	isInCRDs bool
	// changesTarget means that each version has another manifest of the target.
	changesTarget bool
	mishap        errandMishap
	detour        errandDetour
	// reapplies means that the reapply interval has passed at each apply.
	reapplies bool
}

func drawErrandChart(random *rand.Rand) errandChart {
	const always = "post-install,post-upgrade"
	c := errandChart{
		events: oneOf(random, always, always, always, "post-upgrade", "post-install",
			"pre-upgrade", "pre-install,pre-upgrade", "pre-delete"),
		isOperator: random.IntN(4) == 0,
		work: oneOf(random, errandPatches, errandPatches, errandApplies, errandApplies, errandReplaces, errandReplaces,
			errandDeletes, errandDeletes, errandScales, errandIdles),
		changesTarget: random.IntN(2) == 0,
		mishap: oneOf(random, noErrandMishap, noErrandMishap, hotfixBeforeErrand, hotfixAfterErrand, errandRolledBack,
			killedBeforeErrand, killedDuringErrand),
	}

	targets := []errandTarget{oneOf(random, errandWorkloads...), errandJob, errandConfigMap, errandSecret, errandWebhook}
	switch {
	case c.work == errandScales:
		targets = errandWorkloads
	case c.work == errandDeletes:
		// Charts delete Jobs most often. None deletes its CRD, which would take the instances along.
		targets = append(targets, errandJob, errandJob)
	case c.events != "pre-delete":
		targets = append(targets, errandCRD, errandCRD)
	}
	c.target = oneOf(random, targets...)
	c.isInCRDs = c.target == errandCRD && random.IntN(3) > 0
	c.reapplies = random.IntN(2) == 0

	if c.mishap == killedDuringErrand && !strings.Contains(c.events, "upgrade") {
		c.mishap = killedBeforeErrand
	}

	c.detour = noErrandDetour
	if c.isMeantToEdit() && c.target != errandCRD {
		c.detour = oneOf(random, errandTakeover, errandRepair, errandRetry, errandDropped)
	}
	return c
}

func (c errandChart) String() string {
	return fmt.Sprintf("%s of %s at %s, operator: %t, in crds/: %t, changing: %t, reapplies: %t, mishap: %s, detour: %s",
		c.work, c.target.resource, c.events, c.isOperator, c.isInCRDs, c.changesTarget, c.reapplies, c.mishap, c.detour)
}

func (c errandChart) isPost() bool { return strings.HasPrefix(c.events, "post-") }

// isMeantToEdit reports whether the chart has a post- hook whose role is made for changing the target.
func (c errandChart) isMeantToEdit() bool {
	return c.isPost() && !c.isOperator && c.work != errandDeletes && c.work != errandScales
}

// edition returns the version of the target that a version of the chart has.
func (c errandChart) edition(version int) int {
	if c.changesTarget {
		return version
	}
	return 1
}

// files returns a version of the chart, with the manifests of its hooks.
func (c errandChart) files(r *rig, version int, hooks string) source.Files {
	files := source.Files{
		"Chart.yaml":           fmt.Sprintf("{apiVersion: v2, name: app, version: %d.0.0}", version),
		"templates/main.yaml":  fmt.Sprintf("---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: main}, data: {version: v%d}}", version),
		"templates/hooks.yaml": r.place(hooks),
	}
	folder := "templates"
	if c.isInCRDs {
		folder = "crds"
	}
	files[folder+"/target.yaml"] = r.place(c.target.manifest(c.edition(version)))
	return files
}

// errand returns the hook that works on the target.
func (c errandChart) errand() workingHook {
	verbs := map[errandWork]string{
		errandPatches:  "get, patch",
		errandApplies:  "get, patch",
		errandReplaces: "get, update",
		errandDeletes:  "get, delete",
		errandScales:   "patch",
		errandIdles:    "get, patch, update, delete",
	}[c.work]
	if c.isOperator {
		verbs = `"*"`
	}

	hook := c.target.hook(c.events, verbs)
	if c.work == errandScales {
		hook.resource = strings.Replace(hook.resource, ".", "/scale.", 1)
	}
	return hook
}

// hotfix returns a hook without rights, which marks the moment at which a person edits the target.
func (c errandChart) hotfix() workingHook {
	hook := workingHook{name: "moment", events: "post-upgrade", weight: 5}
	if strings.Contains(c.events, "pre-upgrade") {
		hook.events = "pre-upgrade"
	}
	if c.mishap == hotfixBeforeErrand {
		hook.weight = -5
	}
	return hook
}

// do does the work of the hook in a version of the chart. Like the scripts of real charts, it skips a missing object.
func (c errandChart) do(as hookAccount, version int) error {
	target := c.target
	file := target.manifest(c.edition(version))
	closed := func(obj *unstructured.Unstructured) *unstructured.Unstructured {
		jsonvalue.SetValueAt(obj.Object, target.gate, target.closed)
		return obj
	}

	var err error
	switch isCRD := target == errandCRD; {
	case as.rig.live(target.id) == nil:
	case c.work == errandPatches:
		err = target.closeGate(as)
	case c.work == errandApplies:
		// The hook leaves a hotfix alone. For a CRD, it has the chart's own file.
		obj := as.rig.parse(strings.Replace(file, ", level: info", "", 1))[0]
		if !isCRD {
			obj = closed(obj)
		}
		err = as.apply(obj)
	case c.work == errandReplaces && isCRD:
		err = as.replaceWithFile(target.id, file)
	case c.work == errandReplaces:
		err = as.replace(target.id, closed)
	case c.work == errandDeletes:
		err = as.remove(target.id, metav1.DeletePropagationBackground)
	case c.work == errandScales && c.isPost():
		err = as.scale(target.id, 2)
	case c.work == errandScales:
		// Charts stop their workloads for a migration.
		err = as.scale(target.id, 0)
	}
	return err
}
