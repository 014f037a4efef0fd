package decide

import (
	"cmp"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhatAHookIsMeantToDelete(t *testing.T) {
	const (
		rbac       = ".rbac.authorization.k8s.io/"
		deleteJobs = "{apiGroups: [batch], resources: [jobs], verbs: [get, delete]}"
		toRole     = "roleRef: {kind: Role, name: tidy}"
		toCluster  = "roleRef: {kind: ClusterRole, name: tidy}"
	)
	wantOf := func(id string, parts ...string) *component.Want {
		return &component.Want{ID: testinput.ID(id), Object: testinput.Object(id, parts...)}
	}

	for name, c := range map[string]struct {
		hook, pod, role, rules, binding, roleRef, subject, target string
		isInactive, want                                          bool
	}{
		"a Job of its Role":              {want: true},
		"by wildcards":                   {rules: "{apiGroups: ['*'], resources: ['*'], verbs: [delete]}", want: true},
		"by name":                        {rules: "{apiGroups: [batch], resources: [jobs], resourceNames: [setup], verbs: [delete]}", want: true},
		"none with another name":         {rules: "{apiGroups: [batch], resources: [jobs], resourceNames: [other], verbs: [delete]}"},
		"none that it may only read":     {rules: "{apiGroups: [batch], resources: [jobs], verbs: [get]}"},
		"none of another resource":       {rules: "{apiGroups: [batch], resources: [cronjobs, jobs/status], verbs: [delete]}"},
		"none of another group":          {rules: "{apiGroups: [volcano.sh], resources: [jobs], verbs: [delete]}"},
		"none with an operator's verbs":  {rules: "{apiGroups: [batch], resources: [jobs], verbs: ['*']}"},
		"none that another rule creates": {rules: deleteJobs + ", {apiGroups: [batch], resources: [jobs], verbs: [create]}"},
		"none with malformed rules":      {rules: "delete"},

		"by a ClusterRole in its namespace": {role: "ClusterRole" + rbac + "tidy", roleRef: toCluster, want: true},
		"none in another namespace":         {role: "ClusterRole" + rbac + "tidy", roleRef: toCluster, target: "Job.batch/other/setup"},
		"anywhere by a ClusterRoleBinding": {
			role:    "ClusterRole" + rbac + "tidy",
			binding: "ClusterRoleBinding" + rbac + "tidy",
			roleRef: toCluster,
			target:  "Job.batch/other/setup",
			want:    true,
		},
		"none by a role that the chart lacks":  {roleRef: toCluster},
		"none by a Role of another namespace":  {role: "Role" + rbac + "other/tidy"},
		"none by a custom kind with that name": {binding: "RoleBinding.example.com/shop/tidy"},
		"none by a role of another revision":   {isInactive: true},

		"as a subject without a namespace": {subject: "kind: ServiceAccount, name: tidy", want: true},
		"as the default account":           {pod: "hostname: h", subject: "kind: ServiceAccount, name: default", want: true},
		"by the deprecated field":          {pod: "serviceAccount: tidy", want: true},
		"none as another account":          {pod: "serviceAccountName: other"},
		"none as a namesake elsewhere":     {subject: "kind: ServiceAccount, name: tidy, namespace: other"},
		"none as a user's namesake":        {subject: "kind: User, name: tidy"},
		"none if the hook is not awaited":  {hook: "Deployment.apps/shop/tidy"},
	} {
		hook := wantOf(cmp.Or(c.hook, "Job.batch/shop/tidy"), "spec: {template: {spec: {"+cmp.Or(c.pod, "serviceAccountName: tidy")+"}}}")
		role := wantOf(cmp.Or(c.role, "Role"+rbac+"shop/tidy"), "rules: ["+cmp.Or(c.rules, deleteJobs)+"]")
		role.Hook = &object.Hook{Inactive: c.isInactive}
		binding := wantOf(cmp.Or(c.binding, "RoleBinding"+rbac+"shop/tidy"), cmp.Or(c.roleRef, toRole),
			"subjects: [{"+cmp.Or(c.subject, "kind: ServiceAccount, name: tidy, namespace: shop")+"}]")
		target := wantOf(cmp.Or(c.target, "Job.batch/shop/setup"))

		rights := RightsOf(hook, []*component.Want{hook, role, binding, target})
		if got := rights.AreMeantTo("delete", target); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
