package desired

import (
	"errors"
	"maps"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichSecretsShouldExist(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*Request, *record.Item)
		want   string
	}{
		"an applied Secret": {func(*Request, *record.Item) {}, "restorable"},
		"one of an imported release": {func(r *Request, _ *record.Item) {
			r.Record.Release, r.Record.Reason = &record.Release{}, record.StatusHelmRelease
		}, "named"},
		"one of a lost record":          {func(r *Request, _ *record.Item) { r.Record = nil }, "named"},
		"a ConfigMap":                   {func(_ *Request, item *record.Item) { item.ID.Kind = "ConfigMap" }, ""},
		"a Secret of others":            {func(_ *Request, item *record.Item) { item.OwnedByOthers = true }, ""},
		"a purged Secret":               {func(_ *Request, item *record.Item) { item.Phase = record.Completed }, ""},
		"one that no apply has reached": {func(_ *Request, item *record.Item) { item.Planned = "" }, ""},
		"one of a replaced component":   {func(r *Request, _ *record.Item) { r.Prior = nil }, ""},
		"one in the former cluster":     {func(r *Request, _ *record.Item) { r.Prior.Status = record.StatusClusterChanged }, ""},
	} {
		req := updateOf(&record.Record{
			Key:       []byte("key"),
			Inventory: []record.Item{{Key: aSecret, ID: testinput.ID(aSecret), Planned: "{}"}},
			HelmGeneratedFields: []component.HelmGeneratedField{
				{Object: aSecret, Pointer: "/data/a", Text: "own"},
				{Object: "Secret/app/other", Pointer: "/data/b", Text: "other"},
			},
		})
		req.Prior.Private.Inventory = []record.PrivateItem{{Key: aSecret, ID: aSecret}}
		c.change(&req, &req.Record.Inventory[0])

		got := ""
		for _, secret := range appliedSecrets(req.Baseline) {
			got = "named"
			if secret.key != nil && maps.Equal(secret.helmGenerated, map[string]string{"/data/a": "own"}) {
				got = "restorable"
			}
		}
		if got != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

// appliedLogin returns a Secret whose keys a and b were applied with the values first and second.
func appliedLogin() appliedSecret {
	key := []byte("key")
	return appliedSecret{
		Item: record.Item{ID: testinput.ID(aSecret)},
		key:  key,
		hashes: map[string]record.MaskedValue{
			"/data/a":               {Hash: object.KeyedHash(key, "first")},
			"/data/b":               {Hash: object.KeyedHash(key, "second")},
			"/metadata/annotations": {},
		},
	}
}

func TestWhichRenderingRestoresADeletedSecret(t *testing.T) {
	id := testinput.ID(aSecret)
	const same, other = "data: {a: first, b: second}", "data: {a: first, b: another-one}"
	onB := map[object.ID][]string{id: {"/data/b"}}
	type change = func(*appliedSecret, *spec.Output)
	asIs := func(*appliedSecret, *spec.Output) {}
	random := func(_ *appliedSecret, out *spec.Output) { out.NondeterministicFields = onB }
	for name, c := range map[string]struct {
		rendered string
		change   change
		renewed  map[object.ID][]string
		want     bool
	}{
		"both passwords are the same":    {same, random, nil, true},
		"the user has written a new one": {other, asIs, nil, true},
		"the second one is random":       {other, random, nil, false},
		"it is from another Secret":      {other, func(_ *appliedSecret, out *spec.Output) { out.LookedUp = onB }, nil, false},
		"it is another stored value":     {other, func(_ *appliedSecret, out *spec.Output) { out.Generated = storedTexts("another-one") }, nil, false},
		"it is empty":                    {"data: {a: first, b: ''}", asIs, nil, false},
		"it is missing":                  {"data: {a: first}", asIs, nil, false},
		"regenerate names the Secret":    {other, random, map[object.ID][]string{id: nil}, true},
		"that password is renewed":       {other, random, onB, true},
		"the other password is renewed":  {other, random, map[object.ID][]string{id: {"/data/a"}}, false},
		"another Secret is renewed":      {other, random, map[object.ID][]string{{}: nil}, false},
		"the record has its text of Helm": {other, func(a *appliedSecret, out *spec.Output) {
			a.helmGenerated = map[string]string{"/data/b": "second"}
			random(a, out)
		}, nil, true},
		"the record is lost":       {same, func(a *appliedSecret, _ *spec.Output) { a.key = nil }, nil, false},
		"the record has no hashes": {same, func(a *appliedSecret, _ *spec.Output) { a.hashes = nil }, nil, false},
		"the Secret is renamed":    {same, func(_ *appliedSecret, out *spec.Output) { out.Manifests[0].Object.SetName("other") }, nil, false},
	} {
		secret := appliedLogin()
		out := outputWith(aSecret, c.rendered)
		c.change(&secret, out)
		var renewal *Renewal
		if c.renewed != nil {
			renewal = &Renewal{Fields: c.renewed}
		}
		if got := secret.isRestoredBy(out, "app", renewal); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestADeletedSecretIsFoundAsItWasApplied(t *testing.T) {
	secret := appliedLogin()
	secret.helmGenerated = map[string]string{"/data/b": "of-helm"}
	got := secret.asApplied(testinput.Object("Secret/login", "data: {a: first, b: random, added: new}"))
	if diff := cmp.Diff(testinput.Object(aSecret, "data: {a: first, b: of-helm}").Object, got); diff != "" {
		t.Error(diff)
	}
}

func TestTheCommandThatRestoresASecret(t *testing.T) {
	const keys = " --from-literal=a=VALUE --from-literal=b=VALUE"
	for name, c := range map[string]struct {
		planned string
		hashes  map[string]record.MaskedValue
		want    string
	}{
		"it is opaque":     {`{"type":"Opaque"}`, appliedLogin().hashes, keys},
		"it has a type":    {`{"type":"kubernetes.io/tls"}`, appliedLogin().hashes, " --type=kubernetes.io/tls" + keys},
		"nothing is known": {"", nil, " --from-literal=KEY=VALUE"},
	} {
		secret := appliedSecret{Item: record.Item{ID: testinput.ID(aSecret), Planned: c.planned}, hashes: c.hashes}
		problem, _ := errors.AsType[*fault.ObjectError](secret.unrestorableError("", "Restore"))
		if !strings.HasSuffix(problem.Advice, "kubectl -n app create secret generic login"+c.want) {
			t.Errorf("%s: got %q", name, problem.Advice)
		}
	}
}
