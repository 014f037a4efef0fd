package engine_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
)

// longFile returns a quoted file that begins with a line. It is so large that a refresh lists only its metadata.
func longFile(line string) string {
	return fmt.Sprintf("%q", line+"\n"+strings.Repeat("target: shop.example\n", 2000))
}

func withLongFile(line string) string {
	return "{apiVersion: v1, kind: ConfigMap, metadata: {name: long}, data: {file: " + longFile(line) + "}}\n"
}

// unrefreshedDetails returns the details of terraform plan -refresh=false.
func (s *story) unrefreshedDetails() string {
	s.Helper()
	planned, err := s.engine.Plan(s.Context(), s.component, s.prior, plan.Options{})
	if err != nil {
		s.Fatal(err)
	}
	details, _ := planned.Preview.Details(false)
	return details
}

func TestDetailsShowTheLinesOfALongText(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	want := func(before, after string) string {
		return r.place("ConfigMap/NAMESPACE/long\n  .data.file:\n    - " + before + "\n    + " + after + "\n" +
			strings.Repeat("      target: shop.example\n", 2))
	}
	s := r.story("c", withLongFile("interval: 1m"))
	if _, err := s.apply(); err != nil {
		t.Fatal(err)
	}
	s.write(withLongFile("interval: 2m"))
	r.compare(want("interval: 1m", "interval: 2m"), s.unrefreshedDetails())

	// A state of format 12 can recognise the object, but lacks its text.
	s.prior.Private.LongTexts = nil
	s.refresh()
	r.compare(want("interval: 1m", "interval: 2m"), s.unrefreshedDetails())
	r.wire.clear()
	s.refresh()
	if reads := r.wire.all(func(q request) bool { return strings.Contains(q.path, "/configmaps") }); len(reads) != 1 {
		t.Errorf("a refresh that has the text sends %v", reads)
	}

	// Terraform plans again with the same state, whatever has happened in the cluster.
	r.edit("ConfigMap/long", `{"data":{"file":`+longFile("interval: 3m")+`}}`)
	r.compare(want("interval: 1m", "interval: 2m"), s.unrefreshedDetails())
	s.refresh()
	r.compare(want("interval: 3m", "interval: 2m"), s.unrefreshedDetails())
	s.mustApply()
	r.compare(1, len(s.prior.Private.LongTexts))
}

func TestTheSecretOfALongTextIsNeitherStoredNorShown(t *testing.T) {
	t.Parallel()
	const (
		password = "hunter2-Zq9x"
		secret   = "---\n{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: " + password + "}}"
	)
	plain, telling := withLongFile("login: none"), withLongFile("login: "+password)
	script := func(args string) string {
		return "{apiVersion: v1, kind: PodTemplate, metadata: {name: long}, template: {spec: {containers: [{name: a, image: a, args: " + args + "}]}}}"
	}
	for name, test := range map[string]struct {
		before, after string
		masked        string
		edited, edit  string
	}{
		"the new text repeats a Secret":        {before: plain, after: telling + secret},
		"the old text repeats a Secret":        {before: telling + secret, after: plain},
		"the field is one of sensitive_fields": {before: telling, after: plain, masked: "/data/file"},
		"the old text has a password":          {before: withLongFile("password = " + password), after: plain},
		"the new text has a password":          {before: plain, after: withLongFile("url: redis://:" + password + "@cache")},
		"somebody types a password": {
			before: plain, after: plain, edited: "ConfigMap/long", edit: `{"data":{"file":` + longFile("token: "+password) + `}}`,
		},
		"somebody pastes a secret": {
			before: plain + secret, after: plain + secret, edited: "ConfigMap/long", edit: `{"data":{"file":` + longFile(password) + `}}`,
		},
		"a masked item shifts in its list": {
			before: script("[" + longFile("a") + ", " + password + "]"), after: script("[" + longFile("b") + ", " + password + "]"),
			masked: "/template/spec/containers/0/args/1", edited: "PodTemplate/long",
			edit: `{"template":{"spec":{"containers":[{"name":"a","image":"a","args":["` + password + `","b"]}]}}}`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			s := r.story("c", test.before)
			if test.masked != "" {
				s.component.SensitiveFields = component.FieldPaths{"*": {test.masked}}
			}
			check := func(when string) {
				private, err := json.Marshal(s.prior.Private)
				if err != nil || strings.Contains(string(private), password) {
					t.Errorf("%s, private state contains the secret (%v)", when, err)
				}
				if details := s.unrefreshedDetails(); strings.Contains(details, password) || strings.Contains(details, "target:") {
					t.Errorf("%s, the plan shows the text:\n%s", when, details)
				}
			}
			s.mustApply()
			s.write(test.after)
			if test.edit == "" {
				check("after the first apply")
			} else {
				r.edit(test.edited, test.edit)
			}
			s.prior.Private.LongTexts = nil
			s.refresh()
			check("after a refresh has read the texts")
			s.mustApply()
			check("after the second apply")
		})
	}
}

