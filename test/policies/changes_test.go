package policies_test

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const replacedWeb = "Downtime: the replacement can end all pods of Deployment.apps/NAMESPACE/web"

// attributesWith returns the JSON of a component with one object, and with further attributes that end with a comma.
func attributesWith(t *testing.T, attributes, id, object string) string {
	t.Helper()
	objects, err := json.Marshal(map[string]string{id: object})
	if err != nil {
		t.Fatal(err)
	}
	return fmt.Sprintf(`{%s "objects": %s}`, attributes, objects)
}

// denials returns what the policy, with its rules about downtime, denies in the change of one component.
func denials(t *testing.T, actions, before, after string) []string {
	t.Helper()
	folder := filepath.Join(examples, "policies")
	w := &workspace{T: t, data: []string{filepath.Join(folder, "policy"), filepath.Join(folder, "no-downtime.json")}}
	return w.verdictsOn(fmt.Sprintf(`{"format_version": "1.2", "planned_values": {}, "resource_changes": [{
		"address": "component.web", "type": "component", "mode": "managed",
		"change": {"actions": [%s], "before": %s, "after": %s}}]}`, actions, before, after), "deny")
}

func TestPoliciesJudgeOnlyWhatChanges(t *testing.T) {
	const (
		id        = "Deployment.apps/shop/web"
		unlimited = `{"name": "web", "image": "web:1"}`
		limited   = `{"name": "web", "image": "web:1", "resources": {"limits": {"memory": "1Gi"}}}`
	)
	web := func(replicas int, containers string) string {
		return attributesWith(t, "", id, fmt.Sprintf(`{"spec": {"replicas": %d, "template": {"spec": {"containers": [%s]}}}}`, replicas, containers))
	}
	for name, c := range map[string]struct{ actions, before, after, container string }{
		"the component does not change": {`"no-op"`, web(1, unlimited), web(1, unlimited), ""},
		"another object changes":        {`"update"`, web(1, unlimited), web(1, unlimited), ""},
		"the workload gets a replica":   {`"update"`, web(1, unlimited), web(2, unlimited), ""},
		"the limit is added":            {`"update"`, web(1, unlimited), web(1, limited), ""},
		"the component is new":          {`"create"`, "null", web(1, unlimited), "web"},
		"the workload is new":           {`"update"`, `{"objects": {}}`, web(1, unlimited), "web"},
		"the state has no objects":      {`"update"`, `{"objects": null}`, web(1, unlimited), "web"},
		"the limit is removed":          {`"update"`, web(1, limited), web(1, unlimited), "web"},
		"the image changes":             {`"update"`, web(1, unlimited), web(1, `{"name": "web", "image": "web:2"}`), "web"},
		"a sidecar is added":            {`"update"`, web(1, unlimited), web(1, unlimited+`, {"name": "proxy", "image": "proxy:1"}`), "proxy"},
	} {
		t.Run(name, func(t *testing.T) {
			var want []string
			if c.container != "" {
				want = []string{"component.web: " + id + ": container " + c.container + " has no limit for memory"}
			}
			if got := denials(t, c.actions, c.before, c.after); !slices.Equal(got, want) {
				t.Errorf("deny says %q, want %q", got, want)
			}
		})
	}
}

func TestPoliciesCountAReplacementAsDowntime(t *testing.T) {
	const (
		web     = "Deployment.apps/NAMESPACE/web"
		replace = `"delete", "create"`
		orphan  = `"delete_policy": "Orphan",`
	)
	annotated := func(policy string) string {
		return `{"metadata": {"annotations": {"terraform-provider-component/delete-policy": "` + policy + `"}}}`
	}
	for name, c := range map[string]struct {
		actions, attributes, id, object string
		isDenied                        bool
	}{
		"a Deployment":                       {replace, `"delete_policy": null, "stopped": null,`, web, "{}", true},
		"a StatefulSet":                      {replace, "", "StatefulSet.apps/NAMESPACE/web", "{}", true},
		"a DaemonSet":                        {replace, "", "DaemonSet.apps/NAMESPACE/web", "{}", true},
		"the successor is created first":     {`"create", "delete"`, "", web, "{}", true},
		"an annotation overrides the policy": {replace, orphan, web, annotated("delete"), true},
		"only an update keeps the workload":  {replace, "", web, annotated("orphan-on-apply"), true},
		"the policy was never applied":       {replace, orphan + `"reconcile_policy": "Once",`, web, "{}", true},
		"a component without workloads":      {replace, "", "ConfigMap/NAMESPACE/web", "{}", false},
		"a workload without replicas":        {replace, "", web, `{"spec": {"replicas": 0}}`, false},
		"a stopped component":                {replace, `"stopped": true,`, web, "{}", false},
		"the component orphans its objects":  {replace, orphan + `"reconcile_policy": null,`, web, "{}", false},
		"an annotation keeps the workload":   {replace, "", web, annotated("orphan"), false},
		"Helm's annotation keeps it":         {replace, "", web, `{"metadata": {"annotations": {"helm.sh/resource-policy": "keep"}}}`, false},
		"an update":                          {`"update"`, "", web, "{}", false},
		"a deletion":                         {`"delete"`, "", web, "{}", false},
	} {
		t.Run(name, func(t *testing.T) {
			var want []string
			if c.isDenied {
				want = []string{"component.web: " + strings.Replace(replacedWeb, web, c.id, 1)}
			}
			attributes := attributesWith(t, c.attributes, c.id, c.object)
			if got := denials(t, c.actions, attributes, attributes); !slices.Equal(got, want) {
				t.Errorf("deny says %q, want %q", got, want)
			}
		})
	}
}

// The policy denies -replace and a new name, and lets the steps of a rename without an outage pass.
func TestPoliciesOnARename(t *testing.T) {
	w, namespace := inCluster(t)
	w.data = append(w.data, filepath.Join(w.path, "no-downtime.json"))
	apply := []string{"apply", "-input=false", "-auto-approve"}
	w.terraform(apply...)
	w.expectVerdicts(namespace, []string{replacedWeb}, nil, "-replace=component.web")

	rename := edit{"main.tf", `name      = "web"`, `name      = "shop"`}
	w.replace(rename.file, rename.before, rename.after)
	w.expectVerdicts(namespace, []string{replacedWeb}, nil)

	w.replace(rename.file, rename.after, rename.before+"\n  delete_policy = \"Orphan\"")
	w.terraform(apply...)
	w.replace(rename.file, rename.before, rename.after)
	w.expectVerdicts(namespace, nil, nil)
}
