package engine_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// databaseConfig is the configuration of a component with a StatefulSet, a claim, a hook with a claim and a
// custom resource that owns claims.
type databaseConfig struct {
	// pruned means that the StatefulSet is not in the manifests.
	pruned bool
	// replicas is 0 if the manifest leaves them to others. size is that of the claims, in Gi.
	replicas, size, image int
	// policy is the content of persistentVolumeClaimRetentionPolicy.
	policy string
	// claim is "listed", "purged", or empty if the manifests have no claim.
	claim string
	// hook are the events of the hook; empty for none.
	hook    string
	stopped bool
	// custom is the update policy of the custom resource; empty if the manifests have none.
	custom string
	app    appConfig
}

const historyClaim = "{accessModes: [ReadWriteOnce], resources: {requests: {storage: %dGi}}}"

// template returns the manifests. If fails is set, their last wave goes to a namespace that does not exist.
func (c databaseConfig) template(fails bool) string {
	parts := []string{settings}
	claim := func(name, annotations string) {
		parts = append(parts, fmt.Sprintf("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s, annotations: {%s}}, spec: "+
			historyClaim+"}", name, annotations, 1))
	}
	if !c.pruned {
		more := ""
		if c.replicas > 0 {
			more += fmt.Sprintf("replicas: %d, ", c.replicas)
		}
		if c.policy != "" {
			more += "persistentVolumeClaimRetentionPolicy: {" + c.policy + "}, "
		}
		parts = append(parts, fmt.Sprintf(`{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {%s serviceName: db,
  selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}},
    spec: {containers: [{name: db, image: "db:%d", envFrom: [{secretRef: {name: login}}]}]}},
  volumeClaimTemplates: [{metadata: {name: data}, spec: `+historyClaim+"}]}}", more, c.image, c.size), lazyLogin)
	}
	switch c.claim {
	case "listed":
		claim("files", asksForDeletion)
	case "purged":
		claim("files", asksForDeletion+", terraform-provider-component/purge-order: '0'")
	}
	if c.custom != "" {
		parts = append(parts, fmt.Sprintf("{apiVersion: %s/v1, kind: Database, spec: {image: %d}, metadata: {name: orders, "+
			"annotations: {terraform-provider-component/update-policy: %s, %s}}}", historyGroup, c.image, c.custom, asksForDeletion))
	}
	if c.hook != "" {
		policy := ", helm.sh/hook-delete-policy: 'before-hook-creation,hook-succeeded'"
		claim("backup", "helm.sh/hook: '"+c.hook+"', helm.sh/hook-weight: '-1'"+policy)
		parts = append(parts, strings.TrimPrefix(hookJob("dump", c.hook, policy), "\n---\n"))
	}
	if fails {
		parts = append(parts, configMap("last, namespace: NAMESPACE-absent, annotations: {terraform-provider-component/apply-order: '1'}"))
	}
	return strings.Join(parts, "\n---\n") + c.app.manifests()
}

// appConfig is a second workload of a history, which changes its name and its volume.
type appConfig struct {
	name   string
	volume appVolume
	image  int
}

type appVolume string

const (
	fromTemplate  appVolume = "template"
	ownClaim      appVolume = "own claim"
	existingClaim appVolume = "existing claim"
	withoutClaim  appVolume = "none"
)

// manifests returns the workload, and a Secret of the same name that its pods read.
func (c appConfig) manifests() string {
	app := strings.Replace(map[appVolume]string{
		fromTemplate:  setWithClaims(c.name),
		ownClaim:      uploadsClaim + mounting(c.name, "uploads"),
		existingClaim: mounting(c.name, "uploads"),
		withoutClaim:  workload("Deployment", c.name, ""),
	}[c.volume], "app:1", fmt.Sprint("app:", c.image), 1)
	return readingSecret(c.name, app) + vendorToken(c.name)
}

// databaseStep is one command of Terraform, and what happens around it.
type databaseStep struct {
	// policy is set on the live StatefulSet before the plan, by the field manager in manager.
	policy, manager string
	// scale are the replicas that others set before the plan; 0 for none.
	scale int
	// late is the number of replicas that others add between plan and apply.
	late int
	// lateClaim means that the operator gives the custom resource another claim between plan and apply.
	lateClaim bool
	// deletesClaim means that somebody deletes a mounted claim before the plan.
	deletesClaim bool
	config       databaseConfig
	// destroys makes the command a destroy. rollsBack makes it an apply that fails and rolls back.
	destroys, rollsBack bool
	mishap              mishap
	// reverts means that the user returns to the former configuration if the apply fails. Claims cannot
	// shrink, so the size stays.
	reverts bool
}

func (s databaseStep) String() string {
	var parts []string
	add := func(condition bool, format string, args ...any) {
		if condition {
			parts = append(parts, fmt.Sprintf(format, args...))
		}
	}
	add(s.policy != "", "%s sets {%s}", s.manager, s.policy)
	add(s.scale > 0, "others scale to %d", s.scale)
	add(s.deletesClaim, "somebody deletes a mounted claim")
	add(s.destroys, "destroy")
	add(!s.destroys, "apply %+v", s.config)
	add(s.late > 0, "others add %d replicas after the plan", s.late)
	add(s.lateClaim, "the operator adds a claim after the plan")
	add(s.rollsBack, "the last wave fails and is rolled back")
	add(s.mishap.kind != "", "%s", s.mishap)
	add(s.reverts, "a failure is reverted")
	return strings.Join(parts, "; ")
}

