package overview

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/diff"
)

// installation returns a create with an object for each part of the overview.
func installation() Change {
	const pvc = "{resources: {requests: {storage: 8Gi}}, storageClassName: fast}"
	return Change{
		Counts: "8 to create, 1 to adopt", To: Version{"1.0", "7"}, CreatesNamespaces: true,
		After: texts{
			web:                               "{spec: {template: {spec: {containers: [{name: a, image: 'web:1'}], volumes: [{hostPath: {path: /run}}]}}}}",
			binding:                           "{roleRef: {kind: ClusterRole, name: cluster-admin}, subjects: [{kind: User, name: eve}]}",
			widgets:                           "{spec: {}}",
			"StatefulSet.apps/shop/db":        "{spec: {volumeClaimTemplates: [{spec: " + pvc + "}]}}",
			"PersistentVolumeClaim/typo/data": "{spec: " + pvc + "}",
			"Namespace/own":                   "{x: 1}", "Secret/own/a": "{x: 1}", "Secret/kube-system/a": "{x: 1}",
			"Service/shop/old": "{x: 1}", "ConfigMap/theirs/a": "{x: 1}",
		},
		Entries: EntriesSince(nil, texts{"Service/shop/old": "adopted (1)", "ConfigMap/theirs/a": "patched (1)"}),
		Hooks:   []Hook{{Event: "pre-install", Key: "Job.batch/shop/migrate"}},
	}
}

func TestACreate(t *testing.T) {
	const want = `Overview: 8 to create, 1 to adopt; version 1.0, app version 7
Adopted: Service old; only the plan's warnings show what the adoption overwrites
Namespace typo: created if missing
Images:
  Deployment web: web:1 (new)
Permissions:
  RoleBinding app: + ClusterRole cluster-admin for User eve
Volumes:
  Deployment web: host path /run
  PersistentVolumeClaim typo/data: 8Gi of class fast
  StatefulSet db: 8Gi of class fast for each pod
CRDs: 1 new in example.com
Other new objects: Namespace own, Secret kube-system/a, own/a
Other changes: ConfigMap theirs/a
Hooks:
  pre-install: Job migrate`
	if diff := cmp.Diff(want, strings.Join(Of(complete(t, installation(), diff.Privacy{}), nil), "\n")); diff != "" {
		t.Error(diff)
	}
}

func TestACreateHidesValues(t *testing.T) {
	for name, privacy := range map[string]diff.Privacy{
		"no values": {NoValues: true}, "sensitive fields": {Pointers: []string{"/spec", "/roleRef"}},
		"secrets": {IsSecret: func(string) bool { return true }},
	} {
		text := strings.Join(Of(complete(t, installation(), privacy), nil), "\n")
		for _, value := range []string{"web:1", "cluster-admin", "/run", "8Gi", "fast"} {
			if strings.Contains(text, value) {
				t.Errorf("%s: the overview has %q:\n%s", name, value, text)
			}
		}
	}
}

func TestSmallChanges(t *testing.T) {
	const settings = "ConfigMap/other/a"
	creating := func(c Change) Change {
		c.CreatesNamespaces = true
		return c
	}
	for name, test := range map[string]struct {
		change Change
		want   string
	}{
		"a field":                   {creating(update(settings, "{x: 1}", "{x: 2}")), "Changed: ConfigMap other/a: x 1 -> 2"},
		"an image":                  {update(web, workload("web:1"), workload("web:2")), "Images: Deployment web: web 1 -> 2"},
		"a deletion":                {update(web, "{}", ""), "Deleted: Deployment web"},
		"a further namespace":       {creating(update(settings, "", "{x: 1}")), "Namespace other: created if missing\nNew: ConfigMap other/a"},
		"no namespace is created":   {update(settings, "", "{x: 1}"), "New: ConfigMap other/a"},
		"except that of the record": {Change{After: texts{settings: "{x: 1}"}}, "Namespace shop: created if missing\nNew: ConfigMap other/a"},
	} {
		if got := strings.Join(Of(complete(t, test.change, diff.Privacy{}), nil), "\n"); got != "Overview:\n"+test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}

func TestWorkloadsWithOneImageShareAShortLine(t *testing.T) {
	c := Change{Before: texts{}, After: texts{}}
	for i := range 200 {
		c.After[fmt.Sprintf("%s%03d", web, i)] = workload("web:1")
	}
	if got := Of(complete(t, c, diff.Privacy{}), nil)[1]; len(got) > LineLimit || !strings.HasSuffix(got, " more: web:1 (new)") {
		t.Errorf("got %q", got)
	}
}

func TestALargeOverviewCountsWhatDoesNotFit(t *testing.T) {
	for _, n := range []int{5, 8, 9, 10, 200} {
		c := installation()
		for i := range n {
			c.After[fmt.Sprint(web, i)] = workload(fmt.Sprint("image:", i))
			c.After[fmt.Sprint(role, i)] = "{rules: [{apiGroups: [''], resources: [pods], verbs: [get]}]}"
		}
		lines := Of(complete(t, c, diff.Privacy{}), nil)
		title, items := "", map[string]int{}
		for _, line := range lines {
			if more := 0; !strings.HasPrefix(line, " ") {
				title = line
			} else if _, err := fmt.Sscanf(line, omittedLine, &more); err == nil {
				items[title] += more
			} else {
				items[title]++
			}
		}
		text := strings.Join(lines, "\n")
		if len(lines) != maxLines || items["Images:"] != n+1 || items["Permissions:"] != n+1 || !strings.Contains(text, "cluster-admin") {
			t.Errorf("%d further images and roles give %d lines:\n%s", n, len(lines), text)
		}
	}
}

func TestTheImageOfAnAdoptedObjectIsNotCalledNew(t *testing.T) {
	c := installation()
	c.Entries[web] = ParseEntry("adopted (1)")
	if got := strings.Join(Of(complete(t, c, diff.Privacy{}), nil), "\n"); !strings.Contains(got, "Deployment web: web:1\n") {
		t.Error(got)
	}
}

func TestAnInstallJobThatMayBeAdoptedSaysSo(t *testing.T) {
	c := installation()
	c.Hooks[0].UnlessRun = true
	if got := strings.Join(Of(complete(t, c, diff.Privacy{}), nil), "\n"); !strings.HasSuffix(got, "Job migrate, unless already run") {
		t.Error(got)
	}
}
