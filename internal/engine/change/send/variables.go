package send

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// HasUnknownTypes reports whether a variable of post_build has given an object a value whose type only a schema can
// tell. For example, 8080 can be a number or a string. Only such a field has a Text.
func HasUnknownTypes(change *decide.Change) bool {
	return slices.ContainsFunc(change.Substituted, func(field object.Substituted) bool {
		return field.Text != ""
	})
}

// Convert gives the values of variables the types that a refusal demands, and reports whether it has changed any.
// The change gets a copy of its object, because planned values and digests must not depend on a schema.
func Convert(s *session.Access, change *decide.Change, refusal string) (converted bool) {
	want := *change.Want
	want.Object = want.Object.DeepCopy()
	for _, field := range want.Substituted {
		// The pointer still counts the repeated list items that the object has lost.
		pointer := want.Repeated.Shift(field.Pointer)
		has, _ := jsonvalue.ValueAt(want.Object.Object, pointer)
		// The other reading of the string "8080" is the number, and the reverse. Take it if the refusal asks for it.
		other, ok := object.OtherReading(has, field.Text)
		if !ok || scalarOf(other) != cluster.ExpectedScalar(refusal, pointer) {
			continue
		}

		if s.Secrets.Finds(field.Text) {
			// Messages have to hide a secret in its new spelling, too.
			s.Secrets.AddChoices(object.LeafText(other)) // The API server quotes 0123.50 as 123.5.
		}
		jsonvalue.SetValueAt(want.Object.Object, pointer, other)
		converted = true
	}

	if converted {
		change.Want = &want
	}
	return converted
}

// scalarOf returns the type of a string, a boolean or a number.
func scalarOf(value any) cluster.Scalar {
	switch value.(type) {
	case string:
		return cluster.String
	case bool:
		return cluster.Boolean
	}
	return cluster.Number
}

// ConvertBySchema calls [Convert] and [dropRepeats] with what the published schema refuses. It needs no permission
// to write.
func ConvertBySchema(ctx context.Context, s *session.Access, change *decide.Change) {
	if !HasUnknownTypes(change) && !mayRepeat(change) {
		return
	}

	converter, known, err := s.Cluster.Catalog.TypeConverter(ctx, change.Object.GroupVersionKind().GroupVersion())
	if err != nil || !known {
		return // [Converting] gets the same answer from the API server.
	}
	if _, refusal := converter.ObjectToTyped(change.Object); refusal != nil {
		adaptToRefusal(s, change, refusal.Error())
	}
}

// adaptToRefusal changes what is sent if that can end a refusal, and reports whether it has. It tries both
// remedies, because one refusal can name wrong types and duplicates.
func adaptToRefusal(s *session.Access, change *decide.Change, refusal string) bool {
	converted := Convert(s, change, refusal)
	dropped := dropRepeats(change, refusal)
	return converted || dropped
}

// conversionAttempts leaves room for a refusal by server-side apply, and then one by validation.
const conversionAttempts = 3

// Converting repeats the requests for a change if [adaptToRefusal] can end their refusal. [ConvertBySchema] is not
// enough, because the API server enforces a new schema before it publishes it.
func Converting[T any](s *session.Access, change *decide.Change, requests func() (T, error)) (T, error) {
	for attempt := 1; ; attempt++ {
		result, err := requests()
		if attempt == conversionAttempts || cluster.ReasonOf(err) != cluster.Invalid {
			return result, err
		}
		if adapted := adaptToRefusal(s, change, cluster.Message(err, false)); !adapted {
			return result, err
		}
	}
}

// variableAdvice names the variables in the fields that the API server refuses; empty if there are none.
func variableAdvice(change *decide.Change, refusal error) string {
	if cluster.ReasonOf(refusal) != cluster.Invalid {
		return ""
	}

	var names []string
	message := cluster.Message(refusal, false)
	for _, field := range change.Substituted {
		if cluster.RefusesField(message, change.Repeated.Shift(field.Pointer)) {
			names = jsonvalue.Union(names, field.Names)
		}
	}
	if len(names) == 0 {
		return ""
	}
	return fmt.Sprintf("The rejected value comes from post_build. Check the %s %s.",
		phrase.Plural(len(names), "variable", "variables"), strings.Join(names, ", "))
}
