package component

import (
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// formerOwnerLabels are the ownership labels that objects got with record format 1. Their keys are those of
// component-operator, and only the owner ID tells the two apart. An object keeps them until it is
// written for another reason, so an upgrade of the provider changes nothing in the cluster.
var formerOwnerLabels = OwnerLabels{Prefix: object.OperatorPrefix}

// HasFormer reports whether this provider has marked an object under its former prefix. It is false if
// annotation_prefix is that prefix, because those labels are then the current ones.
func (m OwnerLabels) HasFormer(live metav1.Object) bool {
	return m != formerOwnerLabels && strings.HasPrefix(live.GetAnnotations()[formerOwnerLabels.Owner()], ownerPrefix)
}

// Selectors returns label selectors that together find all objects of an owner, each object once.
// An owner without a hash stands for all owners.
func (m OwnerLabels) Selectors(owner Owner) []string {
	value := ""
	if owner.Hash != "" {
		value = "=" + owner.Hash
	}

	selectors := []string{m.Owner() + value}
	if owner.HasFormerLabels && m != formerOwnerLabels {
		// The second term leaves out objects that also have the current label.
		selectors = append(selectors, formerOwnerLabels.Owner()+value+",!"+m.Owner())
	}
	return selectors
}

// KeysOn is like [OwnerLabels.Keys], and includes the former keys if the object has them.
func (m OwnerLabels) KeysOn(live metav1.Object) (labels, annotations []string) {
	labels, annotations = m.Keys()
	if m.HasFormer(live) {
		labels = append(labels, formerOwnerLabels.Owner())
		annotations = append(annotations, formerOwnerLabels.Owner(), formerOwnerLabels.Digest())
	}
	return labels, annotations
}

// DigestOf returns the digest on an object; empty if it has none.
func (m OwnerLabels) DigestOf(live metav1.Object) string {
	digest, marked := live.GetAnnotations()[m.Digest()]
	if !marked && m.HasFormer(live) {
		return live.GetAnnotations()[formerOwnerLabels.Digest()]
	}
	return digest
}
