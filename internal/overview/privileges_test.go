package overview

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/diff"
)

func TestPrivilegesThatPodsGain(t *testing.T) {
	const (
		mask       = "'(sensitive, v1)'"
		privileged = "containers: [{name: a, securityContext: {privileged: true}}]"
		network    = "hostNetwork: true"
	)
	adding := func(list string) string {
		return "containers: [{name: a, securityContext: {capabilities: {add: " + list + "}}}]"
	}
	sensitive := diff.Privacy{Pointers: []string{"/spec/template/spec"}}
	for name, test := range map[string]struct {
		before, after string
		privacy       diff.Privacy
		want          string
	}{
		"all are new": {
			after: privileged + ", hostNetwork: true, hostPID: true, hostIPC: true",
			want:  "privileged, hostNetwork, hostPID, hostIPC",
		},
		"one is turned on":        {before: "hostNetwork: false", after: network, want: "hostNetwork"},
		"an init container":       {after: strings.Replace(privileged, "c", "initC", 1), want: "privileged"},
		"only the new one counts": {before: network, after: network + ", hostPID: true", want: "hostPID"},
		"capabilities are new": {
			before: adding("[NET_ADMIN]"),
			after:  adding("[CAP_SYS_ADMIN, NET_ADMIN, bpf]"),
			want:   "capability BPF, capability SYS_ADMIN",
		},
		"a capability is in the baseline": {after: adding("[NET_BIND_SERVICE]")},

		"they stay":              {before: privileged + ", " + network, after: privileged + ", hostname: a, " + network},
		"a container is renamed": {before: privileged, after: strings.Replace(privileged, "name: a", "name: b", 1)},
		"they are lost":          {before: privileged + ", " + network},
		"false is spelled out":   {after: "hostNetwork: false"},

		"a field is masked":          {after: "hostNetwork: " + mask},
		"a field was masked":         {before: "hostNetwork: " + mask, after: network},
		"a field was ignored":        {before: "hostNetwork: '(ignored once created)'", after: network},
		"the containers were masked": {before: "containers: " + mask, after: privileged},
		"a capability is masked":     {after: adding("[" + mask + "]")},
		"a capability was masked":    {before: adding("[" + mask + "]"), after: adding("[SYS_ADMIN]")},
		"the fields are sensitive":   {after: privileged + ", " + network, privacy: sensitive},
		"a capability is sensitive":  {after: adding("[SYS_ADMIN]"), privacy: sensitive},
		"no values are printed":      {after: privileged + ", " + network, privacy: diff.Privacy{NoValues: true}},
	} {
		t.Run(name, func(t *testing.T) {
			withPod := func(spec string) string { return "{spec: {template: {spec: {" + spec + "}}}}" }
			lines := Of(complete(t, update(web, withPod(test.before), withPod(test.after)), test.privacy), nil)

			got := ""
			if i := slices.IndexFunc(lines, func(line string) bool { return strings.HasPrefix(line, "Privileges") }); i >= 0 {
				got = strings.TrimPrefix(lines[i], "Privileges: Deployment web: ")
			}
			if got != test.want {
				t.Errorf("want %q, got:\n%s", test.want, strings.Join(lines, "\n"))
			}
		})
	}
}

func TestPrivilegesOfNewObjects(t *testing.T) {
	c := complete(t, Change{Before: texts{}, After: texts{
		"CronJob.batch/shop/scan":   "{spec: {jobTemplate: {spec: {template: {spec: {hostPID: true}}}}}}",
		"DaemonSet.apps/shop/agent": "{spec: {template: {spec: {hostNetwork: true}}}}",
		"Pod/shop/debug":            "{spec: {hostIPC: true}}",
	}}, diff.Privacy{})

	want := []string{Title, "Privileges:", "  CronJob scan: hostPID", "  DaemonSet agent: hostNetwork", "  Pod debug: hostIPC"}
	if diff := cmp.Diff(want, Of(c, nil)); diff != "" {
		t.Error(diff)
	}
	concerns := []Concern{{RiskRights, "new privileges: CronJob scan: hostPID and 2 more"}}
	if diff := cmp.Diff(concerns, c.Concerns()); diff != "" {
		t.Error(diff)
	}
}
