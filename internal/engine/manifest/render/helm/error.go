package helm

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
)

// templateOf matches the template in a message of Helm's engine.
var templateOf = regexp.MustCompile(`(?:^|\(|template: )([^\s():]+):\d+`)

// templateError returns an error that names the failed template. It keeps the message of Helm,
// which contains the line, but removes Go types and long quotes.
func (r *release) templateError(err error) error {
	text := strings.NewReplacer(
		"evaluating interface {}.", "evaluating .",
		"in type interface {}", "in the value",
		"<nil>", "nothing",
		"reflect.Value.Interface", "value",
	).Replace(spec.Shorten(err.Error()))
	if strings.Contains(text, "no template") || strings.Contains(text, "not defined") {
		// The missing template may be in a library that a subchart lacks. A failed rendering has no notes.
		text = strings.Join(append([]string{text}, r.chart.gapNotes...), "\n")
	}

	match := templateOf.FindStringSubmatch(text)
	if match == nil || !strings.Contains(match[1], "/") {
		// The message names no file. Helm's paths begin with the chart's folder, as in shop/templates/web.yaml.
		return errors.New(text)
	}
	return &object.Error{Origin: r.src.Origin(chartPath(r.src, match[1])), Err: errors.New(text)}
}

// quotedValue matches the value in an error of Helm about a subchart whose values are not a map.
var quotedValue = regexp.MustCompile(`: %!t\(.*\)$`)

// valuesError returns the error for values that cannot be merged, without the value that Helm
// quotes.
func valuesError(err error) error {
	text := quotedValue.ReplaceAllString(err.Error(), "")
	if name, ok := strings.CutPrefix(text, "type mismatch on "); ok {
		return fmt.Errorf("the value of %q must be a map, because it contains the values of the subchart with that name", name)
	}
	return fmt.Errorf("the values cannot be merged with those of the chart: %s", text)
}
