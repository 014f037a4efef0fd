package operate

import (
	"context"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/follow"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Secret returns the value of a key in a Secret of the component. name is the name of the Secret or, if several
// namespaces have one of that name, its ID as plans print it.
//
// If the Secret or the key is missing, the error is a [follow.AbsentError], because an apply may still create it.
func (o Operator) Secret(ctx context.Context, name, key string) (string, error) {
	id := o.Record.Identity(o.Access)
	item, err := findSecret(id, o.Record, name)
	if err != nil {
		return "", err
	}

	live, err := observe.GetItem(ctx, o.Access, item)
	if err != nil {
		return "", fault.OrInterruptedBeforeChanges(ctx, err)
	}
	if live == nil {
		return "", follow.AbsentError{Err: fault.ComponentErrorf("The Secret does not exist",
			"%s is missing in the cluster. Apply component %s to create it.", item.ID, id)}
	}

	data := object.DataOf(live)
	value, found := data[key]
	switch {
	case !found:
		keys := phrase.Listed(slices.Sorted(maps.Keys(data)))
		return "", follow.AbsentError{Err: fault.ComponentErrorf("The Secret has no such key",
			"%s has no key %q. It has these: %s.", item.ID, key, keys)}
	case !utf8.Valid(value):
		return "", fault.ComponentErrorf("The value is not a string",
			"The key %q of %s contains binary data, which Terraform cannot represent.", key, item.ID)
	}

	// From now on, the provider's messages mask the value.
	o.Access.Secrets.AddChoices(string(value))
	return string(value), nil
}

// findSecret returns the one Secret in the inventory that has name as its name or as its key.
func findSecret(id component.Identity, rec *record.Record, name string) (*record.Item, error) {
	var all, matching []string
	for _, item := range rec.Inventory {
		if item.ID.GroupKind() != object.SecretKind {
			continue
		}
		all = append(all, item.Key)
		if item.ID.Name == name || item.Key == name {
			matching = append(matching, item.Key)
		}
	}

	switch {
	case len(matching) == 1:
		return rec.Keys()[matching[0]], nil
	case len(matching) > 1:
		return nil, fault.ComponentErrorf("The name of the Secret is ambiguous",
			"Set secret to one of these: %s.", strings.Join(matching, ", "))
	case len(all) == 0:
		return nil, follow.AbsentError{Err: fault.ComponentErrorf("The Secret does not exist", "Component %s has no Secrets.", id)}
	}
	return nil, follow.AbsentError{Err: fault.ComponentErrorf("The Secret does not exist",
		"Component %s has no Secret %q. It has these: %s.", id, name, phrase.Listed(all))}
}
