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
	// hidden replaces the sets if they cannot be printed, with a word such as "changed".
	hidden string
	// compared means that the sets say all about the fields that grant permissions.
	compared bool
	// foreign means that a binding gains a role which the component does not contain.
	foreign bool
}

// grant is a line about permissions.
type grant struct {
	text string
	// count is the number of permissions or subjects. Grants with more power come first.
	count, power int
	// includes is what the role of a binding allows, unless the role has lines of its own for that.
	includes []grant
}

// Permissions compares the permissions of an object. The result is empty for other kinds than roles and
// bindings, and for objects that stay in the cluster as they are.
func (c Change) Permissions(key string) Permissions {
	p := Permissions{key: key}
	o := idOf(key)
	if o.group != rbacGroup || c.Unknown[key] || (c.After[key] == "" && !slices.Contains(c.Deleted, key)) {
		return p
	}
	s := c.statesOf(key)
	if strings.HasSuffix(o.kind, "Binding") {
		p.gained, p.foreign = c.onlyBoundBy(o, s.after, s.before, c.After, c.Before)
		p.lost, _ = c.onlyBoundBy(o, s.before, s.after, c.Before, c.After)
	} else {
		p.gained, p.lost, p.kept = compareRoles(s.before, s.after)
	}
	p.differ = len(p.gained)+len(p.lost) > 0
	// If only one side masks a value, the other one would reveal it.
	hasMask := isMasked(s.before) || isMasked(s.after)
	isUpdate := s.before != nil && s.after != nil
	masked := hasMask && (isUpdate || !p.differ)
	if masked {
		_, p.differ = diff.Between(granting(s.before), granting(s.after))
	}
	p.compared = !masked && !s.noValues
	if !p.compared {
		p.gained = nil
		p.lost = nil
		p.kept = nil
		p.hidden = s.verb()
	}
	return p
}

// granting returns the fields of a role or a binding that grant permissions.
func granting(content any) any {
	return []any{jsonvalue.At(content, "rules"), jsonvalue.At(content, "subjects"), jsonvalue.At(content, "roleRef")}
}

// isMasked reports whether a placeholder replaces a part of the fields that grant permissions.
func isMasked(content any) bool {
	for _, leaf := range jsonvalue.Leaves(granting(content)) {
		if strings.HasPrefix(plain(leaf), "(") {
			return true
		}
	}
	return false
}

// onlyBoundBy returns the subjects that one state of a binding gives a role, and the other does not. The
// objects are those beside each state.
func (c Change) onlyBoundBy(
	o id, binding, other any, objects, otherObjects map[string]string,
) (grants []grant, foreign bool) {
	role, subjects := boundBy(o, binding)
	if otherRole, others := boundBy(o, other); otherRole == role {
		subjects = slices.DeleteFunc(subjects, func(subject string) bool { return slices.Contains(others, subject) })
	}
	if len(subjects) == 0 {
		return nil, false
	}
	kind, name, _ := strings.Cut(role, " ")
	if kind == "Role" {
		name = o.namespace + "/" + name
	}
	key := kind + "." + rbacGroup + "/" + name
	for _, subject := range subjects {
		grants = append(grants, grant{text: role + " for " + subject, count: 1})
	}
	privacy := c.Privacy(key)
	roleStays := objects[key] != "" && otherObjects[key] != ""
	if roleStays && !c.Unknown[key] && !privacy.NoValues {
		if s := c.statesOf(key); !isMasked(s.before) && !isMasked(s.after) {
			grants[len(grants)-1].includes = allowedBy(jsonvalue.Object(objects[key])).grants()
		}
	}
	return grants, objects[key] == ""
}

// boundBy returns the role of a binding and its sorted subjects.
func boundBy(o id, binding any) (role string, subjects []string) {
	for _, subject := range jsonvalue.Items(jsonvalue.At(binding, "subjects")) {
		kind := plain(jsonvalue.At(subject, "kind"))
		name := plain(jsonvalue.At(subject, "name"))
		if kind == "ServiceAccount" {
			name = cmp.Or(plain(jsonvalue.At(subject, "namespace")), o.namespace) + "/" + name
		}
		subjects = append(subjects, kind+" "+name)
	}
	slices.Sort(subjects)
	roleKind := plain(jsonvalue.At(binding, "roleRef", "kind"))
	roleName := plain(jsonvalue.At(binding, "roleRef", "name"))
	return roleKind + " " + roleName, slices.Compact(subjects)
}

var grantingField = regexp.MustCompile(`^\.(rules|subjects|roleRef)($|[.\[])`)

// WholeSet returns the field that holds a set of permissions, if a path leads into it. A position in such a
// set means nothing. Other paths stay as they are.
func WholeSet(key, path string) string {
	match := grantingField.FindStringSubmatch(path)
	if match != nil && match[1] != "roleRef" && idOf(key).group == rbacGroup {
		return "." + match[1]
	}
	return path
}

// Replace reports whether [Permissions.Lines] says all about a changed field.
func (p Permissions) Replace(path string) bool { return p.compared && grantingField.MatchString(path) }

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
	others = slices.DeleteFunc(slices.Clone(changes), func(c diff.Change) bool { return p.Replace(c.Path.String()) })
	return others, len(others) < len(changes) && !p.differ
}

// summary returns one line. It names the first grants, and counts those that do not fit.
func (p Permissions) summary(name string) string {
	if p.hidden != "" {
		return name + ": " + p.hidden
	}
	var parts []string
	room := width - len(name)
	for _, list := range []struct {
		grants     []grant
		mark, verb string
	}{{p.gained, signs[0], "gains"}, {p.lost, signs[1], "loses"}, {p.kept, keeps, keeps}} {
		more := 0
		named := false
		for _, g := range list.grants {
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

// rank orders roles and bindings: roles of others come first, because no field says what they allow.
func (p Permissions) rank() int {
	switch {
	case p.foreign:
		return -100
	case p.hidden != "":
		return -50
	case len(p.gained) > 0:
		return -1 - p.gained[0].power
	}
	return 0
}

// permissionsShown is the number of roles and bindings that the overview names.
const permissionsShown = 8

func permissionLines(c Change, all []Permissions) []string {
	slices.SortStableFunc(all, func(a, b Permissions) int { return cmp.Compare(a.rank(), b.rank()) })
	var lines []string
	for i, p := range all {
		if more := len(all) - i; i >= permissionsShown && more > 1 && !p.foreign {
			lines = append(lines, fmt.Sprintf("and %d more roles and bindings", more))
			break
		}
		lines = append(lines, p.summary(c.name(p.key)))
	}
	return phrase.Titled("Permissions:", lines)
}
