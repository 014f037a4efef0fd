package judge

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Consent is what the user has agreed to before an apply. The zero value is an update that names no object.
type Consent struct {
	// Ends reports whether an object belongs to a component that the run destroys or replaces. It can be nil.
	Ends func(id ID, object States) bool
	// Names reports whether the saved plan names an object. path is the value that changes. It can be nil.
	Names func(id ID, object States, path string) bool
	// Absent are the objects whose last applied manifest has the reconcile policy "absent".
	Absent []ID
	// SkipsSafeguards and Regenerates mean that the configuration sets skip_safeguards and regenerate.
	SkipsSafeguards, Regenerates bool
}

// NamesOnly returns [Consent.Names] for a plan that names the objects with these keys.
func NamesOnly(keys []string) func(ID, States, string) bool {
	return func(id ID, _ States, _ string) bool { return slices.ContainsFunc(keys, id.hasKey) }
}

// AbsentAmong returns [Consent.Absent] for the attribute "changes" of a state.
func AbsentAmong(entries map[string]string) (ids []ID) {
	for key, entry := range entries {
		if id, ok := ParseID(key); ok && entryUnwanted.MatchString(entry) {
			ids = append(ids, id)
		}
	}
	return ids
}

func (id ID) hasKey(key string) bool {
	other, ok := ParseID(key)
	return ok && other.is(id)
}

// ConsentOf reads what "terraform show -json" prints of a saved plan. That has no warnings.
func ConsentOf(saved string) (Consent, error) {
	var plan struct {
		Resources []resourceChange        `json:"resource_changes"`
		Actions   []struct{ Type string } `json:"action_invocations"`
	}
	if err := json.Unmarshal([]byte(saved), &plan); err != nil {
		return Consent{}, fmt.Errorf("read the saved plan: %w", err)
	}

	var consent Consent
	var components []componentChange
	changesBlueprints := false
	for _, r := range plan.Resources {
		changesBlueprints = changesBlueprints || r.Type == "component_blueprint" && !slices.Contains(r.Change.Actions, "no-op")
		if r.Type != "component" {
			continue
		}
		c, err := r.component()
		if err != nil {
			return Consent{}, fmt.Errorf("read %s in the saved plan: %w", r.Address, err)
		}
		components = append(components, c)
		consent.Absent = append(consent.Absent, AbsentAmong(c.before.Changes)...)
		consent.SkipsSafeguards = consent.SkipsSafeguards || c.after.SkipSafeguards
		consent.Regenerates = consent.Regenerates || len(c.after.Regenerate) > 0
	}
	restarts := slices.ContainsFunc(plan.Actions, func(a struct{ Type string }) bool { return a.Type == "component_restart" })

	consent.Ends = func(id ID, object States) bool {
		return slices.ContainsFunc(components, func(c componentChange) bool { return c.ends && c.had(id, object) })
	}
	consent.Names = func(id ID, object States, path string) bool {
		isBlueprint := blueprintName.MatchString(id.Name) || blueprintKind.MatchString(id.Kind)
		if changesBlueprints && isBlueprint || restarts && strings.HasSuffix(path, restartAnnotation) {
			return true
		}
		return slices.ContainsFunc(components, func(c componentChange) bool { return c.names(id, object) })
	}
	return consent, nil
}

// WithWriteOnlyFields also accepts the objects that a printed plan lists for their fields from values_wo. Such a value
// can differ between Terraform's two plans, so no planned value may depend on it. Names must not be nil.
func (c Consent) WithWriteOnlyFields(printed string) Consent {
	warned := readWarnings(decoration.ReplaceAllString(printed, "")).titled(titleWriteOnly)
	names := c.Names
	c.Names = func(id ID, object States, path string) bool { return names(id, object, path) || warned.list(id) }
	return c
}

// resourceChange is a resource of any type in a saved plan.
type resourceChange struct {
	Address, Type string
	Change        struct {
		Actions       []string
		Before, After json.RawMessage
		AfterUnknown  json.RawMessage `json:"after_unknown"`
	}
}

