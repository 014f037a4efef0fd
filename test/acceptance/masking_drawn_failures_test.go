package acceptance

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// Two runs that differ only in their sensitive variables quote the same logs when an update fails, and print the same plan
// afterwards. That includes Terraform's own diff. The update moves each secret to another place.
func TestAccDrawnSecretsChangeNoTextOfAFailure(t *testing.T) {
	for _, seed := range testneed.Seeds(20, 1) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			s := newStory(t, "drawn-failure")
			s.makeNamespace()
			cases := drawFailingCases(rand.New(rand.NewPCG(seed, 0)))
			firstLogs, firstPlan := s.textsOfFailure(cases, rand.New(rand.NewPCG(seed, 1)))
			secondLogs, secondPlan := s.textsOfFailure(cases, rand.New(rand.NewPCG(seed, 2)))

			for _, c := range cases {
				isQuoted := slices.ContainsFunc(firstLogs, func(log string) bool { return strings.Contains(log, c.name) })
				// A declared secret masks the whole annotation that has the simulated log.
				if want := c.mishap != failsEarly && !strings.Contains(c.move, "sensitive_values"); isQuoted != want {
					t.Errorf("%+v: the log is quoted: %v", c, isQuoted)
				}
			}
			if diff := cmp.Diff(firstLogs, secondLogs); diff != "" {
				t.Errorf("%+v: the quoted logs depend on the secrets:\n%s", cases, diff)
			}
			if diff := cmp.Diff(firstPlan, secondPlan); diff != "" {
				t.Errorf("%+v: the next plan depends on the secrets:\n%s", cases, diff)
			}
		})
	}
}

// failingCase is a component whose update moves its secret, and fails. Its Job logs the secret through some functions.
type failingCase struct{ name, move, mishap, logged string }

const failsEarly = "ready_timeout = \"1s\"\nvalues_from {\nkind = \"Secret\"\nname = \"later\"\n}"

// drawFailingCases pairs each mishap with each move.
func drawFailingCases(random *rand.Rand) (all []failingCase) {
	logged := []string{`printf "app:%s" | b64enc`, "b32enc", "sha256sum", `printf "sig=%s&" | urlquery`, `printf "%x"`, "upper"}
	random.Shuffle(len(logged), func(i, j int) { logged[i], logged[j] = logged[j], logged[i] })

	for _, mishap := range []string{failsEarly, `on_not_ready = "rollback"`, ""} {
		for _, move := range []string{
			`values = { fails = true, list = ["harmless", SECRET] }`,
			"values = { fails = true }\nset_list = [{ name = \"list\", value = [SECRET] }]",
			"values = { fails = true }\nsensitive_values = yamlencode({ list = [SECRET] })",
		} {
			all = append(all, failingCase{fmt.Sprintf("case%d", len(all)), move, mishap, logged[len(all)%len(logged)]})
		}
	}
	return all
}

const templateThatLogs = `{apiVersion: v1, kind: ConfigMap, metadata: {name: CASE}, data: {login: "{{ last .Values.list }}"}}
{{- if .Values.fails }}
---
apiVersion: batch/v1
kind: Job
metadata: {name: CASE}
spec:
  backoffLimit: 0
  template:
    metadata: {annotations: {cluster.test/fail: exit, cluster.test/log: "refused CASE {{ last .Values.list | LOGGED }} today"}}
    spec: {restartPolicy: Never, containers: [{name: c, image: app}]}
{{- end }}
`

var quotedLog = regexp.MustCompile(`refused case\d+ .*? today`)

// textsOfFailure plays the cases with secrets from a generator, and destroys them. It returns the logs that the errors
// quote, and the lines of the next plan. Both are sorted, because Terraform handles the components in any order.
func (s *story) textsOfFailure(cases []failingCase, random *rand.Rand) (logs, plan []string) {
	s.Helper()
	var variables, before, after string
	for _, c := range cases {
		s.file(c.name+"/Chart.yaml", "{apiVersion: v2, name: app, version: 1.0.0}")
		s.file(c.name+"/templates/app.yaml", strings.NewReplacer("CASE", c.name, "LOGGED", c.logged).Replace(templateThatLogs))
		variables += fmt.Sprintf("variable %q {\ndefault = %q\nsensitive = true\n}\n", c.name, drawSecret(random, "xX9xXx99XxxX9xXxxX9x"))

		resource := func(arguments string) string {
			return fmt.Sprintf("resource \"component\" %q {\nname = %[1]q\nnamespace = \"NAMESPACE\"\n"+
				"source = { helm_chart = { path = \"./%[1]s\" } }\n%s\n}\n", c.name, strings.ReplaceAll(arguments, "SECRET", "var."+c.name))
		}
		before += resource("values = { list = [SECRET] }")
		after += resource(c.move + "\n" + c.mishap)
	}

	s.file("variables.tf", variables)
	s.file("main.tf", before)
	s.terraform(0, "apply", "-no-color", "-input=false", "-auto-approve")
	s.file("main.tf", after)
	logs = quotedLog.FindAllString(unwrapped(s.terraform(1, "apply", "-no-color", "-input=false", "-auto-approve")), -1)
	plan = strings.Split(s.terraform(0, "plan", "-no-color", "-input=false", "-compact-warnings"), "\n")
	s.terraform(0, "destroy", "-no-color", "-input=false", "-auto-approve")

	slices.Sort(logs)
	slices.Sort(plan)
	return slices.Compact(logs), plan
}
