package send

import (
	"regexp"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/display"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

const (
	unknownFieldWords  = "field not declared in schema"
	unknownFieldAdvice = "Correct the name or the position of each field."
)

// quantityWords match the errors of resource.ParseQuantity.
var quantityWords = regexp.MustCompile(`quantities must match the regular expression|unable to parse (numeric part of quantity|quantity's suffix)`)

// explainMistakes returns an error that names each unknown field or invalid quantity behind a refusal. It is nil
// for other refusals, and if the published schema does not show the cause.
func explainMistakes(s *session.Access, change *decide.Change, refusal error) *fault.ObjectError {
	message := cluster.Message(refusal, false)
	unknown := strings.Contains(message, unknownFieldWords)
	if !unknown && !quantityWords.MatchString(message) {
		return nil // The refusal has another cause.
	}

	if change.AtPlan.Unchecked.CRDChanges {
		return nil // The former schema would call the new fields unknown.
	}
	if s.Cluster == nil {
		return nil // Only a cluster has schemas.
	}
	emptyObject := s.Cluster.Catalog.EmptyObject(change.Object.GroupVersionKind())
	if emptyObject == nil {
		return nil // The cluster publishes no schema for the kind.
	}

	// A list item that repeats the one before it is not sent. The advice is a post_build patch, whose indexes have to
	// count such items, so search the manifest that still has them. Shift converts a pointer to the sent object.
	manifest := change.AsPlanned().Object.Object
	found := fields.MistakesIn(manifest, emptyObject)
	isRefused := func(field fields.Mistake) bool {
		return cluster.RefusesField(message, change.Repeated.Shift(field.Pointer))
	}

	// Unless the refusal is about an unknown field, it is about a quantity. The first two cases deal with that.
	switch {
	case !unknown && len(found.Quantities) == 0:
		return nil // The schema does not say which field is the quantity.
	case !unknown:
		return invalidQuantities(s, change, refusal, manifest, found.Quantities)
	case !slices.ContainsFunc(found.Unknown, isRefused):
		return nil // The published schema disagrees with the server, so it would blame the wrong fields.
	case mayBeSecret(change, found.Unknown):
		return nil // The names of the fields would print parts of a secret.
	}
	return unknownFields(s, change, refusal, found.Unknown)
}

// plainPath matches the fields that look like names.
var plainPath = regexp.MustCompile(`^[A-Za-z0-9_.-]+$`)

// mayBeSecret reports whether the unknown fields of a Secret can be lines of its data. If a template inserts a
// value with several lines and does not indent them, YAML may read these lines as fields.
func mayBeSecret(change *decide.Change, unknown []fields.Mistake) bool {
	return change.ID.GroupKind() == object.SecretKind &&
		slices.ContainsFunc(unknown, func(field fields.Mistake) bool { return !plainPath.MatchString(field.Path) })
}

func unknownFields(
	s *session.Access, change *decide.Change, refusal error, unknown []fields.Mistake,
) *fault.ObjectError {
	problem := &fault.ObjectError{
		ID:     change.ID,
		Origin: change.Origin,
		Title:  "Unknown fields in a manifest",
		Advice: unknownFieldAdvice,
		Err: &fault.ServerError{
			Text:  "the API server does not know " + phrase.Plural(len(unknown), "this field", "these fields"),
			Cause: refusal,
		},
	}

	var removals []string
	for _, field := range unknown {
		line := field.Path
		if field.Meant != "" {
			line += "   did you mean " + field.Meant + "?"
		}
		problem.Lines = append(problem.Lines, s.Clean(line))
		removals = append(removals, `{ op = "remove", path = `+quoted(field.Pointer)+` },`)
	}

	if change.Origin.Folder == object.ChartTemplates {
		problem.Advice += " Helm 3 ignores such fields. If neither the chart nor its values can be corrected, remove the fields with this block:"
		problem.Patches = []string{patchBlock(change, "[", removals, "]")}
	}
	return problem
}

func invalidQuantities(
	s *session.Access, change *decide.Change, refusal error, manifest map[string]any, invalid []fields.Mistake,
) *fault.ObjectError {
	problem := &fault.ObjectError{
		ID:     change.ID,
		Origin: change.Origin,
		Title:  "Invalid quantity in a manifest",
		Err: &fault.ServerError{
			Text:  "the API server cannot read " + phrase.Plural(len(invalid), "this quantity", "these quantities"),
			Cause: refusal,
		},
		Advice: "Write a number with an optional suffix, such as 2, 500m, 512Mi or 1Gi.",
	}

	view := display.ViewOf(s.OwnerLabels(), change)
	for _, field := range invalid {
		line := field.Path
		// The view withholds a secret value, and one that is a map or a list.
		if value := view.Scalar(manifest, field.Pointer); value != "" {
			line += ": " + value
		}
		problem.Lines = append(problem.Lines, s.Clean(line))
	}
	return problem
}
