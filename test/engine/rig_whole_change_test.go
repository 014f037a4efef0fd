package engine_test

import (
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// applyAsDetailed applies a plan, and compares the live objects before and after. Its details must have each changed
// field that the API server attributes to the provider.
func (s *story) applyAsDetailed(planned *plan.Plan) {
	details, _ := planned.Preview.Details(false)
	details = regexp.MustCompile(`\n {4,}…(.)`).ReplaceAllString(withRepeats(details), "$1")
	before := map[string]*unstructured.Unstructured{}
	for _, change := range planned.Checked.Changes {
		if s.prior.Objects[change.Key] != "" {
			before[change.Key] = s.live(change.ID.String())
		}
	}
	if _, err := s.execute(s.Context(), planned.Preview.Planned.Objects); err != nil {
		s.Fatal(err)
	}
	found := map[string]int{}
	for _, change := range planned.Checked.Changes {
		if before[change.Key] == nil {
			continue
		}
		for _, field := range s.changedFields(before[change.Key], s.mustLive(change.ID.String())) {
			how, title, words := field.expected(change.Key)
			found[how]++
			printed := regexp.MustCompile(`(?m)^` + regexp.QuoteMeta(title) + `([: ].*)?\n(( .*)?\n)*`).FindString(details)
			for _, word := range words {
				if !strings.Contains(printed, word) && !strings.Contains(printed, strings.Trim(diff.JSON(word), `"`)) {
					s.Errorf("%s: %s has changed, but the details lack %q", change.Key, field.path, word)
				}
			}
		}
	}
	s.Logf("changed fields: %v", found)
	if found["values"] == 0 {
		s.Error("no field has changed")
	}
}

// changedField is a field that differs between two live states of an object. A side is nil if the field is absent.
type changedField struct {
	path          string
	before, after any
}

// changedFields returns the fields that differ, among those that a server-side apply manages in either state.
func (s *story) changedFields(before, after *unstructured.Unstructured) []changedField {
	managed := fieldpath.NewSet()
	for _, entry := range append(before.GetManagedFields(), after.GetManagedFields()...) {
		if entry.Manager == s.engine.Access().Options.FieldManager {
			var set fieldpath.Set
			if err := set.FromJSON(entry.FieldsV1.GetRawReader()); err != nil {
				s.Fatal(err)
			}
			managed = managed.Union(&set)
		}
	}
	var all []changedField
	for path := range managed.Leaves().All() {
		was, _ := fields.At(before.Object, path)
		is, _ := fields.At(after.Object, path)
		if path.String() == ".spec.versions" {
			all = append(all, versionFields(crd.Versions(before), crd.Versions(after))...)
		} else {
			all = append(all, changedField{path.String(), was, is})
		}
	}
	var changed []changedField
	for _, field := range all {
		if !reflect.DeepEqual(field.before, field.after) && field.path != ".metadata.annotations."+s.engine.Access().OwnerLabels().Digest() {
			changed = append(changed, field)
		}
	}
	return changed
}

// versionFields takes the versions of a CRD apart, which the API server manages as one field.
func versionFields(before, after map[string]map[string]any) []changedField {
	all := map[string]changedField{}
	for _, versions := range []map[string]map[string]any{before, after} {
		for name, version := range versions {
			path := ".spec.versions[" + name + "]"
			if before[name] == nil || after[name] == nil {
				all[path] = changedField{path, before[name], after[name]}
				continue
			}
			for key := range version {
				all[path+"."+key] = changedField{path + "." + key, before[name][key], after[name][key]}
			}
		}
	}
	return slices.Collect(maps.Values(all))
}

var (
	schemaField     = regexp.MustCompile(`^\.spec\.versions\[\w+\](\.schema)?$`)
	versionLabel    = regexp.MustCompile(`\.metadata\.labels\.(helm\.sh/chart|app\.kubernetes\.io/version)$`)
	permissionField = regexp.MustCompile(`^\.(rules|subjects|roleRef)$`)
)

// expected says how the reference shows a field, below which title of the details, and with which words.
func (f changedField) expected(key string) (how, title string, words []string) {
	was, is := wordsOf(f.before), wordsOf(f.after)
	words = append(onlyIn(was, is, ""), onlyIn(is, was, "")...)
	switch {
	case strings.HasPrefix(key, "Secret/") && strings.HasPrefix(f.path, ".data."):
		return "secrets", key, []string{f.path + ": "}
	case strings.HasSuffix(f.path, ".caBundle"):
		// The chart has generated the certificate, together with its key.
		return "secrets", key, []string{"caBundle: (sensitive"}
	case schemaField.MatchString(f.path):
		return "schemas", key, []string{f.path + ":"}
	case versionLabel.MatchString(f.path):
		return "version labels", "Version labels", words
	case permissionField.MatchString(f.path):
		// The caller compares each permission with those that Helm renders.
		return "permissions", key, []string{"permissions:"}
	}
	return "values", key, append(words, f.path[strings.LastIndex(f.path, ".")+1:])
}

// wordsOf returns the words in the leaves of a value. The details cut and wrap long lines between words.
func wordsOf(value any) map[string]bool {
	words := map[string]bool{}
	for at, leaf := range jsonvalue.Leaves(value) {
		// The API server adds this default to the rules of a webhook, which it manages as one field.
		if leaf == nil || leaf == "*" && strings.HasSuffix(at.Pointer(), "/scope") {
			continue
		}
		for word := range strings.FieldsSeq(fmt.Sprint(leaf)) {
			words[word] = true
		}
	}
	return words
}

var referenceToDiff = regexp.MustCompile(`(?m)^  (\..*): as shown for (\S+)(?: at (.*))?\n`)

// withRepeats follows the references in "details", as a reader does.
func withRepeats(details string) string {
	return referenceToDiff.ReplaceAllStringFunc(details, func(line string) string {
		match := referenceToDiff.FindStringSubmatch(line)
		path := match[1]
		if match[3] != "" {
			path = match[3]
		}

		shown := regexp.MustCompile(`(?m)^` + regexp.QuoteMeta(match[2]) + `\n(?:(?: .*)?\n)*?  ` + regexp.QuoteMeta(path) + `:\n((?:(?:    .*)?\n)*)`)
		return "  " + match[1] + ":\n" + shown.FindStringSubmatch(details)[1]
	})
}
