package overview

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/diff"
)

func TestImagesInTexts(t *testing.T) {
	for text, want := range map[string]string{
		"quay.io/a/agent:1.4":                         "quay.io/a/agent:1.4",
		"run --agent=localhost:5000/agent:7 -v":       "localhost:5000/agent:7",
		"3.8=a.io/kafka:1-3.8\n3.9=a.io/kafka:1-3.9":  "a.io/kafka:1-3.8 a.io/kafka:1-3.9",
		"rancher/pause:3.6, a.io/b@sha256:0f":         "rancher/pause:3.6 a.io/b@sha256:0f",
		"helper:\n  image: busybox:stable\n":          "busybox:stable",
		`{"initImage": "busybox:1", "db": "pg:5432"}`: "busybox:1",
		"--image-proxy=proxy:8080":                    "",
		"kube-system/dns:53 10.0.0.0/8:80":            "",
		"example.com/gpu:NoSchedule":                  "",
		"https://a.io/b:1.2 user:secret@a.io/db:1":    "",
		"app.kubernetes.io/version: 1.2":              "",
	} {
		if got := strings.Join(imagesIn("", text), " "); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func TestImagesOfOperators(t *testing.T) {
	const settings = "ConfigMap/shop/settings"
	pod := func(fields string) string {
		return "{spec: {containers: [{name: main, image: 'a.io/main:1', " + fields + "}]}}"
	}
	variable := func(value string) string { return pod("env: [{name: AGENT_IMAGE, value: '" + value + "'}]") }
	for name, test := range map[string]struct {
		change  Change
		privacy diff.Privacy
		want    string
	}{
		"a variable":   {change: update(web, variable("agent:1"), variable("agent:2")), want: "agent 1 -> 2"},
		"the registry": {change: update(web, variable("a.io/agent:1"), variable("b.io/agent:1")), want: "a.io/agent:1 -> b.io/agent:1"},
		"a command": {change: update(web, pod("command: [run, --image, 'agent:1']"), pod("command: [run, -v, --image, 'agent:2']")),
			want: "agent 1 -> 2"},
		"it only moves":       {change: update(web, pod("args: ['a.io/agent:1']"), variable("a.io/agent:1"))},
		"the container's own": {change: update(web, pod(""), variable("a.io/main:1"))},
		"a file": {
			change: update(settings, `{data: {f: "a: a.io/a:1\nb: a.io/b:1\nc: a.io/c:1"}}`, `{data: {f: "a: a.io/a:1\nb: a.io/b:2\nd: a.io/d:1"}}`),
			want:   "a.io/b 1 -> 2; a.io/d:1 (new); a.io/c:1 (removed)",
		},
		"an image gets a variant": {
			change: update(settings, "{data: {b: 'a.io/a:1'}}", "{data: {a: 'a.io/a:2-gpu', b: 'a.io/a:2'}}"),
			want:   "a.io/a:2-gpu (new); a.io/a:2 (new); a.io/a:1 (removed)",
		},
		"an image loses its variant": {
			change: update(settings, "{data: {a: 'a.io/a:1-gpu', b: 'a.io/a:1'}}", "{data: {b: 'a.io/a:2'}}"),
			want:   "a.io/a:2 (new); a.io/a:1-gpu (removed); a.io/a:1 (removed)",
		},
		"variants change together": {
			change: update(settings, "{data: {a: 'a.io/a:1-gpu', b: 'a.io/a:1'}}",
				"{data: {a: 'a.io/a:2-gpu', b: 'a.io/a:2'}}"),
			want: "a.io/a 1-gpu -> 2-gpu; a.io/a 1 -> 2",
		},
		"a container keeps its arrow beside a variant": {
			change: update(web, pod(""),
				"{spec: {containers: [{name: main, image: 'a.io/main:2'}, {name: x, image: 'a.io/main:2-gpu'}]}}"),
			want: "a.io/main 1 -> 2; a.io/main:2-gpu (new)",
		},
		"a Secret":        {change: update("Secret/shop/a", "{data: {a: 'a.io/a:1'}}", "{data: {a: 'a.io/a:2'}}")},
		"both are masked": {change: update(web, variable("(sensitive, v1)"), variable("(sensitive, v2)"))},
		"a mask hides the former image": {
			change: update(settings, "{data: {a: 'a.io/a:1'}}", "{data: {a: '(sensitive, v1)', b: 'a.io/a:2'}}"), want: "image changed",
		},
		"a sensitive field": {change: update(settings, "{data: {a: 'a.io/a:1'}}", "{data: {a: 'a.io/a:2'}}"),
			privacy: diff.Privacy{Pointers: []string{"/data"}}},
		"the new tag is a secret": {change: update(web, variable("agent:1"), variable("agent:hunter2")), want: "image removed",
			privacy: diff.Privacy{IsSecret: func(text string) bool { return strings.Contains(text, "hunter2") }}},
		"without values": {change: update(web, variable("agent:1"), variable("agent:2")), privacy: diff.Privacy{NoValues: true},
			want: "image changed"},
	} {
		t.Run(name, func(t *testing.T) {
			c := complete(t, test.change, test.privacy)
			if got := strings.Join(imageChanges(c.statesOf(c.Keys()[0])), "; "); got != test.want {
				t.Errorf("got %q, want %q", got, test.want)
			}
		})
	}
}
