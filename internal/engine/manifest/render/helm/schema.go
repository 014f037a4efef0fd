package helm

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/helmlib"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// checkSchemas validates the values of a chart and its subcharts like Helm does, with one error per
// chart. path names the chart, as in "shop/redis". Messages do not quote the values in sensitive.
func checkSchemas(helm helmlib.Library, loaded helmlib.Part, path string, values, sensitive map[string]any) error {
	var problems []error
	if loaded.Schema != nil {
		if err := checkSchema(helm, values, loaded.Schema); err != nil {
			problems = append(problems, fmt.Errorf("the values do not match the schema of chart %s:\n%s", path, schemaMessage(err, sensitive)))
		}
	}

	for _, sub := range loaded.Subcharts {
		raw, ok := values[sub.Name]
		if !ok || raw == nil {
			// The subchart has no values to check.
			continue
		}
		inner, ok := raw.(map[string]any)
		if !ok {
			problems = append(problems,
				fmt.Errorf("the value of %q must be a map, because it contains the values of the subchart with that name", sub.Name))
			continue
		}
		err := checkSchemas(helm, sub, path+"/"+sub.Name, inner, sensitiveOf(sensitive, sub.Name))
		problems = append(problems, object.Problems(err)...)
	}
	return errors.Join(problems...)
}

// globalKey contains the values that all subcharts get.
const globalKey = "global"

// sensitiveOf returns the sensitive values of a subchart, including the global ones, which Helm
// copies.
func sensitiveOf(sensitive map[string]any, subchart string) map[string]any {
	own, _ := sensitive[subchart].(map[string]any)
	global, _ := sensitive[globalKey].(map[string]any)
	if global == nil {
		return own
	}

	// The subchart may have a key "global" of its own. Both kinds are sensitive.
	all := maps.Clone(global)
	if ownGlobal, ok := own[globalKey].(map[string]any); ok {
		maps.Copy(all, ownGlobal)
	}
	merged := map[string]any{}
	maps.Copy(merged, own)
	merged[globalKey] = all
	return merged
}

// externalRef matches the error of Helm for a schema that refers to another file.
var externalRef = regexp.MustCompile(`external schema \$ref resolution is not supported: (\S+)`)

// checkSchema runs Helm's validation. Helm only reads schemas inside the chart. Otherwise, a chart
// could read other files and servers.
func checkSchema(helm helmlib.Library, values map[string]any, schema []byte) error {
	err := helm.Validate(values, schema)
	if err == nil {
		return nil
	}
	if refused := externalRef.FindStringSubmatch(err.Error()); refused != nil {
		return fmt.Errorf("- values.schema.json refers to %s, but only schemas inside the chart are read. "+
			"To skip the validation, set skip_schema_validation = true. If you maintain the chart, "+
			"copy that schema into $defs of values.schema.json", refused[1])
	}
	return err
}

// schemaLine matches one problem in the output of the validator: its location and its message.
var schemaLine = regexp.MustCompile(`^(\s*- at '([^']*)': )(.*)$`)

// schemaMessage returns the problems in the format of Helm, without sensitive values.
func schemaMessage(err error, sensitive map[string]any) string {
	lines := strings.Split(strings.TrimRight(err.Error(), "\n"), "\n")
	for i, line := range lines {
		match := schemaLine.FindStringSubmatch(line)
		if match != nil && isSensitive(sensitive, match[2]) {
			lines[i] = match[1] + "the value does not match (it is sensitive and not shown)"
		}
	}
	return spec.Shorten(strings.Join(inOrder(lines), "\n"))
}

// inOrder sorts problems, each with the indented ones below it, because the validator returns them
// in random order.
func inOrder(lines []string) []string {
	var groups [][]string
	for _, line := range lines {
		last := len(groups) - 1
		// A line that is indented further belongs to the problem above it.
		if last >= 0 && indent(line) > indent(groups[last][0]) {
			groups[last] = append(groups[last], line)
			continue
		}
		groups = append(groups, []string{line})
	}

	for _, group := range groups {
		copy(group[1:], inOrder(group[1:]))
	}
	slices.SortStableFunc(groups, slices.Compare)
	return slices.Concat(groups...)
}

// indent returns the number of leading spaces.
func indent(line string) int { return len(line) - len(strings.TrimLeft(line, " ")) }

// isSensitive reports whether a JSON pointer leads to a sensitive value, or into one.
func isSensitive(sensitive map[string]any, pointer string) bool {
	var value any = sensitive
	for key := range strings.SplitSeq(strings.TrimPrefix(pointer, "/"), "/") {
		fields, ok := value.(map[string]any)
		if !ok {
			// The pointer leads into a sensitive value, such as a list.
			break
		}
		key = jsonvalue.Unescape(key)
		value, ok = fields[key]
		if !ok {
			return false
		}
	}

	// A map only leads to sensitive values, and is none itself.
	_, isMap := value.(map[string]any)
	return value != nil && !isMap
}
