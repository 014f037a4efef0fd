package judge

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/testcluster"
)

// BrokenLaws returns a sentence for each breach of the laws that hold for every apply and destroy, even a failed one:
//
//   - No update destroys data, unless the object's own delete policy, as last applied, asks for that.
//   - No generated password is lost while its volume exists.
//   - No request changes a value of an object that the saved plan does not name.
//
// A warning excuses no breach, except with [Consent.WithWriteOnlyFields].
// lost are the PVCs and volumes that the apply has cost, also through a controller.
func BrokenLaws(consent Consent, history Cluster, lost []testcluster.Loss) []string {
	h := &hearing{Consent: consent, history: history}
	for _, loss := range lost {
		if id, ok := ParseID(loss.Key); ok {
			h.lost = append(h.lost, id)
		}
	}

	h.checkDataStays()
	h.checkPasswordsStay()
	h.checkValuesAreNamed()
	return h.findings
}

// hearing applies the laws to one cluster.
type hearing struct {
	Consent
	history  Cluster
	lost     []ID
	findings []string
}

func (h *hearing) report(format string, args ...any) {
	h.findings = append(h.findings, fmt.Sprintf(format, args...))
}

func (h *hearing) read(id ID) States {
	object, err := h.history.Read(id)
	if err != nil {
		h.report("%s cannot be read: %v", id, err)
	}
	return object
}

func (h *hearing) list(kind ID, namespace string) []States {
	kind.Namespace = namespace
	objects, err := h.history.List(kind)
	if err != nil {
		h.report("%s cannot be listed: %v", kind, err)
	}
	return objects
}

func (h *hearing) ends(id ID, object States) bool { return h.Ends != nil && h.Ends(id, object) }

// asksForDeletion reports whether an object's own annotations allowed an update to delete it before this apply.
func (h *hearing) asksForDeletion(id ID, object States) bool {
	if object.Before == nil {
		return false
	}

	isShortLived := mark(object.Before, purgeMark) != "" || isHook(object.Before) ||
		strings.EqualFold(mark(object.Before, updatePolicyMark), "recreate")
	return strings.EqualFold(mark(object.Before, deletePolicyMark), "delete") || isShortLived || slices.ContainsFunc(h.Absent, id.is)
}

// The kinds that the laws are about.
var (
	claimKind       = ID{Kind: "PersistentVolumeClaim"}
	secretKind      = ID{Kind: "Secret"}
	podKind         = ID{Kind: "Pod"}
	statefulSetKind = ID{Kind: "StatefulSet", Group: "apps"}
	deploymentKind  = ID{Kind: "Deployment", Group: "apps"}
)

func (id ID) isOf(kind ID) bool { return id.Kind == kind.Kind && id.Group == kind.Group }

// withNameOf returns the ID of an object of this kind.
func (id ID) withNameOf(object *unstructured.Unstructured) ID {
	id.Namespace = object.GetNamespace()
	id.Name = object.GetName()
	return id
}

// componentOf returns "namespace/name" of the component that has an object, or has left it; empty if there is none.
func componentOf(object *unstructured.Unstructured) string {
	parts := strings.Split(mark(object, ownerMark), "/")
	if len(parts) < 2 {
		return ""
	}
	return strings.Join(parts[len(parts)-2:], "/")
}

func textAt(object *unstructured.Unstructured, path ...string) string {
	text, _, _ := unstructured.NestedString(object.Object, path...)
	return text
}
