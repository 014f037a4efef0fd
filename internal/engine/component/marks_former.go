package component

import (
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// formerMarks are the marks that objects got with record format 1. Their keys are those of
// component-operator, and only the owner ID tells the two apart. An object keeps them until it is
// written for another reason, so an upgrade of the provider changes nothing in the cluster.
var formerMarks = OwnerLabels{Prefix: object.OperatorPrefix}

// HasFormer reports whether this provider has marked an object under its former prefix.
func (m OwnerLabels) HasFormer(live metav1.Object) bool {
	return m != formerMarks && strings.HasPrefix(live.GetAnnotations()[formerMarks.Owner()], ownerPrefix)
}

// Selectors returns label selectors that together find all objects of an owner, each object once.
// An owner without a hash stands for all owners.
func (m OwnerLabels) Selectors(owner Owner) []string {
	value := ""
	if owner.Hash != "" {
		value = "=" + owner.Hash
	}
	selectors := []string{m.Owner() + value}
	if owner.HasFormerLabels && m != formerMarks {
		selectors = append(selectors, formerMarks.Owner()+value+",!"+m.Owner())
	}
	return selectors
}

// KeysOn is like [OwnerLabels.Keys], and includes the former marks if the object has them.
func (m OwnerLabels) KeysOn(live metav1.Object) (labels, annotations []string) {
	labels, annotations = m.Keys()
	if m.HasFormer(live) {
		return append(labels, formerMarks.Owner()), append(annotations, formerMarks.Owner(), formerMarks.Digest())
	}
	return labels, annotations
}

// DigestOf returns the digest on an object; empty if it has none.
func (m OwnerLabels) DigestOf(live metav1.Object) string {
	digest, marked := live.GetAnnotations()[m.Digest()]
	if !marked && m.HasFormer(live) {
		return live.GetAnnotations()[formerMarks.Digest()]
	}
	return digest
}
