package overview

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

const rbacGroup = "rbac.authorization.k8s.io"

// Permissions says what a role or a binding gains and loses. The order and the grouping of its rules and
// subjects do not count.
type Permissions struct {
	key          string
	gained, lost []grant
	// kept is what remains of lost wildcards, and of lost permissions for all names.
	kept []grant
	// differ means that the sets differ, or may differ behind a mask.
	differ bool
	// verbOnly is "added", "changed" or "removed" if the sets cannot be printed. It is empty otherwise.
	verbOnly string
	// coversFields means that the sets say all about the fields that grant permissions.
	coversFields bool
	// bindsOutsideRole means that a binding gains a role which the component does not contain.
	bindsOutsideRole bool
}

// grant is a line about permissions.
type grant struct {
	text string
	// count is the number of permissions or subjects. Grants with more power come first; see [powerOf].
	count, power int
	// includes is what the role of a binding allows, unless the role has lines of its own for that.
	includes []grant
}

// Permissions compares the permissions of an object. The result is empty for other kinds than roles and bindings, and
// for content that is known only at apply. It is also empty for an object that leaves the component without a deletion.
func (c Change) Permissions(key string) Permissions {
	p := Permissions{key: key}
	o := parseKey(key)
	if o.group != rbacGroup || c.Unknown[key] || (c.After[key] == "" && !slices.Contains(c.Deleted, key)) {
		return p
	}

	s := c.statesOf(key)
	if strings.HasSuffix(o.kind, "Binding") {
		p.gained, p.bindsOutsideRole = c.grantsOnlyIn(o, s.after, s.before, c.After, c.Before)
		p.lost, _ = c.grantsOnlyIn(o, s.before, s.after, c.Before, c.After)
	} else {
		p.gained, p.lost, p.kept = compareRoles(s.before, s.after)
	}
	p.differ = len(p.gained)+len(p.lost) > 0

	// In an update, the sets are not printed if a side has a mask, because the other side could reveal it. A new or
	// deleted object has only one side. Its sets are printed with their masks, unless a mask has left them empty.
	hasMask := hasMaskedGrants(s.before) || hasMaskedGrants(s.after)
	isUpdate := s.before != nil && s.after != nil
	masked := hasMask && (isUpdate || !p.differ)
	if masked {
		// The sets cannot tell whether something changes behind a mask, so compare the fields themselves.
		_, p.differ = diff.Between(grantingFields(s.before), grantingFields(s.after))
	}

	p.coversFields = !masked && !s.hideValues
	if !p.coversFields {
		p.gained = nil
		p.lost = nil
		p.kept = nil
		p.verbOnly = s.changeVerb()
	}
	return p
}

// grantingFields returns the fields of a role or a binding that grant permissions.
func grantingFields(content any) any {
	return []any{jsonvalue.At(content, "rules"), jsonvalue.At(content, "subjects"), jsonvalue.At(content, "roleRef")}
}

// hasMaskedGrants reports whether a placeholder replaces a part of the fields that grant permissions. All placeholders
// begin with a parenthesis, such as "(sensitive)" and "(ignored once created)".
func hasMaskedGrants(content any) bool {
	for _, leaf := range jsonvalue.Leaves(grantingFields(content)) {
		if strings.HasPrefix(asText(leaf), "(") {
			return true
		}
	}
	return false
}

// grantsOnlyIn returns a grant for each subject to which one state of a binding gives a role, and the other state does
// not. objects and otherObjects are the component's objects in these two states. isOutsideRole means that the role is
// not among objects.
func (c Change) grantsOnlyIn(
	o keyParts, binding, other any, objects, otherObjects map[string]string,
) (grants []grant, isOutsideRole bool) {
	role, subjects := roleAndSubjects(o, binding)
	// If the binding gets another role, all of its subjects count.
	if otherRole, others := roleAndSubjects(o, other); otherRole == role {
		subjects = slices.DeleteFunc(subjects, func(subject string) bool { return slices.Contains(others, subject) })
	}
	if len(subjects) == 0 {
		return nil, false
	}

	// A Role is in the namespace of its binding, and a ClusterRole has none.
	kind, name, _ := strings.Cut(role, " ")
	if kind == "Role" {
		name = o.namespace + "/" + name
	}
	key := kind + "." + rbacGroup + "/" + name
	for _, subject := range subjects {
		grants = append(grants, grant{text: role + " for " + subject, count: 1})
	}

	// Below the last subject, list what the role allows, if the component has it and its rules may be printed. A role
	// that is new or deleted lists that in its own lines.
	privacy := c.Privacy(key)
	roleStays := objects[key] != "" && otherObjects[key] != ""
	if roleStays && !c.Unknown[key] && !privacy.NoValues {
		if s := c.statesOf(key); !hasMaskedGrants(s.before) && !hasMaskedGrants(s.after) {
			grants[len(grants)-1].includes = allowedBy(jsonvalue.Object(objects[key])).grants()
		}
	}
	return grants, objects[key] == ""
}

