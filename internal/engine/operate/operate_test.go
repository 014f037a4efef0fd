package operate

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

var shop = component.Identity{Namespace: "a", Name: "shop"}

func recordOf(t *testing.T, keys ...string) *record.Record {
	t.Helper()
	rec := &record.Record{Namespace: "a", Name: "shop"}
	for _, key := range keys {
		id, err := object.ParseID(key)
		if err != nil {
			t.Fatal(err)
		}
		rec.Inventory = append(rec.Inventory, record.Item{Key: key, ID: id, Planned: "{}", Traits: record.Traits{OwnedByOthers: id.Name == "patched", Hook: id.Name == "hook"}})
	}
	return rec
}

func TestWorkloadsToRestart(t *testing.T) {
	rec := recordOf(t, "Deployment.apps/a/web", "StatefulSet.apps/a/db", "Job.batch/a/job", "Deployment.apps/a/patched", "Deployment.apps/a/hook")
	for patterns, want := range map[string]string{
		"":                     "web db",
		"StatefulSet.apps/*/*": "db",
		"*/*/web */*/job":      `No workload of component a/shop matches "*/*/job". It has these: Deployment.apps/a/web, StatefulSet.apps/a/db.`,
	} {
		items, err := selectWorkloads(shop, rec, strings.Fields(patterns))
		var got []string
		for _, item := range items {
			got = append(got, item.ID.Name)
		}
		if err != nil {
			got = append(got, err.Error())
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%q: got %q, want %q", patterns, got, want)
		}
	}
}

func TestObstaclesToARestart(t *testing.T) {
	type content = map[string]any
	for want, c := range map[string]struct {
		planned string
		spec    content
	}{
		"paused":            {"", content{"paused": true}},
		"OnDelete":          {"", content{"updateStrategy": content{"type": "OnDelete"}}},
		"its manifest sets": {`{"` + object.RestartedAtAnnotation + `":"then"}`, nil},
		"":                  {"{}", content{"paused": false}},
	} {
		got := whyNotRestartable(record.Item{Planned: c.planned}, &unstructured.Unstructured{Object: content{"spec": c.spec}})
		if !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestFindingASecret(t *testing.T) {
	rec := recordOf(t, "Secret/a/login", "Secret/a/tls", "Secret/b/tls", "ConfigMap/a/settings")
	for name, want := range map[string]string{
		"login":        "Secret/a/login",
		"Secret/b/tls": "Secret/b/tls",
		"tls":          "Set secret to one of these: Secret/a/tls, Secret/b/tls.",
		"settings":     `Component a/shop has no Secret "settings". It has these: Secret/a/login, Secret/a/tls, Secret/b/tls.`,
	} {
		item, err := findSecret(shop, rec, name)
		if err != nil && err.Error() != want || err == nil && item.Key != want {
			t.Errorf("%s: got %v, %v; want %s", name, item, err, want)
		}
	}
}
