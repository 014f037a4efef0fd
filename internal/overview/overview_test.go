package overview

import (
	"fmt"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/diff"
)

type texts = map[string]string

const (
	web     = "Deployment.apps/shop/web"
	role    = "Role.rbac.authorization.k8s.io/shop/app"
	binding = "RoleBinding.rbac.authorization.k8s.io/shop/app"
	widgets = "CustomResourceDefinition.apiextensions.k8s.io/widgets.example.com"
)

// complete converts the objects of a change from YAML to JSON, and gives all of them the same privacy.
func complete(t *testing.T, c Change, privacy diff.Privacy) Change {
	t.Helper()
	c.Namespace, c.Privacy = "shop", func(string) diff.Privacy { return privacy }
	for _, objects := range []texts{c.Before, c.After} {
		for key, manifest := range objects {
			text, err := yaml.YAMLToJSON([]byte(manifest))
			if err != nil {
				t.Fatal(err)
			}
			objects[key] = string(text)
		}
	}
	return c
}

// unfolded joins the lines of an overview, with the only item of a small one below its title.
func unfolded(lines []string) string {
	return strings.NewReplacer("\nImages: ", "\nImages:\n  ", "\nPermissions: ", "\nPermissions:\n  ").Replace(strings.Join(lines, "\n"))
}

func workload(image string, spec ...string) string {
	return fmt.Sprintf("{spec: {template: {spec: {containers: [{name: main, image: %q}]}}, %s}}", image, strings.Join(spec, ", "))
}

func update(key, before, after string) Change {
	c := Change{Before: texts{key: before}, After: texts{key: after}}
	if before == "" {
		delete(c.Before, key)
	}
	if after == "" {
		c.After, c.Deleted = nil, []string{key}
	}
	return c
}

func TestImages(t *testing.T) {
	digest := func(digit string) string { return "@sha256:" + strings.Repeat(digit, 64) }
	const pod = "{spec: {containers: [%s]}}"
	for name, test := range map[string]struct {
		before, after string
		privacy       diff.Privacy
		want          string
	}{
		"a tag": {before: workload("r:5000/web:1" + digest("1")), after: workload("r:5000/web:2" + digest("2")),
			want: "r:5000/web 1 -> 2; restarts 2 pods"},
		"only a digest": {before: workload("web:1" + digest("1")), after: workload("web:1" + digest("2")),
			want: "web 1@sha256:111111111111 -> 1@sha256:222222222222; restarts 2 pods"},
		"the registry":   {before: workload("a/web:1"), after: workload("b/web:1"), want: "a/web:1 -> b/web:1; restarts 2 pods"},
		"a first tag":    {before: workload("r:5000/web"), after: workload("r:5000/web:1"), want: "r:5000/web (no tag) -> 1; restarts 2 pods"},
		"a new object":   {after: workload("web:1"), want: "web:1 (new)"},
		"a custom field": {before: "{spec: {image: 'web:1'}}", after: "{spec: {image: 'web:2'}}", want: "web 1 -> 2; restarts 2 pods"},
		"an argument": {
			before: fmt.Sprintf(pod, "{name: a, args: ['--solver-image=s:1']}"), after: fmt.Sprintf(pod, "{name: a, args: [-v, '--solver-image=s:2']}"),
			want: "s 1 -> 2; restarts 2 pods",
		},
		"one container is renamed, and one is added": {
			before: fmt.Sprintf(pod, "{name: a, image: web}"), after: fmt.Sprintf(pod, "{name: log, image: log}, {name: b, image: web}"),
			want: "log (new); restarts 2 pods",
		},
		"OnDelete": {
			before: workload("web:1"), after: workload("web:2", "updateStrategy: {type: OnDelete}"),
			want: "web 1 -> 2; pods keep the old image until you delete them (OnDelete)",
		},
		"a partition": {
			before: workload("web:1"), after: workload("web:2", "updateStrategy: {rollingUpdate: {partition: 2}}"),
			want: "web 1 -> 2; pods below partition 2 keep the old image",
		},
		"a pause": {
			before: workload("web:1"), after: workload("web:2", "paused: true"),
			want: "web 1 -> 2; pods keep the old image while the rollout is paused",
		},
		"an image gets a mask": {before: workload("web:1"), after: workload("(sensitive, v1)"),
			want: "(sensitive) -> (sensitive, v1); restarts 2 pods"},
		"an argument gets a mask": {
			before: fmt.Sprintf(pod, "{name: a, args: ['--solver-image=s:1']}"), after: fmt.Sprintf(pod, "{name: a, args: ['(sensitive, v1)']}"),
			want: "image removed; restarts 2 pods",
		},
		"an argument loses its mask": {
			before: fmt.Sprintf(pod, "{name: a, args: ['(sensitive, v1)']}"), after: fmt.Sprintf(pod, "{name: a, args: ['--solver-image=s:1']}"),
			want: "image added; restarts 2 pods",
		},
		"all containers get a mask": {
			before: workload("web:1"), after: "{spec: {template: {spec: {containers: '(sensitive, v1)'}}}}", want: "image removed; restarts 2 pods",
		},
		"an argument takes the place of a mask": {
			before: fmt.Sprintf(pod, "{name: a, args: ['(sensitive, v1)']}"),
			after:  fmt.Sprintf(pod, "{name: a, args: ['--solver-image=s:1', '(sensitive, v1)']}"), want: "image added; restarts 2 pods",
		},
		"the new tag is a secret": {
			before: workload("web:1"), after: workload("web:hunter2"), want: "(sensitive) -> (sensitive); restarts 2 pods",
			privacy: diff.Privacy{IsSecret: func(text string) bool { return strings.Contains(text, "hunter2") }},
		},
		"without values": {before: workload("web:1"), after: workload("web:2"), privacy: diff.Privacy{NoValues: true},
			want: "image changed; restarts 2 pods"},
	} {
		t.Run(name, func(t *testing.T) {
			c := complete(t, update(web, test.before, test.after), test.privacy)
			c.Entries = EntriesSince(nil, texts{web: "updated (2): .x; restarts 2 pods"})
			if got, want := unfolded(Of(c, nil)), "Images:\n  Deployment web: "+test.want+"\n"; !strings.Contains(got+"\n", want) {
				t.Errorf("got %q, want %q", got, want)
			}
		})
	}
}

