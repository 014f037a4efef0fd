package desired

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/generated"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// noteSecrets makes sure that no message contains a value that the plan masks. Programs may log
// such values, and the API server may quote them. Values that the plan also shows elsewhere are not
// secret.
func noteSecrets(s *session.Access, rendered *Rendered) {
	wants := slices.Concat(rendered.Wants, rendered.Awaited)
	for _, hook := range rendered.Hooks {
		wants = append(wants, hook.Want)
	}
	masked, hidden := map[*component.Want][]string{}, map[string]bool{}
	for _, want := range wants {
		s.Secrets.Allow(want.ID.Name, want.ID.Namespace)
		for _, text := range object.SecretData(want.Object) {
			hidden[text] = true
		}
		masked[want] = fields.PointersToMask(want.Object, want.Secrets)
		for _, pointer := range masked[want] {
			value, _ := object.ValueAt(want.Object.Object, pointer)
			eachText(value, nil, func(_ []byte, text string) { hidden[text] = true })
		}
	}
	for _, want := range wants {
		eachText(want.Object.Object, make([]byte, 0, 512), func(at []byte, text string) {
			if hidden[text] && !fields.IsWithin(string(at), masked[want]) {
				delete(hidden, text)
			}
		})
	}
	s.Secrets.AddChoices(slices.Collect(maps.Keys(hidden)))
}

// noteGenerated makes sure that no message contains a generated value, unless it is a part of the name
// of an object.
func noteGenerated(s *session.Access, rendered *Rendered) {
	texts := generated.Texts(rendered.Generated)
	s.Secrets.AddChoices(slices.DeleteFunc(texts, func(text string) bool {
		return slices.ContainsFunc(rendered.Wants, func(want *component.Want) bool {
			return strings.Contains(want.ID.Name, strings.ToLower(text))
		})
	}))
}

// eachText calls visit for each text of a value, with its JSON pointer. All pointers share one
// buffer, because definitions have very many texts.
func eachText(value any, at []byte, visit func(at []byte, text string)) {
	switch v := value.(type) {
	case map[string]any:
		for key, item := range v {
			eachText(item, append(append(at, '/'), object.EscapePointer(key)...), visit)
		}
	case []any:
		for i, item := range v {
			eachText(item, strconv.AppendInt(append(at, '/'), int64(i), 10), visit)
		}
	case string:
		visit(at, v)
	}
}
