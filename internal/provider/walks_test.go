package provider

import (
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/provider"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/moves"
)

func emptyWalks() *walks {
	return newWalks(func() *providerData { return &providerData{moves: moves.New()} })
}

// send passes a request such as "plan web" to the walks, as the server and the resources do. It returns the data that
// the request uses. The name of the instance can follow a "#", and "?" is an unknown name.
func send(t *testing.T, w *walks, request string) *providerData {
	t.Helper()
	word, subject, _ := strings.Cut(request, " ")
	name, instance, _ := strings.Cut(subject, "#")
	q := question{instance: instance}
	if name != "?" {
		q.about = component.Identity{Namespace: "shop", Name: name}
	}

	switch word {
	case "apply", "delete":
		defer w.beginApply()()
	case "begin":
		w.beginApply()
	case "fail":
		defer w.noteFailedPlan()
	}
	data := w.ofRequest()

	switch word {
	case "refresh":
		q.verb = asksRefresh
	case "plan":
		q.verb = asksChange
	case "new", "fail":
		q.verb = asksCreate
	case "blueprint":
		q.verb, q.isOfBlueprint = asksCreate, true
	case "delete":
		q.verb = asksChange
		return w.ofDeletion(q)
	case "apply", "begin", "data":
		return data
	default:
		t.Fatalf("%q is no request", request)
	}
	return w.ofQuestion(q)
}

// A "|" stands before each request that must begin a walk.
func TestWhereAWalkBegins(t *testing.T) {
	t.Parallel()
	for name, requests := range map[string]string{
		"an installation and its teardown":            "new web, |new web, apply, |plan web, |delete web",
		"a second run refreshes":                      "new web, |new web, apply, |refresh web, plan web, |plan web, apply",
		"two runs only plan":                          "refresh web, plan web, |refresh web, plan web",
		"two plans have nothing in common":            "new web, new api",
		"a rename is planned":                         "refresh web, plan web, new api",
		"the teardown follows a plan":                 "new web, |new web, apply, |refresh web, plan web, new api, |plan web",
		"the teardown follows a failed plan":          "new web, new api, |new web, apply, |fail api, |plan web",
		"a setup module comes first":                  "new base, |new base, apply, |new web",
		"a data source begins the next run":           "new web, |new web, apply, |data, refresh web",
		"another apply is still running":              "new web, new api, |new web, begin, apply, new api",
		"an apply keeps the caches of its plan":       "new web, new api, |new web, new api, apply, apply",
		"all deletions of a teardown share a walk":    "new db, |new db, apply, |plan web, plan db, |delete web, delete db",
		"a blueprint has the name of a component":     "blueprint web, new web",
		"two names are unknown":                       "new ?, new ?, new web, apply, |plan web",
		"a deposed instance is beside its successor":  "refresh web#1, refresh web#2, plan web#1, plan web#2",
		"Terraform Stacks only applies":               "new web, apply, plan web#1, delete web#1, new api, apply",
		"Terraform Stacks applies a nameless address": "plan ?, apply, new web",
	} {
		t.Run(name, func(t *testing.T) {
			w := emptyWalks()
			former := w.current
			for i, step := range strings.Split(requests, ", ") {
				request, begins := strings.CutPrefix(step, "|")
				data := send(t, w, request)
				if (data != former) != begins {
					t.Errorf("request %d, %q, begins a walk: %t", i+1, request, !begins)
				}
				former = data
			}
		})
	}
}

func TestWalksShareTheirMovesUntilAnApply(t *testing.T) {
	t.Parallel()
	w := emptyWalks()
	first := send(t, w, "new web")
	if repeated := send(t, w, "new web"); repeated.moves != first.moves {
		t.Error("a divided plan forgets its moves")
	}

	send(t, w, "apply")
	if next := send(t, w, "plan web"); next.moves == first.moves {
		t.Error("the next run knows the moves of the former one")
	}
}

func TestOnlyAnAppliedInstanceLosesTheSignsOfADeposedOne(t *testing.T) {
	t.Parallel()
	w := emptyWalks()
	send(t, w, "plan web#former")
	send(t, w, "refresh api#unplanned")
	if w.hasCreatedBeside("former") {
		t.Error("a plan counts as a create")
	}

	w.beginCreate(component.Identity{Name: "web"})
	w.noteApplied("new")
	send(t, w, "plan web#new")
	send(t, w, "plan web#new")

	if !w.hasCreatedBeside("former") || w.hasCreatedBeside("new") {
		t.Error("the create does not protect just the former instance")
	}
	if !w.hasOnlyPlanned("former") || w.hasOnlyPlanned("new") || w.hasOnlyPlanned("unplanned") {
		t.Error("the plan does not count just for the former instance")
	}
}

func TestASecondCreateNeedsAStateInBetween(t *testing.T) {
	t.Parallel()
	for between, isTwice := range map[string]bool{
		"new web":     true,
		"refresh api": true,
		"refresh web": false,
		"plan web":    false,
	} {
		w, web := emptyWalks(), component.Identity{Namespace: "shop", Name: "web"}
		w.beginCreate(web)
		send(t, w, between)
		if twice := w.beginCreate(web); twice != isTwice {
			t.Errorf("after %q, the second create is a duplicate: %t", between, twice)
		}
	}
}

func TestOnlyAConfigurationWithoutItsOwnValidationServesSeveralWalks(t *testing.T) {
	t.Parallel()
	p, config := newProvider("test", &Shutdown{}), providerConfig(t, attributes{})
	for i, validates := range []bool{false, true, false, true} {
		if validates {
			p.ValidateConfig(t.Context(), provider.ValidateConfigRequest{Config: config}, &provider.ValidateConfigResponse{})
		}
		var resp provider.ConfigureResponse
		p.Configure(t.Context(), provider.ConfigureRequest{Config: config}, &resp)

		data := providerDataOf(resp.ResourceData, &diag.Diagnostics{})
		if (data.walks == nil) != validates || p.walks.Load() != data.walks {
			t.Errorf("configuration %d, validated: %t, has the walks %p, and its server %p", i+1, validates, data.walks, p.walks.Load())
		}
	}
}