func TestARefreshTakesThePasswordOutOfAStoredText(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", withLongFile("password = hunter2"))
	s.mustApply()
	check := func() {
		s.compare(1, len(s.prior.Private.LongTexts))
		for fold := range s.prior.Private.LongTexts {
			s.prior.Private.LongTexts[fold] = fmt.Sprint(s.field("ConfigMap/long", "data.file"))
			s.refresh()
			s.wantOmits(s.prior.Private.LongTexts[fold], "hunter2")
		}
	}
	check()
	s.wantNothingToDo()
	s.remove("Secret/" + record.SecretName("c"))
	check()
}

func TestMessagesHideThePasswordsOfShortTexts(t *testing.T) {
	t.Parallel()
	const manifest = `{apiVersion: v1, kind: ConfigMap, metadata: {name: short}, data: {file: "password = hunter2\nworkers = 1"}}`
	s := newRig(t).story("c", manifest)
	s.create(strings.Replace(manifest, "hunter2", "hunter3", 1))
	warned := s.planWarnings()
	s.wantSays(warned, "password = (sensitive #1)", "password = (sensitive #2)")
	s.wantOmits(warned, "hunter")
	s.write(`{apiVersion: v1, kind: ConfigMap, metadata: {name: other, labels: {url: "redis://:hunter2@cache"}}}`)
	_, err := s.plan()
	s.wantError(err, "metadata.labels")
	s.compare(false, strings.Contains(full(err), "hunter"))
}

func TestATakeoverStoresLongTextsOnceItHasFinished(t *testing.T) {
	files := func(access string) string {
		file := func(line string) string { return longFile(line + "\nallow " + access) }
		return "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: long}, data: {" +
			"proxy: " + file("serve {{ .Values.host }}") + ", " +
			"declared: " + file("licence {{ .Values.licence }}") + ", " +
			"guessed: " + file("password = hunter2") + "}}\n"
	}
	migrate := hookJob("migrate", "pre-upgrade", "")
	s := newHelmRelease(t, "helm3", files("nobody"))
	stored := func() string { return strings.Join(slices.Collect(maps.Values(s.prior.Private.LongTexts)), "") }

	s.must(s.upgrade("--set", "host=front.example,licence=first-4711"))
	s.importIt()
	s.component.Values = map[string]any{"host": "front.example"}
	s.component.Sensitive = map[string]any{"licence": "first-4711"}

	// The apply fails before it reaches the ConfigMap.
	s.template(files("the office") + withFailingPods(migrate))
	s.wantOmits(s.planText(), "front.example")
	_, err := s.apply()
	s.wantError(err, "pre-upgrade hook")
	s.refresh()
	s.wantOmits(stored(), "front.example", "licence", "hunter2")

	// The apply fails after it has written the ConfigMap.
	s.template(files("the office") + migrate + withFailingPods(hookJob("check", "post-upgrade", "")))
	_, err = s.apply()
	s.wantError(err, "post-upgrade hook")
	s.wantOmits(stored(), "front.example", "licence", "hunter2")
	s.wantOmits(s.planText(), "front.example")
	s.wantOmits(stored(), "front.example", "licence", "hunter2")

	s.template(files("the office"))
	s.mustApply()
	s.wantOmits(stored(), "licence", "hunter2")

	s.template(files("everybody"))
	details := s.plannedDetails()
	s.wantSays(details, ".data.proxy: serve front.example - allow the office + allow everybody")
	s.wantOmits(details, "licence", "hunter2")
}