// databaseDice draws the steps of a history. They depend only on the seed.
type databaseDice struct{ *rand.Rand }

func (d databaseDice) oneIn(n int) bool { return d.IntN(n) == 0 }

func (d databaseDice) policy() string {
	return anyOf(d, "whenScaled: Delete", "whenDeleted: Delete", "whenScaled: Delete, whenDeleted: Delete",
		"whenScaled: Delete, whenDeleted: Retain", "whenScaled: Retain, whenDeleted: Retain")
}

func (d databaseDice) hook() string {
	return anyOf(d, "", "pre-delete", "post-delete", "pre-install,pre-upgrade", "post-upgrade")
}

// addCustom draws what happens to the custom resource in each step.
func (d databaseDice) addCustom(steps []databaseStep) {
	custom := "ssa-override"
	for i := range steps {
		steps[i].config.custom, steps[i].lateClaim = custom, i > 0 && d.oneIn(3)
		if d.oneIn(2) {
			custom = anyOf(d, "", "", "ssa-override", "recreate")
		}
	}
}

// others draws what others do to the StatefulSet.
func (d databaseDice) others(step *databaseStep) {
	if d.oneIn(4) {
		// An update reclaims the fields of kubectl, but not those of an operator.
		step.policy, step.manager = d.policy(), anyOf(d, "kubectl-edit", "operator")
	}
	if d.oneIn(3) {
		step.scale = anyOf(d, 1, 2, 3, 3)
	}
	if d.oneIn(6) {
		step.late = 1
	}
}

// change draws one change of a configuration.
func (d databaseDice) change(c databaseConfig) databaseConfig {
	if c.pruned && d.oneIn(2) || c.stopped && d.oneIn(2) {
		c.pruned, c.stopped = false, false
		return c
	}
	switch d.IntN(16) {
	case 0, 1, 2:
		c.stopped = !c.stopped
	case 3, 4, 5:
		c.replicas = (c.replicas + 1 + d.IntN(3)) % 4
	case 6, 7, 8:
		c.size++
	case 9, 10:
		c.policy = anyOf(d, "", d.policy(), d.policy())
	case 11:
		c.pruned = !c.pruned
	case 12, 13:
		c.claim = map[string]string{"": "listed", "listed": anyOf(d, "", "purged"), "purged": anyOf(d, "", "listed")}[c.claim]
	case 14:
		c.hook = d.hook()
	default:
		c.image++
	}
	return c
}

// mishap draws any request of a command. Those after a write of the StatefulSet are more likely.
func (d databaseDice) mishap() mishap {
	m := mishap{kind: anyOf(d, killedBefore, killedAfter, interrupted, failsBefore, failsAfter)}
	m.from = anyOf(d, fromStart, fromWrite, fromSet)
	switch m.from {
	case fromSet:
		m.offset = d.IntN(6)
	default:
		m.offset = d.IntN(d.IntN(60) + 1)
	}
	return m
}

const (
	historySet    = "StatefulSet.apps/db"
	claimOfSet    = "PersistentVolumeClaim/data-db-0"
	historyGroup  = "history.example"
	historyCustom = "Database." + historyGroup + "/orders"
)

// fate is what may happen to an object that a removal would take along.
type fate string

const (
	mustSurvive fate = "blocks"
	mustBeNamed fate = "named"
	// followsOwner needs no name if its owner is gone, too.
	followsOwner fate = "child"
	// isRemoved is for the objects of the manifests.
	isRemoved fate = "own"
)

// bystander is an object that others create beside the component.
type bystander struct {
	// id and owner have the form "Kind/name".
	id, owner, writer, annotation string
	fate                          fate
}

// chain draws a claim that descends from an object through up to three others.
func (d databaseDice) chain(owner, name, annotation string, ofClaim fate) (links []bystander) {
	for i := range d.IntN(4) {
		link := bystander{id: anyOf(d, "Database/", "ConfigMap/") + name + strings.Repeat("-child", i+1), owner: owner, writer: "operator", fate: followsOwner}
		links, owner = append(links, link), link.id
	}
	return append(links, bystander{id: "PersistentVolumeClaim/" + name, owner: owner, writer: "operator", annotation: annotation, fate: ofClaim})
}

// lazyLogin calls no random function if it finds its Secret, like the charts of Bitnami.
const lazyLogin = `{{ $live := lookup "v1" "Secret" .Release.Namespace "login" }}
{apiVersion: v1, kind: Secret, metadata: {name: login},
  data: {password: "{{ if $live }}{{ $live.data.password }}{{ else }}{{ randAlphaNum 16 | b64enc }}{{ end }}"}}`

// vendorToken returns a Secret without a generated value.
func vendorToken(name string) string {
	return "\n---\n{apiVersion: v1, kind: Secret, metadata: {name: " + name + "}, stringData: {token: from-the-vendor}}"
}

// readingSecret lets the pods of a [workload] read a Secret.
func readingSecret(name, manifest string) string {
	return strings.Replace(manifest, "name: x,", "name: x, envFrom: [{secretRef: {name: "+name+"}}],", 1)
}

// readingLogin lets the pods of a [workload] read the Secret "login".
func readingLogin(manifest string) string { return readingSecret("login", manifest) }

// These patches do the work of an operator that cleans up after its resources.
const (
	addFinalizer  = `{"metadata": {"finalizers": ["example.com/clean-up"]}}`
	dropFinalizer = `{"metadata": {"finalizers": null}}`
)
