package leave

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// dataUse is the lasting data that an object fills, with the Secrets that it needs. It is empty without such data.
type dataUse struct {
	// name is how a message calls the data.
	name string
	// pvcs can have names such as "data-db-*".
	pvcs []object.ID
	// secrets are the names of Secrets in the namespace. anySecret means that nothing tells which ones they are.
	secrets   []string
	anySecret bool
	namespace string
}

// dataUses finds the uses that need a Secret, in the order in which they were added.
type dataUses struct {
	all []dataUse
	// bySecret has indexes into all. An ID without a name stands for each Secret of its namespace.
	bySecret map[object.ID][]int
}

func (u *dataUses) add(use dataUse) {
	if len(use.pvcs) == 0 {
		return
	}
	if u.bySecret == nil {
		u.bySecret = map[object.ID][]int{}
	}

	names := slices.DeleteFunc(slices.Clone(use.secrets), func(name string) bool { return name == "" })
	// A masked name can be that of any Secret.
	if use.anySecret || slices.ContainsFunc(names, func(name string) bool { return diff.IsHidden(name) }) {
		names = []string{""}
	}
	for _, name := range names {
		id := object.ID{Namespace: use.namespace, Name: name}
		u.bySecret[id] = append(u.bySecret[id], len(u.all))
	}
	u.all = append(u.all, use)
}

func (u *dataUses) needing(secret object.ID) (uses []dataUse) {
	named := u.bySecret[object.ID{Namespace: secret.Namespace, Name: secret.Name}]
	indexes := slices.Concat(named, u.bySecret[object.ID{Namespace: secret.Namespace}])
	slices.Sort(indexes)
	for _, i := range slices.Compact(indexes) {
		uses = append(uses, u.all[i])
	}
	return uses
}

// pvcsWith returns the PVCs whose users need a Secret.
func (u *dataUses) pvcsWith(secret object.ID) (pvcs []object.ID) {
	for _, use := range u.needing(secret) {
		pvcs = append(pvcs, use.pvcs...)
	}
	return pvcs
}

// usesAfterApply returns the data that the objects of the manifests will fill. A custom resource stands for the PVCs
// that its operator may give it.
func (d *decider) usesAfterApply() (uses dataUses) {
	for _, want := range d.Manifests.Wants {
		id, text := d.idOf(want), d.Manifests.Objects[want.Key]
		use := dataUse{namespace: id.Namespace}

		if loss.IsCustom(id.GroupKind()) {
			use.pvcs = append(use.pvcs, id)
		}
		for _, mount := range loss.MountsIn(id, text) {
			if fills(id, mount) {
				use.pvcs = append(use.pvcs, mount.PVC)
			}
		}
		if len(use.pvcs) > 0 {
			use.secrets = secretsNamedBy(id, text)
			uses.add(use)
		}
	}
	return uses
}

// fills reports whether a workload can put a password on a volume. A CronJob, such as a backup, only visits that of
// another workload.
func fills(workload object.ID, mount loss.Mount) bool {
	return workload.Kind != "CronJob" && (mount.IsTemplate() || !mount.ReadOnly)
}

// secretsNamedBy returns the names of the Secrets that an object may need.
func secretsNamedBy(id object.ID, stateJSON string) (names []string) {
	content, _ := object.DecodeCanonical(stateJSON) // An object that was never applied has no text.
	if loss.IsCustom(id.GroupKind()) {
		// Any text of a custom resource can name a Secret.
		for _, text := range jsonvalue.Texts(content) {
			names = append(names, text)
		}
	}
	for _, needed := range object.NeededByPods(&unstructured.Unstructured{Object: content}) {
		if needed.GroupKind() == object.SecretKind {
			names = append(names, needed.Name)
		}
	}
	return names
}
