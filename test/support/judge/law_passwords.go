package judge

import (
	"bytes"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// checkPasswordsStay checks the Secrets that the provider has deleted or overwritten. A database keeps the password
// with which it has initialised its volume.
func (h *hearing) checkPasswordsStay() {
	for _, id := range h.history.Writes().objects() {
		if !id.isOf(secretKind) || recordName.MatchString(id.Name) || h.history.Writes().editedByOthers(id) {
			continue
		}
		secret := h.read(id)
		if secret.Before == nil || secret.After != nil && reflect.DeepEqual(secret.Before.Object["data"], secret.After.Object["data"]) {
			continue
		}
		if h.asksForDeletion(id, secret) || h.Regenerates && secret.After != nil || !h.losesPassword(id, secret) {
			continue
		}

		for _, claim := range h.claimsOpenedBy(id) {
			h.report("the generated password in %s is lost, although its volume %s stays", id, claim)
		}
	}
}

// losesPassword reports whether a Secret had a generated value that no Secret of its namespace has any longer.
func (h *hearing) losesPassword(id ID, secret States) bool {
	if componentOf(secret.Before) == "" {
		return false
	}
	// The record is the only witness of which values were generated.
	former, current := h.recordsOf(componentOf(secret.Before))
	formerValues, currentValues := former.randomTexts(), current.randomTexts()

	for _, password := range slices.Concat(formerValues, currentValues) {
		// If a manifest only sets another value, the record brings the password back with a revert.
		isRestorable := secret.After != nil && slices.Contains(currentValues, password)
		if !hasValue(secret.Before, password) || isRestorable {
			continue
		}
		// No pod reads a record, in which gzip can leave a short text as it is.
		hasIt := func(other States) bool {
			return hasValue(other.After, password) && !recordName.MatchString(other.After.GetName())
		}
		if !slices.ContainsFunc(h.list(secretKind, id.Namespace), hasIt) {
			return true
		}
	}
	return false
}

// hasValue reports whether an entry of a Secret contains a text. The Secret can be nil.
func hasValue(secret *unstructured.Unstructured, text string) bool {
	if secret == nil || secret.GetDeletionTimestamp() != nil {
		return false
	}
	entries, _, _ := unstructured.NestedStringMap(secret.Object, "data")
	for key := range entries {
		if bytes.Contains(entryOfSecret(secret, key), []byte(text)) {
			return true
		}
	}
	return false
}

// claimsOpenedBy returns the PVCs with data that stay, and whose server has read a Secret.
func (h *hearing) claimsOpenedBy(secret ID) (claims []ID) {
	for _, claim := range h.list(claimKind, secret.Namespace) {
		if !claim.survives() || textAt(claim.Before, "spec", "volumeName") == "" {
			continue
		}
		id := claimKind.withNameOf(claim.Before)
		if !slices.Contains(h.lost, id) && h.isOpenedBy(claim.Before, secret) {
			claims = append(claims, id)
		}
	}
	return claims
}

// isOpenedBy reports whether a workload that writes to a PVC, or a custom resource that owns it, refers to a Secret.
func (h *hearing) isOpenedBy(claim *unstructured.Unstructured, secret ID) bool {
	for _, owner := range h.ownersOf(claim, 0) {
		// An operator can call the field whatever it likes.
		isCustom := strings.Contains(owner.id.Group, ".") && owner.Before != nil
		if isCustom && hasText(owner.Before.Object["spec"], secret.Name) {
			return true
		}
	}

	for _, kind := range []ID{statefulSetKind, deploymentKind, podKind} {
		for _, server := range h.list(kind, secret.Namespace) {
			if server.Before == nil {
				continue
			}
			spec := podSpecOfServer(server.Before)
			_, createsIt := ordinalOfClaim(server.Before, claim.GetName())
			if (createsIt || writesToClaim(spec, claim.GetName())) && readsSecret(spec, secret.Name) {
				return true
			}
		}
	}
	return false
}

// podSpecOfServer returns the spec of a pod, or of the pods of a workload. It returns nil for the pod of a Job, such as
// a backup, which only visits a volume.
func podSpecOfServer(server *unstructured.Unstructured) map[string]any {
	for _, owner := range server.GetOwnerReferences() {
		if owner.Kind == "Job" {
			return nil
		}
	}
	spec, isWorkload, _ := unstructured.NestedMap(server.Object, "spec", "template", "spec")
	if !isWorkload {
		spec, _, _ = unstructured.NestedMap(server.Object, "spec")
	}
	return spec
}

func writesToClaim(podSpec map[string]any, claim string) bool {
	return hasMember(podSpec, func(key string, value any) bool {
		source, _ := value.(map[string]any)
		return key == "persistentVolumeClaim" && source["claimName"] == claim && source["readOnly"] != true
	})
}

func readsSecret(podSpec map[string]any, secret string) bool {
	return hasMember(podSpec, func(key string, value any) bool {
		reference, _ := value.(map[string]any)
		isReference := key == "secretRef" || key == "secretKeyRef" || key == "secret"
		return isReference && (reference["name"] == secret || reference["secretName"] == secret)
	})
}

func hasText(value any, text string) bool {
	return hasMember(value, func(_ string, member any) bool { return member == text })
}

// hasMember reports whether a condition holds for a member of any map or list in a value. An item has no key.
func hasMember(value any, condition func(key string, value any) bool) bool {
	switch parent := value.(type) {
	case map[string]any:
		for key, member := range parent {
			if condition(key, member) || hasMember(member, condition) {
				return true
			}
		}
	case []any:
		return slices.ContainsFunc(parent, func(item any) bool { return condition("", item) || hasMember(item, condition) })
	}
	return false
}