func TestPermissions(t *testing.T) {
	rules := func(all ...string) string { return "{rules: [" + strings.Join(all, ", ") + "]}" }
	core := func(resources, verbs string) string {
		return "{apiGroups: [''], resources: [" + resources + "], verbs: [" + verbs + "]}"
	}
	binds := func(role, subjects string) string {
		return "{roleRef: {kind: ClusterRole, name: " + role + "}, subjects: [" + subjects + "]}"
	}
	const account, group = "{kind: ServiceAccount, name: web}", "{kind: Group, name: dev}"
	for name, test := range map[string]struct {
		change  Change
		privacy diff.Privacy
		want    string
	}{
		"rules are reordered and split": {change: update(role, rules(core("pods, secrets", "get, list")),
			rules(core("secrets", "list, get"), core("pods", "get, list")))},
		"one verb among reordered rules": {
			change: update(role, rules(core("services", "delete"), core("secrets", "get")),
				rules(core("secrets", "get, list"), core("services", "delete"))),
			want: "+ secrets: list",
		},
		"powerful permissions come first": {
			change: update(role, rules(core("nodes", "get")),
				rules(core("events, pods", "get"), core("secrets", "get, list"), core("services", "delete"))),
			want: "+ secrets: get, list; + services: delete; + events, pods: get; - nodes: get",
		},
		"a wildcard loses nothing": {change: update(role, rules(core("pods", "get")), rules(core("pods", "'*'"))), want: "+ pods: *"},
		"a wildcard is narrowed": {change: update(role, rules(core("pods", "'*'")), rules(core("pods", "get"))),
			want: "- pods: *; keeps pods: get"},
		"a redundant rule adds nothing": {change: update(role, rules(core("'*'", "get")), rules(core("'*'", "get"), core("pods", "get")))},
		"a limit to names is lifted": {
			change: update(role, rules("{apiGroups: [apps], resources: [deployments], resourceNames: [a], verbs: [get]}"),
				rules("{apiGroups: [apps], resources: [deployments], verbs: [get]}")),
			want: "+ deployments in apps: get",
		},
		"URLs are no resources": {
			change: update(role, rules("{apiGroups: ['*'], resources: ['*'], verbs: [get]}"),
				rules("{apiGroups: ['*'], resources: ['*'], verbs: [get]}", "{nonResourceURLs: ['/logs/*', /logs/a], verbs: [get]}")),
			want: "+ /logs/*: get",
		},
		"a role is deleted":   {change: update(role, rules(core("pods", "get")), ""), want: "- pods: get"},
		"a role stays behind": {change: Change{Before: texts{role: rules(core("pods", "get"))}, Staying: []string{role}}},
		"a binding is new": {change: update(binding, "", binds("cluster-admin", account)),
			want: "+ ClusterRole cluster-admin for ServiceAccount shop/web"},
		"subjects are reordered": {change: update(binding, binds("view", account+", "+group), binds("view", group+", "+account))},
		"a binding gets another role": {
			change: update(binding, binds("view", group), binds("edit", group)),
			want:   "+ ClusterRole edit for Group dev; - ClusterRole view for Group dev",
		},
		"a subject gets a mask": {change: update(binding, binds("view", group), binds("view", "{kind: Group, name: '(sensitive, v1)'}")),
			want: "changed"},
		"a new binding has a mask": {
			change: update(binding, "", binds("edit", "{kind: Group, name: '(sensitive, v1)'}")), want: "+ ClusterRole edit for Group (sensitive, v1)",
		},
		"the rules are ignored": {change: update(role, rules(core("pods", "get")), "{rules: (ignored once created)}"), want: "changed"},
		"without values":        {change: update(binding, "", binds("edit", group)), privacy: diff.Privacy{NoValues: true}, want: "added"},
	} {
		t.Run(name, func(t *testing.T) {
			_, got, _ := strings.Cut(unfolded(Of(complete(t, test.change, test.privacy), nil)), "Permissions:\n")
			got, _, _ = strings.Cut(got, "\n")
			_, got, _ = strings.Cut(got, " app: ")
			if got != test.want {
				t.Errorf("got %q, want %q", got, test.want)
			}
		})
	}
}

