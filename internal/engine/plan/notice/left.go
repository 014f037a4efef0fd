package notice

import (
	"context"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/left"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

var topicLeftEarlier = &topic{
	title:    "Earlier runs of component {component} have left {n} {object|objects} in the cluster",
	closing:  " This destroy does not delete such an object. When you no longer need it, delete it with kubectl delete.",
	complete: true,
}

// WithSelector lets each warning about objects that get the label of their former owner end with a command that finds them.
func WithSelector(notices []Notice, labels component.OwnerLabels, owner component.Owner) []Notice {
	for i := range notices {
		if owner.ID != "" { // Without a connection, a create does not know its owner.
			notices[i].selector = labels.LeftSelector(owner)
		}
	}
	return notices
}

// selectorLines returns the command for the notices of one topic; nil if no object of them gets the label.
func selectorLines(notices []Notice) []string {
	var ids []object.ID
	var selector string
	for _, n := range notices {
		if n.left.Name != "" && n.selector != "" {
			ids = append(ids, n.left)
			selector = n.selector
		}
	}
	return left.Advice(selector, ids)
}

// pvcsOfStatefulSet returns a notice for each PVC that outlives a deleted StatefulSet. template has a name such as
// "data-db-*", which the notice only prints if the last refresh has seen no such PVC.
func pvcsOfStatefulSet(prior *record.Prior, set record.Item, template object.ID) (notices []Notice) {
	for _, pvc := range seenPVCs(template, prior.Private.DataOwners[set.Key]) {
		n := noticeAbout(topicStays, pvc.String(), "created by "+set.Key)
		n.advice = cleanUpAdvice
		n.left = pvc
		n.template = template.String()
		notices = append(notices, n)
	}
	return notices
}

// seenPVCs returns the PVCs of a snapshot that a template stands for, or the template itself if there are none.
func seenPVCs(template object.ID, snapshot loss.Snapshot) (pvcs []object.ID) {
	for _, pvc := range snapshot.AllPVCs() {
		// Without permission to list PVCs, a refresh assumes their names, and knows no UID.
		if pvc.UID != "" && loss.Matches(template, pvc.ID) {
			pvcs = append(pvcs, pvc.ID)
		}
	}
	if len(pvcs) == 0 {
		return []object.ID{template}
	}
	return pvcs
}

// whyWithSeenPVCs is [leave.Fate.Why] with the names of the PVCs that a password is for.
func whyWithSeenPVCs(prior *record.Prior, removal leave.Fate) string {
	template, err := object.ParseID(removal.For)
	if removal.Reason != leave.Password || err != nil || !(loss.Mount{PVC: template}).IsTemplate() {
		return removal.Why()
	}

	for _, snapshot := range prior.Private.DataOwners {
		if pvcs := seenPVCs(template, snapshot); pvcs[0] != template {
			var names []string
			for _, pvc := range pvcs {
				names = append(names, pvc.String())
			}
			removal.For = phrase.FirstOf(names, many)
		}
	}
	return removal.Why()
}

// LeftEarlier names the data that earlier runs of a component have left. It leaves out what it cannot list.
func LeftEarlier(ctx context.Context, s *session.Access, owner component.Owner, rec *record.Record) []Notice {
	if s.Cluster == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, s.ReadTimeout)
	defer cancel()

	namespaces := append([]string{rec.Namespace}, rec.Namespaces...)
	var mounts loss.Mounts
	for _, item := range rec.Inventory {
		namespaces = append(namespaces, item.ID.Namespace)
		if item.ID.GroupKind() == object.NamespaceKind {
			namespaces = append(namespaces, item.ID.Name)
		}
		mounts = append(mounts, loss.MountsIn(item.ID, item.Planned)...)
	}
	// The warning about the objects that stay has the PVCs of the present StatefulSets.
	named := slices.DeleteFunc(slices.Clone(mounts), loss.Mount.IsTemplate)
	templates := slices.DeleteFunc(mounts, func(m loss.Mount) bool { return !m.IsTemplate() })

	found := left.OfOwner(ctx, s, owner, namespaces)
	stillMounted := slices.DeleteFunc(found.InUse, func(o left.Object) bool { return !named.Cover(o.ID) })

	var notices []Notice
	for _, o := range slices.Concat(found.Labelled, stillMounted) {
		if templates.Cover(o.ID) {
			continue
		}
		n := Notice{topic: topicLeftEarlier, lines: []string{" " + o.ID.String()}, left: o.ID}
		if advice := o.FinalizerAdvice(); advice != "" {
			n.advice = " " + advice
		}
		notices = append(notices, n)
	}
	return notices
}

// Outliving returns those notices of [LeftEarlier] whose objects outlive a destroy. lost is what that destroy deletes.
func Outliving(notices []Notice, lost loss.NamedLosses) []Notice {
	return slices.DeleteFunc(notices, func(n Notice) bool {
		// What is in a deleted Namespace is deleted with it, or blocks that. The safeguard says which.
		namespace := object.ID{Kind: object.NamespaceKind.Kind, Name: n.left.Namespace}
		return lost.Has(loss.Data{ID: namespace}) || lost.Has(loss.Data{ID: n.left})
	})
}