// componentValues are attributes of a component. Those that are unknown are zero.
type componentValues struct {
	Namespace, Name, Overwrites string
	TargetName                  string `json:"target_name"`
	AdoptionPolicy              string `json:"adoption_policy"`
	SkipSafeguards              bool   `json:"skip_safeguards"`
	Regenerate                  map[string]string
	Changes, Objects            map[string]string
}

// componentChange is the plan of a component.
type componentChange struct {
	before, after componentValues
	// ends means a destroy or a replacement, and begins a create or a replacement.
	ends, begins bool
	// unknown means that the plan does not know the objects. Otherwise, it may not know the entries in unknownEntries.
	unknown        bool
	unknownEntries map[string]json.RawMessage
}

func (r resourceChange) component() (componentChange, error) {
	marks := membersOf(r.Change.AfterUnknown)["changes"]
	c := componentChange{
		ends:           slices.Contains(r.Change.Actions, "delete"),
		begins:         slices.Contains(r.Change.Actions, "create"),
		unknown:        isTrue(marks),
		unknownEntries: membersOf(marks),
	}
	if err := json.Unmarshal(r.Change.Before, &c.before); err != nil {
		return c, err
	}
	if slices.Contains(r.Change.Actions, "forget") {
		c.after = c.before // A removed block leaves each object as it is.
		return c, nil
	}
	return c, json.Unmarshal(r.Change.After, &c.after)
}

// isOwner reports whether these are the values of the component with a name of the form "namespace/name".
func (v componentValues) isOwner(component string) bool {
	namespace, name, _ := strings.Cut(component, "/")
	return component != "" && (v.Namespace == "" || v.Namespace == namespace) && (v.Name == "" || v.Name == name)
}

// had reports whether an object was in the state of the component, or had its mark.
func (c componentChange) had(id ID, object States) bool {
	for key := range c.before.Changes {
		if id.hasKey(key) {
			return true
		}
	}
	return c.before.Name != "" && c.before.isOwner(componentOf(object.Before))
}

// names reports whether the plan of the component shows that an object changes.
func (c componentChange) names(id ID, object States) bool {
	if c.ends && c.had(id, object) {
		return true
	}
	if c.unknown {
		return c.had(id, object) || c.mayAdoptUnseen(id, object)
	}

	for _, entries := range []map[string]string{c.before.Changes, c.after.Changes} {
		for key := range entries {
			differs := c.before.Changes[key] != c.after.Changes[key] || c.before.Objects[key] != c.after.Objects[key]
			if id.hasKey(key) && (differs || c.begins) {
				return true
			}
		}
	}
	for key, isUnknown := range c.unknownEntries {
		if id.hasKey(key) && isTrue(isUnknown) {
			return true
		}
	}
	return false
}

// mayAdoptUnseen reports whether a plan that does not know its objects may change one that is not in its state.
func (c componentChange) mayAdoptUnseen(id ID, object States) bool {
	if slices.ContainsFunc(strings.Fields(c.after.Overwrites), id.hasKey) {
		return true
	}
	if object.Before == nil {
		return false
	}

	// A failed create or an earlier update has left the object, or it is of the Helm release that the component takes over.
	release := object.Before.GetAnnotations()[releaseAnnotation]
	isOwn := c.after.isOwner(componentOf(object.Before)) || release != "" && (release == c.after.Name || release == c.after.TargetName)
	isAgreed := strings.EqualFold(c.after.AdoptionPolicy, "Always") || strings.EqualFold(mark(object.After, adoptionPolicyMark), "always")
	// Terraform repeats the plan of a replacement only after the deletion, when a stop would be an outage.
	isReplacement := c.ends && c.begins
	// The label of an orphan has the hash of the component that takes it back.
	leftBy := hashIn(object.Before, leftByMark)
	takesBack := leftBy != "" && leftBy == hashIn(object.After, ownerMark)
	return isOwn || (isAgreed || isReplacement || takesBack) && c.after.isOwner(componentOf(object.After))
}

// hashIn returns the value of one of the provider's labels, whatever its prefix.
func hashIn(object *unstructured.Unstructured, name string) string {
	if object == nil {
		return ""
	}
	for key, value := range object.GetLabels() {
		if strings.HasSuffix(key, "/"+name) {
			return value
		}
	}
	return ""
}
