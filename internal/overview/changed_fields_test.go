package overview

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/diff"
)

func TestASmallChangeNamesItsFields(t *testing.T) {
	pod := func(replicas int, container string) string {
		return fmt.Sprintf("{spec: {replicas: %d, template: {spec: {containers: [{name: a, image: web, %s}]}}}}", replicas, container)
	}
	const restarts = "updated (2); restarts 2 pods"
	isPin := func(text string) bool { return text == "4711" }
	for name, test := range map[string]struct {
		before, after, entry string
		privacy              diff.Privacy
		want                 string
	}{
		"a number has its values":  {before: pod(2, ""), after: pod(3, ""), want: "Changed: Deployment web: replicas 2 -> 3"},
		"so does a new boolean":    {before: "{spec: {}}", after: "{spec: {paused: true}}", want: "Changed: Deployment web: paused (none) -> true"},
		"a text has only its name": {before: "{data: {pin: '1'}}", after: "{data: {pin: '2'}}", want: "Changed: Deployment web: data.pin"},
		"a number that replaces a text has no value": {
			before: "{spec: {port: http}}", after: "{spec: {port: 80}}", want: "Changed: Deployment web: port",
		},
		"a number that replaces a mask has no value": {
			before: "{spec: {pin: '(sensitive, v1)'}}", after: "{spec: {pin: 4711}}", want: "Changed: Deployment web: pin",
		},
		"a secret number has no value, and neither has its successor": {
			before: "{spec: {pin: 4711}}", after: "{spec: {pin: 4712}}", privacy: diff.Privacy{IsSecret: isPin}, want: "Changed: Deployment web: pin",
		},
		"a sensitive field has no value": {
			before: pod(2, ""), after: pod(3, ""), privacy: diff.Privacy{Pointers: []string{"/spec"}}, want: "Changed: Deployment web: replicas",
		},
		"a plan without values has none": {
			before: pod(2, ""), after: pod(3, ""), privacy: diff.Privacy{NoValues: true}, want: "Changed: Deployment web: replicas",
		},
		"a restart names its causes once": {
			before: pod(2, "resources: {limits: {cpu: '1', memory: 1Gi}}, env: [{name: A, value: a}]"),
			after:  pod(2, "resources: {limits: {cpu: '2', memory: 2Gi}}, env: [{name: A, value: b}]"),
			entry:  restarts, want: "Restarts: Deployment web, 2 pods: limits.cpu 1 -> 2, limits.memory 1Gi -> 2Gi, env.A",
		},
		"other fields are no causes": {
			before: pod(2, "readinessProbe: {periodSeconds: 10}"), after: pod(3, "readinessProbe: {periodSeconds: 5}"), entry: restarts,
			want: "Restarts: Deployment web, 2 pods: readinessProbe.periodSeconds 10 -> 5\nOther changes: Deployment web: replicas 2 -> 3",
		},
		"a restart that is not sure says so": {
			before: pod(2, ""), after: pod(2, "imagePullPolicy: Always"), entry: "updated (2); may restart 2 pods",
			want: "Restarts: Deployment web, possibly 2 pods: imagePullPolicy",
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := complete(t, update(web, test.before, test.after), test.privacy)
			c.Entries = EntriesSince(nil, texts{web: test.entry})
			if diff := cmp.Diff(test.want, strings.Join(Of(c, nil)[1:], "\n")); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestSizesAndVariables(t *testing.T) {
	const (
		small    = "resources: {limits: {memory: 1Gi}}"
		large    = "resources: {limits: {memory: 8Gi}}"
		variable = "env: [{name: HOST, value: blue}]"
	)
	hiding := func(secret string) diff.Privacy {
		return diff.Privacy{IsSecret: func(text string) bool { return strings.Contains(text, secret) }}
	}
	noValues := diff.Privacy{NoValues: true}
	for name, test := range map[string]struct {
		before, after string
		privacy       diff.Privacy
		want          string
	}{
		"a number becomes a text": {
			before: "resources: {requests: {cpu: 1}}", after: "resources: {requests: {cpu: 500m}}", want: "requests.cpu 1 -> 500m",
		},
		"resources are new":            {after: small, want: "limits.memory (none) -> 1Gi"},
		"resources are removed":        {before: small, want: "limits.memory 1Gi -> (removed)"},
		"resources were null":          {before: "resources: null", after: small, want: "limits.memory (none) -> 1Gi"},
		"resources were empty":         {before: "resources: {}", after: small, want: "limits.memory (none) -> 1Gi"},
		"a size becomes null":          {before: small, after: "resources: {limits: {memory: null}}", want: "limits.memory 1Gi -> (removed)"},
		"empty resources are new":      {after: "resources: {}", want: "resources"},
		"a part has sizes":             {before: "db: {" + small + "}", after: "db: {" + large + "}", want: "db.resources.limits.memory 1Gi -> 8Gi"},
		"another text is no size":      {before: small, after: "resources: {limits: {memory: hunter2}}", want: "limits.memory"},
		"another field is no size":     {before: "pin: 1Gi", after: "pin: 2Gi", want: "pin"},
		"a secret size hides the next": {before: small, after: large, privacy: hiding("1Gi"), want: "limits.memory"},
		"a new size is secret":         {after: large, privacy: hiding("8Gi"), want: "limits.memory"},
		"resources were masked":        {before: "resources: '(sensitive, v1)'", after: large, want: "resources"},
		"no values, and another size":  {before: small, after: large, privacy: noValues, want: "limits.memory"},
		"no values, and a new size":    {after: large, privacy: noValues, want: "resources"},

		"the first variable is new":   {after: variable, want: "env.HOST"},
		"the last one is removed":     {before: variable, want: "env.HOST"},
		"a variable gets a reference": {before: variable, after: "env: [{name: HOST, valueFrom: {}}]", want: "env.HOST"},
		"a variable shows no number":  {before: "env: [{name: PIN, value: 1}]", after: "env: [{name: PIN, value: 2}]", want: "env.PIN"},
		"variables change places":     {before: "env: [{name: A}, {name: B}]", after: "env: [{name: B}, {name: A}]", want: "env"},
		"a name is secret":            {before: variable, after: "env: [{name: HOST, value: green}]", privacy: hiding("HOS"), want: "env"},
		"a new name is secret":        {after: variable, privacy: hiding("HOS"), want: "env"},
		"a name replaces a mask":      {before: "env: [{name: '(sensitive, v1)'}]", after: variable, want: "env"},
		"a name has a password":       {before: "env: []", after: "env: [{name: password=hunter2}]", want: "env"},
		"no values, and a new list":   {after: variable, privacy: noValues, want: "env"},
		"many variables hide no field": {
			after: "env: [{name: A}, {name: B}, {name: C}, {name: D}], ports: []", want: "env.A, env.B, env.C, ports, env.D",
		},
	} {
		t.Run(name, func(t *testing.T) {
			const pod = "{spec: {template: {spec: {containers: [{name: a, %s}]}}}}"
			c := complete(t, update(web, fmt.Sprintf(pod, test.before), fmt.Sprintf(pod, test.after)), test.privacy)
			if diff := cmp.Diff([]string{Title, "Changed: Deployment web: " + test.want}, Of(c, nil)); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestChecksumsComeLast(t *testing.T) {
	for spec, want := range map[string]string{
		"{}":             "Restarts: Deployment web, 1 pod: annotations.checksum",
		"{hostname: v$}": "Restarts: Deployment web, 1 pod: hostname, annotations.checksum",
	} {
		c := edits{web: "{spec: {template: {metadata: {annotations: {checksum: v$}}, spec: " + spec + "}}}"}.change(t)
		c.Entries[web] = ParseEntry("updated (2); restarts 1 pod")
		if diff := cmp.Diff([]string{Title, want}, Of(c, nil)); diff != "" {
			t.Error(diff)
		}
	}
}

func TestTheVersionOfACustomResource(t *testing.T) {
	for name, test := range map[string]struct {
		manifest string
		privacy  diff.Privacy
		want     string
	}{
		"it comes first":            {manifest: "spec: {agent: $, version: $}", want: "version 4.4.1 -> 7.0.28, agent"},
		"a nested one has its path": {manifest: "spec: {kafka: {version: v$}}", want: "kafka.version v4.4.1 -> v7.0.28"},
		"another text":              {manifest: "spec: {version: hunter$}", want: "version"},
		"a label":                   {manifest: "spec: {podLabels: {version: $}}", want: "podLabels"},
		"a selector":                {manifest: "spec: {selector: {version: $}}", want: "selector"},
		"an entry of data":          {manifest: "data: {version: $}", want: "data.version"},
		"a mask":                    {manifest: "spec: {version: '(sensitive, v$)'}", want: "version"},
		"a sensitive field":         {manifest: "spec: {version: $}", privacy: diff.Privacy{Pointers: []string{"/spec"}}, want: "version"},
		"a plan without values":     {manifest: "spec: {version: $}", privacy: diff.Privacy{NoValues: true}, want: "version"},
	} {
		at := func(version string) string { return strings.ReplaceAll(test.manifest, "$", version) }
		c := complete(t, update("Database.example.com/shop/main", at("4.4.1"), at("7.0.28")), test.privacy)
		if diff := cmp.Diff([]string{Title, "Changed: Database main: " + test.want}, Of(c, nil)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
