package overview

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/diff"
)

func TestConcerns(t *testing.T) {
	const service, account = "Service/shop/web", "ServiceAccount/shop/migrate"
	rules := func(verbs string) string {
		return "{rules: [{apiGroups: [''], resources: [namespaces], verbs: [" + verbs + "]}]}"
	}
	recreated := func(hooks ...Hook) Change {
		return Change{Before: texts{account: "{}"}, After: texts{account: "{}"}, Entries: EntriesSince(nil, texts{account: "recreated (2)"}), Hooks: hooks}
	}
	mayRecreate := func(c Change, keys ...string) Change {
		c.Entries = map[string]Entry{}
		for _, key := range keys {
			c.Entries[key] = Entry{Verb: UpdatedOrRecreated, Apply: 2}
		}
		return c
	}
	for name, test := range map[string]struct {
		change  Change
		privacy diff.Privacy
		want    string
	}{
		"a deleted claim is lost data": {
			change: update("PersistentVolumeClaim/shop/db", "{}", ""), want: "deletes the data of PersistentVolumeClaim db",
		},
		"a claim that stays is no concern": {
			change: Change{Before: texts{"PersistentVolumeClaim/shop/db": "{}"}, Staying: []string{"PersistentVolumeClaim/shop/db"}},
		},
		"a recreated object is one":    {change: recreated(), want: "recreates ServiceAccount migrate"},
		"a hook that runs again isn't": {change: recreated(Hook{Event: "pre-upgrade", Key: account})},
		"new rights":                   {change: update(role, rules("get"), rules("get, update")), want: "new rights: namespaces: update"},
		"lost rights are no concern":   {change: update(role, rules("get, update"), rules("get"))},
		"hidden rights may be new": {
			change: update(role, rules("get"), rules("update")), privacy: diff.Privacy{NoValues: true}, want: "new rights: possibly in Role app",
		},
		"a Service is opened": {
			change: update(service, "{spec: {}}", "{spec: {type: NodePort}}"), want: "exposes Service web: type ClusterIP -> NodePort",
		},
		"one that is closed is no concern": {change: update(service, "{spec: {type: NodePort}}", "{spec: {}}")},
		"pods keep their image": {
			change: update(web, workload("web:1", "paused: true"), workload("web:2", "paused: true")), want: "pods keep the old image: Deployment web",
		},
		"a harmless change is described": {
			change: update(web, "{spec: {replicas: 1}}", "{spec: {replicas: 2}}"), want: "Deployment web: replicas 1 -> 2",
		},
		"a new major version comes first": {
			change: update(web, "{spec: {containers: [{name: a, image: 'exporter:v1.6'}, {name: b, image: 'redis:7.4-alpine'}]}}",
				"{spec: {containers: [{name: a, image: 'exporter:v1.7'}, {name: b, image: 'redis:8'}]}}"),
			want: "redis 7.4-alpine -> 8 and 1 more",
		},
		"a workload is recreated although it is a hook": {
			change: Change{Before: texts{web: "{}"}, After: texts{web: "{}"}, Entries: EntriesSince(nil, texts{web: "recreated (2)"}), Hooks: []Hook{{Event: "pre-upgrade", Key: web}}},
			want:   "recreates Deployment web; downtime: Deployment web",
		},
		"a policy to recreate does not replace the image": {
			change: mayRecreate(update(web, workload("web:1", ""), workload("web:2", "")), web, "ConfigMap/shop/web"), want: "web 1 -> 2",
		},
		"it counts for Jobs and Services, below downtime": {
			change: mayRecreate(update(web, "{spec: {selector: {a: b}}}", "{spec: {selector: {a: c}}}"), web, service, "Job.batch/shop/seed"),
			want:   "downtime: Deployment web; may recreate Job seed and 1 more; Deployment web: selector",
		},
		"the riskiest comes first": {
			change: Change{
				Before:  texts{role: rules("get"), "Secret/shop/a": "{}", "Secret/shop/b": "{}", widgets: "{spec: {versions: [{name: v1, served: true}]}}"},
				After:   texts{role: rules("get, update"), widgets: "{spec: {versions: [{name: v2, served: true}]}}"},
				Deleted: []string{"Secret/shop/a", "Secret/shop/b"},
			},
			want: "deletes Secret a and 1 more; example.com/v1 is no longer served; new rights: namespaces: update",
		},
	} {
		t.Run(name, func(t *testing.T) {
			var got []string
			for _, concern := range complete(t, test.change, test.privacy).Concerns() {
				got = append(got, concern.Text)
			}
			if diff := cmp.Diff(test.want, strings.Join(got, "; ")); diff != "" {
				t.Error(diff)
			}
		})
	}
}