func TestABindingListsWhatItsRoleAllows(t *testing.T) {
	const rules = "{rules: [{apiGroups: [''], resources: [secrets], verbs: [get]}]}"
	c := complete(t, Change{
		Before: texts{role: rules}, After: texts{role: rules, binding: "{roleRef: {kind: Role, name: app}, subjects: [{kind: User, name: eve}]}"},
	}, diff.Privacy{})
	want := []diff.Line{{Sign: "+", Text: "Role app for User eve"}, {Sign: "+", Text: "  secrets: get"}}
	if diff := cmp.Diff(want, c.Permissions(binding).Lines()); diff != "" {
		t.Error(diff)
	}
}

func TestManyPermissionsAreCounted(t *testing.T) {
	c := Change{Before: texts{}, After: texts{binding: "{roleRef: {kind: ClusterRole, name: admin}, subjects: [{kind: User, name: eve}]}"}}
	for i := range 20 {
		c.After[fmt.Sprintf("%s%02d", role, i)] = "{rules: [{apiGroups: [a, b, c, d, e, f, g, h], resources: [widgets], verbs: [get, list]}]}"
	}
	got := Of(complete(t, c, diff.Privacy{}), nil)
	if len(got) != 3+permissionsShown || !strings.Contains(got[2], "ClusterRole admin") || !strings.HasSuffix(got[3], "; + 8 more") ||
		got[len(got)-1] != "  and 13 more roles and bindings" {
		t.Errorf("got:\n%s", strings.Join(got, "\n"))
	}
}

