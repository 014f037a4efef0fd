package template

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// config is the content of .component-config.yaml.
type config struct {
	// An empty suffix makes every file a template. Empty delimiters stand for "{{" and "}}".
	suffix, leftDelimiter, rightDelimiter string
	includedFiles, includedKustomizations []string
	values                                map[string]any
}

// readConfig reads the configuration of a folder, and rejects unknown fields. Without a file, it
// returns the defaults.
func readConfig(in Input, folder string) (config, error) {
	var c config
	name := path.Join(folder, ConfigFile)
	text, err := fs.ReadFile(in.FS, name)
	if errors.Is(err, fs.ErrNotExist) {
		return c, nil
	}
	if err != nil {
		return c, err
	}

	value, err := object.DecodeValue(text)
	if err != nil {
		return c, &object.Error{
			Origin: in.Origin(name),
			Err:    fmt.Errorf("the file is not valid YAML: %s", yamlMessage(err)),
		}
	}
	fields, ok := value.(map[string]any)
	if !ok && value != nil { // An empty file decodes to nil, and is valid.
		return c, &object.Error{Origin: in.Origin(name), Err: errors.New("the file must contain a map")}
	}

	var problems []error
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		if err := c.set(key, fields[key]); err != nil {
			problems = append(problems, &object.Error{Origin: in.Origin(name), Err: err})
		}
	}
	return c, errors.Join(problems...)
}

// set sets one field from its YAML value. It fails for an unknown key, or a value of the wrong type. null is valid
// for every field, and leaves its default.
func (c *config) set(key string, value any) error {
	texts := map[string]*string{
		"templateSuffix":         &c.suffix,
		"leftTemplateDelimiter":  &c.leftDelimiter,
		"rightTemplateDelimiter": &c.rightDelimiter,
	}
	lists := map[string]*[]string{
		"includedFiles":          &c.includedFiles,
		"includedKustomizations": &c.includedKustomizations,
	}

	isNull := value == nil
	ok := isNull
	switch {
	case texts[key] != nil && !isNull:
		*texts[key], ok = value.(string)
		if key == "templateSuffix" && strings.Contains(c.suffix, "/") {
			return fmt.Errorf("templateSuffix: %q contains a slash, but it must be the end of a file name", c.suffix)
		}
	case lists[key] != nil && !isNull:
		*lists[key], ok = stringList(value)
	case key == "values" && !isNull:
		c.values, ok = value.(map[string]any)
	case texts[key] == nil && lists[key] == nil && key != "values":
		return fmt.Errorf("the setting %q does not exist. The settings are includedFiles, includedKustomizations, "+
			"leftTemplateDelimiter, rightTemplateDelimiter, templateSuffix and values", key)
	}
	if ok {
		return nil
	}

	// The value has the wrong type.
	kind := "a map"
	if texts[key] != nil {
		kind = "a string"
	} else if lists[key] != nil {
		kind = "a list of strings"
	}
	return fmt.Errorf("%s must be %s", key, kind)
}

// stringList converts a YAML list. It returns false if the value is no list, or if an item is no string.
func stringList(value any) ([]string, bool) {
	items, ok := value.([]any)
	texts := make([]string, len(items))
	for i, item := range items {
		text, isText := item.(string)
		texts[i] = text
		ok = ok && isText
	}
	return texts, ok
}

// yamlMessage returns the message of a YAML error without the prefixes of our parser.
func yamlMessage(err error) string {
	return strings.TrimPrefix(strings.TrimPrefix(err.Error(), "error converting YAML to JSON: "), "yaml: ")
}
