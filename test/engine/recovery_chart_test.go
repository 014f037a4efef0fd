package engine_test

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/labels"
)

const serverRole = "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: NAMESPACE}}"

// serverLabels select the objects of a [serverChart], but not its record.
var serverLabels = labels.Set{"app": "server"}

// serverChart has a volume and a generated password. The install hook "seed" fills the volume, and the upgrade
// hook "migrate" needs the chart's ServiceAccount.
type serverChart struct {
	version int
	// statefulSet takes the claim from a template.
	statefulSet bool
	// clusterRole adds an object that outlives the namespace.
	clusterRole   bool
	temporarySeed bool
	// failing is "migrate", or "verify" for a hook after the upgrade.
	failing string
}

func (c serverChart) image() string { return fmt.Sprintf("registry.example/server:%d", c.version) }

func (c serverChart) workload() string {
	if c.statefulSet {
		return "StatefulSet.apps/server"
	}
	return "Deployment.apps/server"
}

func (c serverChart) claim() string {
	if c.statefulSet {
		return "PersistentVolumeClaim/data-server-0"
	}
	return dataClaim
}

func (c serverChart) template() string {
	regular := `{apiVersion: v1, kind: ServiceAccount, metadata: {name: server}}
---
{apiVersion: v1, kind: Secret, metadata: {name: login}, data: {password: "{{ randAlphaNum 16 | b64enc }}"}}`
	if c.statefulSet {
		regular += setWithClaims("server")
	} else {
		regular += mounting("server", "data") + "\n---\n" + volumeClaim
	}
	if c.clusterRole {
		regular += "\n---\n" + serverRole
	}
	seed := hookJob("seed", "post-install", "")
	if c.temporarySeed {
		seed = hookJob("seed", "post-install", ", helm.sh/hook-delete-policy: hook-succeeded")
	}
	upgrade := strings.Replace(hookJob("migrate", "pre-upgrade", ""), "restartPolicy", "serviceAccountName: server, restartPolicy", 1)
	switch c.failing {
	case "migrate":
		upgrade = withFailingPods(upgrade)
	case "verify":
		upgrade += withFailingPods(hookJob("verify", "post-upgrade", ""))
	}
	return strings.NewReplacer(
		"metadata: {name:", "metadata: {labels: {app: server}, name:",
		"registry.example/app:1", c.image(),
		"registry.example/hook:1", c.image(),
	).Replace(regular + seed + upgrade)
}

func (r *rig) serverStory(chart serverChart) *story {
	r.leaves(r.parse(serverRole)[0])
	return r.chartStory("c", chart.template())
}

func (r *rig) loseNamespace() {
	r.Helper()
	r.loseObjects("Namespace/NAMESPACE")
}

// serverObjects returns the keys of the regular objects that a [serverChart] can have.
func (r *rig) serverObjects() []string {
	return strings.Fields(r.place(`ServiceAccount/NAMESPACE/server Secret/NAMESPACE/login PersistentVolumeClaim/NAMESPACE/data
		Deployment.apps/NAMESPACE/server StatefulSet.apps/NAMESPACE/server ClusterRole.rbac.authorization.k8s.io/NAMESPACE`))
}
