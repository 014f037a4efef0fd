package loss

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Mount is a claim that the pods of a workload mount, or the claims of one template of a StatefulSet.
type Mount struct {
	// PVC has a name such as "data-db-*" for a template.
	PVC object.ID
	// Volume is the name of the volume in the pod template. It is empty for a claim template.
	Volume string
	// Masked means that the text of a plan hides the name.
	Masked bool
	// HasNoPods means that the workload has no replicas, or is suspended.
	HasNoPods bool
	// ReadOnly means that no container can write to the volume.
	ReadOnly bool
	// field is the JSON pointer to the name, without indexes.
	field string
	rules Rules
}

// Mounts are those of one workload, or of several.
type Mounts []Mount

// MountsOf returns the claims that the pods of an object mount. Custom resources with a pod template count, such as
// a Rollout. Jobs do not, because they end.
func MountsOf(id object.ID, content map[string]any) (mounts Mounts) {
	if id.GroupKind() == object.JobKind {
		return nil
	}
	template, _ := object.PodTemplateAt(id.GroupKind())
	pod, _ := jsonvalue.ValueAt(content, template+"/spec")
	add := func(name, volume, field string, readOnly bool) {
		mounts = append(mounts, Mount{
			PVC:    object.ID{Kind: object.PVCKind.Kind, Namespace: id.Namespace, Name: name},
			Volume: volume, Masked: diff.IsHidden(name), ReadOnly: readOnly, field: field, rules: RulesOf(content),
			HasNoPods: object.HasNoReplicas(content) || jsonvalue.At(content, "spec", "suspend") == true,
		})
	}
	prefixes := PVCPrefixes(id.Name, content)
	for _, prefix := range prefixes {
		add(prefix+"*", "", "/spec/volumeClaimTemplates/metadata/name", isOnlyRead(pod, strings.TrimSuffix(prefix, "-"+id.Name+"-")))
	}
	jsonvalue.EachMap(jsonvalue.At(pod, "volumes"), func(volume map[string]any) {
		name, _ := volume["name"].(string)
		claim, _ := jsonvalue.At(volume, "persistentVolumeClaim", "claimName").(string)
		// A claim template replaces a volume of the same name.
		if claim != "" && !slices.Contains(prefixes, name+"-"+id.Name+"-") {
			readOnly := jsonvalue.At(volume, "persistentVolumeClaim", "readOnly") == true || isOnlyRead(pod, name)
			add(claim, name, template+"/spec/volumes/persistentVolumeClaim/claimName", readOnly)
		}
	})
	return mounts
}

// isOnlyRead reports whether the containers in the spec of a pod mount a volume, and all with readOnly.
func isOnlyRead(pod any, volume string) bool {
	var readOnly []bool
	for _, list := range []string{"initContainers", "containers"} {
		jsonvalue.EachMap(jsonvalue.At(pod, list), func(container map[string]any) {
			jsonvalue.EachMap(container["volumeMounts"], func(mount map[string]any) {
				if mount["name"] == volume {
					readOnly = append(readOnly, mount["readOnly"] == true)
				}
			})
		})
	}
	return len(readOnly) > 0 && !slices.Contains(readOnly, false)
}

// MountsIn is [MountsOf] for an object as a plan shows it. The text is empty if the object was never applied.
func MountsIn(id object.ID, shown string) Mounts {
	if !strings.Contains(shown, "olumeClaim") {
		return nil // Each refresh asks about all objects, and decoding them is slow.
	}
	content, _ := object.DecodeCanonical(shown) // The refresh reports an unreadable text.
	return MountsOf(id, content)
}

// IsTemplate reports whether a mount stands for one claim of each replica.
func (m Mount) IsTemplate() bool { return strings.HasSuffix(m.PVC.Name, "*") }

// Covers reports whether a pod mounts a claim, given enough replicas.
func (m Mount) Covers(claim object.ID) bool {
	first, _ := m.rules.ordinals()
	ordinal, ok := m.ordinalOf(claim)
	return m.PVC == claim || ok && ordinal >= first
}

// Uses is like [Mount.Covers], without the claims of replicas that a StatefulSet no longer has.
func (m Mount) Uses(claim object.ID) bool {
	ordinal, ok := m.ordinalOf(claim)
	return m.PVC == claim || ok && m.rules.hasReplica(ordinal)
}

func (m Mount) ordinalOf(claim object.ID) (int, bool) {
	ordinal, ok := ordinalIn(claim.Name, strings.TrimSuffix(m.PVC.Name, "*"))
	return ordinal, ok && m.IsTemplate() && claim.Namespace == m.PVC.Namespace
}

// Assumed returns the claims of a mount for a user who cannot list them.
func (m Mount) Assumed() (claims []object.ID) {
	if !m.IsTemplate() {
		return []object.ID{m.PVC}
	}
	first, end := m.rules.ordinals()
	for ordinal := first; ordinal < max(end, first+1); ordinal++ {
		claim := m.PVC
		claim.Name = strings.TrimSuffix(claim.Name, "*") + strconv.Itoa(ordinal)
		claims = append(claims, claim)
	}
	return claims
}

var listIndex = regexp.MustCompile(`/\d+`)

// Printed returns the key of one of the mount's claims for a message. It hides the name if that may come from a
// secret, because the shown text of the workload has a mask in its place.
func (m Mount) Printed(claim, workload object.ID, shown string) string {
	if !m.Masked && MountsIn(workload, shown).Cover(claim) {
		return claim.String()
	}
	content, _ := object.DecodeCanonical(shown) // An object that was never applied has no text.
	for at, leaf := range jsonvalue.Leaves(content) {
		if diff.IsHidden(leaf) && strings.HasPrefix(m.field, listIndex.ReplaceAllString(at.Pointer(), "")) {
			claim.Name = "(sensitive)"
		}
	}
	return claim.String()
}

// Cover reports whether any of the mounts covers a claim.
func (all Mounts) Cover(claim object.ID) bool {
	return slices.ContainsFunc(all, func(m Mount) bool { return m.Covers(claim) })
}