// roleAndSubjects returns the role of a binding, such as "ClusterRole view", and its sorted subjects.
func roleAndSubjects(o keyParts, binding any) (role string, subjects []string) {
	for _, subject := range jsonvalue.Items(jsonvalue.At(binding, "subjects")) {
		kind := asText(jsonvalue.At(subject, "kind"))
		name := asText(jsonvalue.At(subject, "name"))
		if kind == "ServiceAccount" {
			// Without a namespace, the subject is in that of the binding.
			name = cmp.Or(asText(jsonvalue.At(subject, "namespace")), o.namespace) + "/" + name
		}
		subjects = append(subjects, kind+" "+name)
	}
	slices.Sort(subjects)

	roleKind := asText(jsonvalue.At(binding, "roleRef", "kind"))
	roleName := asText(jsonvalue.At(binding, "roleRef", "name"))
	return roleKind + " " + roleName, slices.Compact(subjects)
}

var grantingField = regexp.MustCompile(`^\.(rules|subjects|roleRef)($|[.\[])`)

// WholeSet returns ".rules" or ".subjects" if a path of a role or binding leads into that list. The list is a set, so a
// position in it means nothing. Other paths stay as they are, also those into roleRef, which is no list.
func WholeSet(key, path string) string {
	match := grantingField.FindStringSubmatch(path)
	if match != nil && match[1] != "roleRef" && parseKey(key).group == rbacGroup {
		return "." + match[1]
	}
	return path
}

// Covers reports whether [Permissions.Lines] says all about a changed field, so that the field needs no diff.
func (p Permissions) Covers(path string) bool {
	return p.coversFields && grantingField.MatchString(path)
}

// Lines returns all permissions that are gained, then those that are lost, and then what remains of these.
func (p Permissions) Lines() []diff.Line {
	var lines []diff.Line
	for i, grants := range [][]grant{p.gained, p.lost} {
		sign := signs[i]
		for _, g := range grants {
			lines = append(lines, diff.Line{Sign: sign, Text: g.text})
			for _, included := range g.includes {
				lines = append(lines, diff.Line{Sign: sign, Text: "  " + included.text})
			}
		}
	}

	for _, g := range p.kept {
		lines = append(lines, diff.Line{Sign: " ", Text: keeps + " " + g.text})
	}
	return lines
}

// signs mark what is gained, and what is lost.
var signs = [2]string{"+", "-"}

// keeps marks what remains of a lost permission.
const keeps = "keeps"

// SamePermissions describes a change after which a role or binding grants the same.
const SamePermissions = "the same, only written differently"

// Without returns the changes of the object that [Permissions.Lines] does not replace. same means that it has
// replaced some, although the permissions stay the same.
func (p Permissions) Without(changes []diff.Change) (others []diff.Change, same bool) {
	others = slices.DeleteFunc(slices.Clone(changes), func(c diff.Change) bool { return p.Covers(c.Path.String()) })
	return others, len(others) < len(changes) && !p.differ
}

// summary returns one line, such as "Role web: + secrets: get; + 3 more; loses 2". It names the first grants, and
// counts those that do not fit.
func (p Permissions) summary(name string) string {
	if p.verbOnly != "" {
		return name + ": " + p.verbOnly
	}

	var parts []string
	room := listWidth - len(name)
	for _, list := range []struct {
		grants     []grant
		mark, verb string
	}{{p.gained, signs[0], "gains"}, {p.lost, signs[1], "loses"}, {p.kept, keeps, keeps}} {
		more := 0
		named := false
		for _, g := range list.grants {
			// The line always names its first grant. Once a grant is only counted, so are the later ones of its list.
			if more == 0 && (len(parts) == 0 || len(g.text) <= room) {
				parts = append(parts, list.mark+" "+g.text)
				room = room - len(g.text) - len("; + ")
				named = true
			} else {
				more += g.count
			}
		}

		if more > 0 && named {
			parts = append(parts, fmt.Sprintf("%s %d more", list.mark, more))
		} else if more > 0 {
			parts = append(parts, fmt.Sprintf("%s %d", list.verb, more))
		}
	}
	return name + ": " + strings.Join(parts, "; ")
}

// rank orders roles and bindings, the lowest first. Bindings to a role outside the component lead, such as
// cluster-admin, because no field says what they allow. Then come those whose permissions cannot be printed, those that
// gain some by their power, and those that only lose some.
func (p Permissions) rank() int {
	switch {
	case p.bindsOutsideRole:
		return -100
	case p.verbOnly != "":
		return -50
	case len(p.gained) > 0:
		return -1 - p.gained[0].power
	}
	return 0
}

// permissionsShown is the number of roles and bindings that the overview names.
const permissionsShown = 8

// permissionLines returns the part "Permissions" of the overview. It sorts all.
func permissionLines(c Change, all []Permissions) []string {
	slices.SortStableFunc(all, func(a, b Permissions) int { return cmp.Compare(a.rank(), b.rank()) })

	var lines []string
	for i, p := range all {
		// To count a single object would save no line.
		// A binding to a role outside the component is named beyond the limit.
		if more := len(all) - i; i >= permissionsShown && more > 1 && !p.bindsOutsideRole {
			lines = append(lines, fmt.Sprintf("and %d more roles and bindings", more))
			break
		}
		lines = append(lines, p.summary(c.shortName(p.key)))
	}
	return phrase.Titled("Permissions:", lines)
}