func TestAllParts(t *testing.T) {
	const gadgets, gizmos = "CustomResourceDefinition.apiextensions.k8s.io/gadgets.a.io",
		"CustomResourceDefinition.apiextensions.k8s.io/gizmos.a.io"
	labelled := func(version string) string { return "{metadata: {labels: {helm.sh/chart: " + version + "}}}" }
	c := complete(t, Change{
		From: Version{"1.0", "7"}, To: Version{"2.0", "7"},
		Before: texts{
			web: workload("web:1"), web + "2": workload("web:1"), "StatefulSet.apps/shop/db": "{spec: {template: " + labelled("a") + "}}",
			"Service/shop/web": labelled("a"), "ConfigMap/other/a": "{x: 1}", "Secret/shop/a": "{x: 1}", "Secret/shop/old": "{}",
			widgets: "{spec: {versions: [{name: v1, served: true}, {name: v2, served: true}]}}",
		},
		After: texts{
			web: workload("web:2"), web + "2": workload("web:2"), "StatefulSet.apps/shop/db": "{spec: {template: " + labelled("b") + "}}",
			"Service/shop/web": labelled("b"), "ConfigMap/other/a": "{x: 2}", "Secret/shop/a": workload("random"), "Service/shop/new": "{}",
			widgets: "{spec: {versions: [{name: v1, served: false}, {name: v2, served: true}]}}",
		},
		Unknown: map[string]bool{"Secret/shop/a": true},
		Entries: EntriesSince(nil, texts{
			web: "updated (2); restarts 1 pod", web + "2": "updated (2); restarts 1 pod", "StatefulSet.apps/shop/db": "updated (2); restarts its pods",
		}),
		Deleted: []string{"Secret/shop/old"}, Staying: []string{gadgets, gizmos, "Namespace/shop"},
		Hooks: []Hook{{Event: "pre-upgrade", Key: "ServiceAccount/shop/migrate"}, {Event: "pre-upgrade", Key: "Job.batch/shop/migrate"}, {Event: "post-upgrade", Key: "Secret/shop/b"}},
		Schemas: map[string]map[string]Schema{widgets: {
			"v1": {Added: 1, Removed: []string{".r"}},
			"v2": {Added: 2, Stricter: []string{".s"}, Defaults: []string{".b"}},
		}},
	}, diff.Privacy{})
	const want = `Overview: version 1.0 -> 2.0, app version 7
Deleted: Secret old
Left in the cluster: 2 CRDs of a.io, Namespace shop
Images:
  Deployment web, web2: web 1 -> 2; each restarts 1 pod
Restarts: StatefulSet db, its pods: version labels
CRDs: 1 changed
  example.com/v1 is no longer served: widgets
  schemas lose fields: widgets (1)
  schemas get stricter: widgets (1)
  schemas get new defaults: widgets .b
  schemas get 2 new fields
Known after apply: Secret a
Other new objects: Service new
Other changes: ConfigMap other/a: x 1 -> 2
Only new version labels: 1 object
Hooks:
  pre-upgrade: Job migrate, with 1 other object
  post-upgrade: Secret b`
	if diff := cmp.Diff(want, strings.Join(Of(c, nil), "\n")); diff != "" {
		t.Error(diff)
	}
}

func TestANewWebhookIsNamedFirst(t *testing.T) {
	const webhook = "ValidatingWebhookConfiguration.admissionregistration.k8s.io/routes"
	c := Change{Before: texts{}, After: texts{webhook: "{x: 1}", "ConfigMap/shop/a": "{x: 1}"}}
	for i := range 50 {
		c.After[fmt.Sprint("Secret/shop/s", i)] = "{x: 1}"
	}

	got := Of(complete(t, c, diff.Privacy{}), nil)
	const want = "New: ValidatingWebhookConfiguration routes, ConfigMap a, Secret s0, s1, s10, "
	if len(got) != 2 || !strings.HasPrefix(got[1], want) {
		t.Errorf("got:\n%s", strings.Join(got, "\n"))
	}
}

func TestTheHeadingShortensOnlyTheVersionsOfBlueprints(t *testing.T) {
	hash := strings.Repeat("0123abcd", 4)
	c := Change{From: Version{Source: "main@sha1:" + hash}, To: Version{Source: "web--" + hash}}
	if diff := cmp.Diff("Overview: version main@sha1:"+hash+" -> web--0123abcd", c.heading()); diff != "" {
		t.Error(diff)
	}
}

func TestWrapLosesNothing(t *testing.T) {
	for _, line := range []string{"short", "  " + strings.Repeat("word ", 300) + "end", "x" + strings.Repeat("ä", 999),
		strings.Repeat(" ", 999) + "x"} {
		lines := Wrap(line)
		for _, part := range lines {
			if len(part) > LineLimit || !utf8.ValidString(part) {
				t.Errorf("a line is too long or ends inside a character: %q", part)
			}
		}
		if got := wrappedLine.ReplaceAllString(strings.Join(lines, "\n"), ""); got != line {
			t.Errorf("got %q, want %q", got, line)
		}
	}
}
