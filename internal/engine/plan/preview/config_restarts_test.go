package preview

import (
	"maps"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/display"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
	"github.com/kubewave/terraform-provider-component/internal/overview"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func wantOfParts(id string, parts ...string) *component.Want {
	return &component.Want{Key: id, ID: testinput.ID(id), Object: testinput.Object(id, parts...)}
}

// settingsUpdate is an update that changes the entry HOST of a ConfigMap, and leaves OTHER as it is.
type settingsUpdate struct {
	Preview
	config, web *component.Want
}

func podWith(fields string) string { return "spec: {template: {spec: {" + fields + "}}}" }

func readingKey(key string) string {
	return podWith("containers: [{name: c, env: [{name: X, valueFrom: {configMapKeyRef: {name: settings, key: " + key + "}}}]}]")
}

// newSettingsUpdate returns the update for workloads that are as the last apply has left them. The first one is web.
func newSettingsUpdate(t *testing.T, workloads ...*component.Want) *settingsUpdate {
	t.Helper()
	const key = "ConfigMap/shop/settings"
	former := &desired.Rendered{Wants: append([]*component.Want{wantOfParts(key, "data: {HOST: a, OTHER: a}")}, workloads...)}
	applied, err := ValuesOf(former, 1, nil, display.Masker{})
	if err != nil {
		t.Fatal(err)
	}

	rec := &record.Record{Key: []byte("key"), ManifestDigests: applied.ManifestDigests}
	for _, want := range former.Wants {
		rec.Inventory = append(rec.Inventory, record.Item{Key: want.Key, ID: want.ID, Phase: record.ItemReady, Planned: applied.Objects[want.Key]})
	}

	u := &settingsUpdate{config: wantOfParts(key, "data: {HOST: b, OTHER: a}"), web: workloads[0]}
	u.Preview = New(desired.Request{Baseline: record.NewBaseline(record.Found{Record: rec}, &record.Prior{State: applied.State})})
	u.Desired.Rendered = &desired.Rendered{Wants: append([]*component.Want{u.config}, workloads...)}
	u.Desired.UsesUnknown = map[string]bool{}
	return u
}

// reactions returns the decisions by the name of the workload. Those in restarted get new pods from their manifests.
func (u *settingsUpdate) reactions(t *testing.T, restarted ...string) map[string]overview.Reaction {
	t.Helper()
	var err error
	u.Planned, err = Of(u.Request(), u.Desired)
	if err != nil {
		t.Fatal(err)
	}
	u.Planned.Restarts = map[string]overview.Restart{}
	for _, key := range restarted {
		u.Planned.Restarts[key] = overview.RestartSure
	}

	byName := map[string]overview.Reaction{}
	for key, reaction := range u.reactionsOf(u.readers()) {
		byName[key[strings.LastIndex(key, "/")+1:]] = reaction
	}
	return byName
}

func TestWhatAChangedSettingDoesToItsReader(t *testing.T) {
	const web = "Deployment.apps/shop/web"
	folder := podWith("containers: [{name: c, volumeMounts: [{name: v}]}], volumes: [{name: v, configMap: {name: settings}}]")
	annotate := func(u *settingsUpdate) { u.web.Object = object.WithPodAnnotation(u.web.Object, "checksum", "new") }
	hashes := func(u *settingsUpdate) { u.Component.PostBuild = &component.PostBuild{ConfigHash: true} }
	unknown := func(u *settingsUpdate) {
		u.Component.Unresolved = []string{"LATER"}
		u.Desired.UsesUnknown[u.config.Key] = true
	}

	for name, test := range map[string]struct {
		id, part string
		change   func(*settingsUpdate)
		newPods  bool
		want     overview.Reaction
	}{
		"a rolling Deployment":    {want: overview.RestartsForSettings},
		"another key":             {part: readingKey("OTHER")},
		"a mounted folder":        {part: folder},
		"no replicas":             {part: "spec: {replicas: 0}"},
		"a stop":                  {change: func(u *settingsUpdate) { u.web.Stopped = true }},
		"a hook":                  {change: func(u *settingsUpdate) { u.web.Hook = &object.Hook{} }},
		"an ignored key":          {change: func(u *settingsUpdate) { u.config.Ignored = []string{"/data/HOST"} }},
		"a removed key":           {change: func(u *settingsUpdate) { u.config.Object.Object["data"] = nil }, want: overview.RestartsForSettings},
		"data masked as a whole":  {change: func(u *settingsUpdate) { u.config.Secrets.Add("/data") }, want: overview.RestartsForSettings},
		"a StatefulSet":           {id: "StatefulSet.apps/shop/web", want: overview.KeepsForKind},
		"a DaemonSet":             {id: "DaemonSet.apps/shop/web", want: overview.KeepsForKind},
		"a StatefulSet's upgrade": {id: "StatefulSet.apps/shop/web", newPods: true, want: overview.RestartsAnyway},
		"the strategy Recreate":   {part: "spec: {strategy: {type: Recreate}}", want: overview.KeepsForDowntime},
		"one pod, and no surge":   {part: "spec: {strategy: {rollingUpdate: {maxSurge: 0}}}", want: overview.KeepsForDowntime},
		"two pods, and no surge":  {part: "spec: {replicas: 2, strategy: {rollingUpdate: {maxSurge: 0}}}", want: overview.RestartsForSettings},
		"a PVC":                   {part: podWith("volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]"), want: overview.KeepsForVolume},
		"a paused Deployment":     {part: "spec: {paused: true}", want: overview.KeepsWithoutRollout},
		"Reloader":                {part: testinput.Annotation("reloader.stakater.com/auto", "true"), want: overview.KeepsForReloader},
		"Reloader is turned off":  {part: testinput.Annotation("reloader.stakater.com/auto", "false"), want: overview.RestartsForSettings},
		"a checksum":              {change: annotate, newPods: true, want: overview.RestartsAnyway},
		"a new image":             {newPods: true, want: overview.RestartsForSettings},
		"config_hash":             {change: hashes, newPods: true, want: overview.RestartsAnyway},
		"an unchanged hash":       {change: hashes},
		"an unknown variable":     {change: unknown, want: overview.MayRestartForSettings},

		"an unknown variable of a StatefulSet": {id: "StatefulSet.apps/shop/web", change: unknown, want: overview.KeepsForKind},
		"an unknown variable elsewhere": {
			change: func(u *settingsUpdate) { u.Component.Unresolved = []string{"LATER"} }, want: overview.RestartsForSettings,
		},
		"the update policy Recreate": {
			change: func(u *settingsUpdate) { u.web.Policies.Update = component.UpdateRecreate }, want: overview.KeepsForDowntime,
		},
		"a workload that is written once": {
			change: func(u *settingsUpdate) { u.web.Policies.Reconcile = component.ReconcileOnce }, want: overview.KeepsTemplate,
		},
		"ignored annotations": {
			change: func(u *settingsUpdate) { u.web.Ignored = []string{"/spec/template/metadata/annotations"} }, want: overview.KeepsTemplate,
		},
		"config_hash is false": {
			change: func(u *settingsUpdate) { u.Component.PostBuild = &component.PostBuild{KeepsPods: true} }, want: overview.KeepsOnRequest,
		},
		"the setting is in an earlier wave": {
			change: func(u *settingsUpdate) { u.config.Policies.ApplyOrder = -1 }, want: overview.RestartsForSettings,
		},
		"the setting comes after a new image": {
			change: func(u *settingsUpdate) { u.config.Policies.ApplyOrder = 1 }, newPods: true, want: overview.KeepsForOrder,
		},
		"the setting waits for another object": {
			change: func(u *settingsUpdate) { u.config.Policies.DependsOn = []object.ID{testinput.ID("Job.batch/shop/a")} },
			want:   overview.KeepsForOrder,
		},
		"a repair of drift": {change: func(u *settingsUpdate) {
			u.config.Object = testinput.Object(u.config.Key, "data: {HOST: a, OTHER: a}")
			u.Baseline.Prior.Objects = maps.Clone(u.Baseline.Prior.Objects)
			u.Baseline.Prior.Objects[u.config.Key] = `{"data":{"HOST":"edited","OTHER":"a"}}`
		}},
		"a deleted ConfigMap that also changes": {
			change: func(u *settingsUpdate) { delete(u.Baseline.Prior.Objects, u.config.Key) }, want: overview.RestartsForSettings,
		},
		"an adopted ConfigMap": {change: func(u *settingsUpdate) {
			delete(u.Baseline.Prior.Objects, u.config.Key)
			u.Baseline.Record.Inventory = u.Baseline.Record.Inventory[1:]
		}},
	} {
		t.Run(name, func(t *testing.T) {
			if test.id == "" {
				test.id = web
			}
			u := newSettingsUpdate(t, wantOfParts(test.id, readingKey("HOST"), test.part))
			if test.change != nil {
				test.change(u)
			}
			var restarted []string
			if test.newPods {
				restarted = []string{test.id}
			}
			if got := u.reactions(t, restarted...)["web"]; got != test.want {
				t.Errorf("got %q, want %q", got, test.want)
			}
		})
	}
}

func TestAClientKeepsASettingThatItsDatabaseKeeps(t *testing.T) {
	const db = "StatefulSet.apps/shop/db"
	folder := podWith("volumes: [{name: v, configMap: {name: settings}}]")
	for name, test := range map[string]struct {
		parts, restarted []string
		want             map[string]overview.Reaction
	}{
		"the same entry": {
			parts: []string{readingKey("HOST")},
			want:  map[string]overview.Reaction{"web": overview.KeepsForOtherReader, "db": overview.KeepsForKind},
		},
		"a file that the database may read once": {
			parts: []string{folder},
			want:  map[string]overview.Reaction{"web": overview.KeepsForOtherReader},
		},
		"another entry": {
			parts: []string{readingKey("OTHER")},
			want:  map[string]overview.Reaction{"web": overview.RestartsForSettings},
		},
		"the database restarts anyway": {
			parts: []string{readingKey("HOST")}, restarted: []string{db},
			want: map[string]overview.Reaction{"web": overview.RestartsForSettings, "db": overview.RestartsAnyway},
		},
		"Reloader restarts the database": {
			parts: []string{readingKey("HOST"), testinput.Annotation("configmap.reloader.stakater.com/reload", "settings")},
			want:  map[string]overview.Reaction{"web": overview.RestartsForSettings, "db": overview.KeepsForReloader},
		},
	} {
		u := newSettingsUpdate(t, wantOfParts("Deployment.apps/shop/web", readingKey("HOST")), wantOfParts(db, test.parts...))
		if diff := cmp.Diff(test.want, u.reactions(t, test.restarted...), cmpopts.EquateEmpty()); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
