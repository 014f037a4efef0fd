package desired

import (
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/forecast"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichObjectsDifferInAnotherRendering(t *testing.T) {
	secret := func(data string) *component.Want { return wantWith(aSecret, "data: "+data) }
	random := func(data string) *component.Want { return withNewValues(secret(data), "/data/a") }
	hook := func(data string) *Rendered { return &Rendered{Hooks: []EventHook{{secret(data), "pre-delete"}}} }
	for name, c := range map[string]struct {
		before, after  *Rendered
		added, changed string
	}{
		"nothing differs":                 {renderedWith(secret("{a: x}")), renderedWith(secret("{a: x}")), "", ""},
		"a value differs":                 {renderedWith(secret("{a: x}")), renderedWith(secret("{a: z}")), "", aSecret},
		"an object is replaced":           {renderedWith(secret("{}")), renderedWith(wantWith(aPVC)), aPVC, aSecret},
		"a password is random in both":    {renderedWith(random("{a: x}")), renderedWith(random("{a: z}")), "", ""},
		"it is only random in the first":  {renderedWith(random("{a: x}")), renderedWith(secret("{a: z}")), "", aSecret},
		"it is only random in the second": {renderedWith(secret("{a: x}")), renderedWith(random("{a: z}")), "", aSecret},
		"a value beside it differs":       {renderedWith(random("{a: x, b: x}")), renderedWith(random("{a: z, b: z}")), "", aSecret},
		"an awaited object is new":        {renderedWith(), &Rendered{Awaited: []*component.Want{secret("{}")}}, aSecret, ""},
		"an unwanted object is new":       {renderedWith(), &Rendered{Unwanted: []*component.Want{secret("{}")}}, aSecret, ""},
		"a delete hook differs":           {hook("{a: x}"), hook("{a: z}"), "", "pre-delete " + aSecret},
	} {
		added, changed := c.before.Differences(c.after)
		if diff := cmp.Diff([]string{c.added, c.changed}, []string{strings.Join(added, ","), strings.Join(changed, ",")}); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestWhatTemplatesFindInTheFuture(t *testing.T) {
	list := queryFor(aSecret)
	list.Name = ""
	type notes struct{ IsFound, IsNew, IsMissed bool }
	for name, c := range map[string]struct {
		q       lookup.Query
		assumed bool
		want    notes
	}{
		"an object that exists":       {queryFor(aConfigMap), false, notes{IsFound: true}},
		"one that the run creates":    {queryFor(aSecret), false, notes{IsFound: true, IsNew: true}},
		"one that nobody creates":     {queryFor(aPVC), false, notes{IsMissed: true}},
		"one that is assumed":         {queryFor(aPVC), true, notes{IsFound: true, IsMissed: true}},
		"a list that the run extends": {list, false, notes{IsFound: true, IsMissed: true}},
	} {
		created := map[object.ID]*unstructured.Unstructured{testinput.ID(aSecret): testinput.Object(aSecret)}
		future := &Future{Effects: forecast.Effects{{Objects: created}}}
		if c.assumed {
			future.Assumed = []lookup.Query{c.q}
		}
		ask := future.wrapLookup(lookupAmong(testinput.Object(aConfigMap)))
		answer, err := ask(c.q)
		if _, laterErr := ask(queryFor(aConfigMap)); errors.Join(err, laterErr) != nil {
			t.Fatal(err, laterErr)
		}
		if diff := cmp.Diff(c.want, notes{answer != nil, future.FoundNew, len(future.Missed) > 0}); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
