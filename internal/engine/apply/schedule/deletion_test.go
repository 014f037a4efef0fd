package schedule

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestHookObjectsOutlastTheRegularOnes(t *testing.T) {
	regular := func(group, kind, name string) *leave.Fate {
		id := object.ID{Group: group, Kind: kind, Namespace: "shop", Name: name}
		return &leave.Fate{Item: record.Item{ID: id, Planned: "{}"}}
	}
	hook := func(group, kind, name string, needed ...*leave.Fate) *leave.Fate {
		removal := regular(group, kind, name)
		removal.Item.Hook = true
		for _, other := range needed {
			removal.Item.DependsOn = append(removal.Item.DependsOn, other.Item.ID)
		}
		return removal
	}
	recorded := func(event, name string) record.Hook {
		manifest := map[string]any{"apiVersion": "v1", "kind": "Secret", "metadata": map[string]any{"name": name}}
		return record.Hook{Event: event, Object: manifest}
	}
	hooks := []record.Hook{recorded("pre-delete", "before"), recorded("post-delete", "after")}

	settings := regular("", "ConfigMap", "settings")
	account := hook("", "ServiceAccount", "account")
	dependent := hook("", "Secret", "dependent", settings)
	managed := hook("example.org", "Widget", "managed")
	managed.Item.Managed = true
	preDelete := regular("", "Secret", "before")
	preDelete.Item.Planned = ""
	unapplied := regular("", "Secret", "unapplied")
	unapplied.Item.Planned = ""
	orphan := regular("", "Secret", "after")
	orphan.Action = leave.Orphan
	claim := regular("", "PersistentVolumeClaim", "data")
	keptClaim := regular("", "PersistentVolumeClaim", "data")
	keptClaim.Keep(leave.Data, "")
	password := hook("", "Secret", "password")
	password.Keep(leave.Data, "")
	database := hook("apps", "Deployment", "database")
	database.Item.Planned = `{"spec":{"template":{"spec":{"containers":[{"volumeMounts":[{"name":"v","mountPath":"/v"}]}],` +
		`"volumes":[{"name":"v","persistentVolumeClaim":{"claimName":"data"}}]}}}}`

	type removals = leave.Fates
	for name, c := range map[string]struct {
		removals removals
		want     string
	}{
		"the objects of hooks stay":            {removals{settings, account, database, hook("", "Secret", "s", account)}, "settings"},
		"a password that stays leaves at once": {removals{password, account}, "password"},
		"those of pre-delete hooks, too":       {removals{settings, preDelete}, "settings"},
		"a regular object with a hook's name":  {removals{regular("", "Secret", "before"), regular("", "Secret", "after")}, "before after"},
		"an orphan that is a post-delete hook": {removals{settings, orphan}, "settings"},
		"Jobs and Pods have done their work":   {removals{hook("batch", "Job", "job"), hook("", "Pod", "pod")}, "job pod"},
		"only managed types need an operator":  {removals{managed, hook("example.com", "Gadget", "foreign")}, "managed"},
		"depends-on, also through a hook":      {removals{hook("", "Secret", "s", dependent), dependent, settings}, "settings dependent s"},
		"a workload holds a deleted PVC":       {removals{database, claim}, "data database"},
		"it may hold a PVC that stays":         {removals{database, keptClaim}, "data"},
		"a hook that depends on two goes once": {removals{hook("", "Secret", "s", settings, claim), settings, claim}, "settings data s"},
		"an object that was never applied":     {removals{unapplied}, "unapplied"},
		"depends-on an orphan":                 {removals{hook("", "Secret", "s", keptClaim), keptClaim}, "data"},
		"a PVC holds no other object":          {removals{hook("", "PersistentVolumeClaim", "data"), settings}, "settings"},
		"no other object holds a PV":           {removals{account, regular("", "PersistentVolume", "disk")}, "disk"},
		"a PVC holds a deleted PV": {
			removals{hook("", "PersistentVolumeClaim", "data"), regular("", "PersistentVolume", "disk")}, "disk data",
		},
	} {
		var names []string
		for _, removal := range (Step{Kind: DeleteExcept, Event: "post-delete"}).Due(c.removals, hooks) {
			names = append(names, removal.Item.ID.Name)
		}
		if got := strings.Join(names, " "); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}

		if due := (Step{Kind: DeleteExcept}).Due(c.removals, hooks); len(due) != len(c.removals) {
			t.Errorf("%s: a step that no post-delete hooks follow deletes only %d objects", name, len(due))
		}
	}
}

func TestWhichObjectADeleteHookStandsFor(t *testing.T) {
	for name, c := range map[string]struct {
		event, manifest, id string
		want                bool
	}{
		"its manifest names the namespace":       {"post-delete", "Job.batch/shop/clean", "Job.batch/shop/clean", true},
		"its manifest omits the namespace":       {"post-delete", "Job.batch/clean", "Job.batch/shop/clean", true},
		"it names one for a cluster-scoped kind": {"post-delete", "Namespace/shop/jobs", "Namespace/jobs", true},
		"it names another namespace":             {"post-delete", "Job.batch/other/clean", "Job.batch/shop/clean", false},
		"it runs for another event":              {"pre-delete", "Job.batch/shop/clean", "Job.batch/shop/clean", false},
	} {
		hooks := []record.Hook{{Event: c.event, Object: testinput.Object(c.manifest).Object}}
		if got := isHookOf(hooks, "post-delete", testinput.ID(c.id)); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
