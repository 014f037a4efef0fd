package pods

import (
	"regexp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// sharesPodSpec reports whether the real pods can have other fields than the manifest, such as an image or a
// limit that another tool sets. The tried Pod can then be invalid or too large, although they are not.
func sharesPodSpec(s *session.Access, change *decide.Change) bool {
	if change.Live == nil {
		return false // A new workload has only what its manifest says.
	}

	// ignore_fields may leave the whole pod spec, or a part of it, to others.
	template, _ := object.PodTemplateAt(change.ID.GroupKind())
	spec := template + "/spec"
	ignored := jsonvalue.ExpandAll(change.Object.Object, change.Ignored)
	isInSpec := func(pointer string) bool { return strings.HasPrefix(pointer, spec+"/") }
	if fields.IsWithin(spec, ignored) || slices.ContainsFunc(ignored, isInSpec) {
		return true
	}

	// Look for another field manager that keeps fields in the pod spec after the apply.
	return slices.ContainsFunc(change.Live.GetManagedFields(), func(entry metav1.ManagedFieldsEntry) bool {
		if entry.FieldsV1 == nil || entry.Manager == s.Options.FieldManager || send.TakesOver(s, change)(entry) {
			return false
		}

		// In managedFields, the name of each field has the prefix "f:".
		managed := jsonvalue.Object(entry.FieldsV1.GetRawString())
		_, manages := jsonvalue.ValueAt(managed, strings.ReplaceAll(spec, "/", "/f:"))
		return manages
	})
}

// quotedValue matches the value in a cause such as `Invalid value: "1Gi"`.
var quotedValue = regexp.MustCompile(`(value|Not found): ("(?:[^"\\]|\\.)*"|-?\d+)`)

// quotedAmount matches what a quota says about the pods, and coversAmounts the pointers that can hide their resources.
var (
	quotedAmount  = regexp.MustCompile(`(requested|used): \S+,`)
	coversAmounts = regexp.MustCompile(`/resources(/|$)|(/spec|/template|[cC]ontainers(/\d+)?)$`)
)

// withoutHiddenValues hides the values in the refusal of a Pod that may be secret. stateJSON is the workload as the
// plan shows it, with masks in the place of secrets. A search for the secrets themselves would miss some, because the
// API server respells quantities, such as 1024Mi as 1Gi.
func withoutHiddenValues(message, stateJSON string) string {
	masked := fields.MaskedPointers(jsonvalue.Object(stateJSON))
	if len(masked) == 0 {
		return message
	}
	// If the plan masks requests or limits, the amounts in the refusal of a quota would reveal them.
	if slices.ContainsFunc(masked, coversAmounts.MatchString) {
		message = quotedAmount.ReplaceAllString(message, "$1: (sensitive),")
	}

	return quotedValue.ReplaceAllStringFunc(message, func(cause string) string {
		kind, value, _ := strings.Cut(cause, ": ")
		// A string that the plan shows anyway is no secret. Numbers are always masked.
		if strings.HasPrefix(value, `"`) && strings.Contains(stateJSON, value) {
			return cause
		}
		return kind + ": (sensitive)"
	})
}
