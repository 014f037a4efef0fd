package refresh

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichSecretsMayHaveAPassword(t *testing.T) {
	const (
		withData = `{"data":{"password":"(sensitive)"}}`
		purged   = `{"data":{"password":"(sensitive)"},"metadata":{"annotations":{"example.org/purge-order":"-1"}}}`
	)
	for name, c := range map[string]struct {
		kind, planned string
		traits        record.Traits
		want          bool
	}{
		"a Secret with data":                    {"Secret", withData, record.Traits{}, true},
		"a hook that stays":                     {"Secret", withData, record.Traits{Hook: true}, true},
		"a Secret that the state has forgotten": {"Secret", "", record.Traits{}, true},
		"not a hook that it has forgotten":      {"Secret", "", record.Traits{Hook: true}, false},
		"not a hook with hook-succeeded":        {"Secret", purged, record.Traits{Hook: true}, false},
		"not a Secret that others fill":         {"Secret", `{"type":"Opaque"}`, record.Traits{}, false},
		"not a Secret of others":                {"Secret", withData, record.Traits{OwnedByOthers: true}, false},
		"not a Secret that has left":            {"Secret", withData, record.Traits{Postponed: true}, false},
		"not a ConfigMap":                       {"ConfigMap", withData, record.Traits{}, false},
		"a Secret with stringData":              {"Secret", `{"stringData":{"password":"(sensitive)"}}`, record.Traits{}, true},
	} {
		item := record.Item{ID: object.ID{Kind: c.kind}, Planned: c.planned, Traits: c.traits}
		if got := mayHavePassword(item, "example.org"); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhenAMissingSecretIsNoLoss(t *testing.T) {
	secret := itemOf(login, planned("data: {password: a}"))
	for name, c := range map[string]struct {
		items []record.Item
		under circumstance
	}{
		"the component has no PVC": {[]record.Item{secret, itemOf(web)}, asUsual},
		"the Secret has no data":   {[]record.Item{itemOf(login), itemOf(data)}, asUsual},
		"the state still has it":   {[]record.Item{secret, itemOf(data)}, func(r *refresher) { r.result.StateJSON[login] = "{}" }},
		"Secrets cannot be read now": {[]record.Item{secret, itemOf(data)}, func(r *refresher) {
			r.result.Unreadable = observe.Unreadable{object.SecretKind: testinput.ErrWebhookDown}
		}},
	} {
		r := refresherOf(c.items...)
		c.under(r)
		if lost, err := r.findLostSecrets(t.Context()); len(lost) > 0 || err != nil {
			t.Errorf("%s: got %q, %v", name, lost, err)
		}
	}
}
