package acceptance

import (
	"regexp"
	"strings"
	"testing"

	"filippo.io/age"
)

const chartWithFreeText = minimalChart + `
-- chart/values.yaml --
{tag: 1.0.0, memory: 64Mi, host: old.example.com, level: info, hook: none}
-- chart/templates/all.yaml --
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 0
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      hostAliases: [{ip: 127.0.0.1, hostnames: ["{{ .Values.host }}"]}]
      containers:
      - name: web
        image: "registry.example/web:{{ .Values.tag }}"
        resources: {limits: {memory: "{{ .Values.memory }}"}}
        args: ["--listen=8080"]
        env: [{name: HOOK, value: "{{ .Values.hook }}"}, {name: MODE, value: careful}]
`

// The rule for free text spares plain fields and the chart's own text, also in its former version and after an edit.
func TestAccFreeTextSparesWhatIsPublic(t *testing.T) {
	const id = "Deployment.apps/NAMESPACE/web"
	s := newStory(t, "free-text")
	s.files(chartWithFreeText)
	s.chart(`values = { hook = sensitive("amber-Heron-31") }`)
	s.apply()

	s.replace("chart/templates/all.yaml", "--listen=8080", "--bind=9090")
	s.chart(`values = { hook = sensitive("violet-Otter-58"), tag = "1.1.7", memory = "96Mi", host = "shop.example.org" }`)
	said := s.apply()
	s.expectSays(said, `["--listen=8080"] -> ["--bind=9090"]`, `-> "registry.example/web:1.1.7"`, `"64Mi" -> "96Mi"`,
		`["shop.example.org"]`, "env[HOOK].value: changes with values.hook")
	s.expectOmits(said, "Heron", "Otter")

	s.edit(s.place(id), func(object map[string]any) {
		firstContainer(s, object)["env"] = []any{
			map[string]any{"name": "HOOK", "value": "typed-Badger-77"}, map[string]any{"name": "MODE", "value": "reckless"},
		}
	})
	said = s.apply()
	s.expectSays(said, `"reckless" -> "careful"`, "env[HOOK].value: differs from values.hook",
		"To see the hidden live text, run: kubectl get deployment.apps/web")
	s.expectOmits(said, "Badger", "Otter")
	s.expectEmptyPlan()
}

// No file of a chart has the policies that the provider gives to its hooks.
func TestAccFreeTextSparesThePoliciesOfHooks(t *testing.T) {
	s := newStory(t, "hook-words")
	s.files(minimalChart)
	s.file("chart/templates/hook.yaml",
		`{apiVersion: v1, kind: ConfigMap, metadata: {name: setup, annotations: {helm.sh/hook: pre-install}}}`)
	s.chart(`values = { unused = "input" }`)
	s.apply()

	s.replace("chart/templates/hook.yaml", "pre-install", `"pre-install,pre-upgrade"`)
	said := s.plan()
	s.expectSays(said, `"once" -> "on-object-or-component-change"`)
	s.expectOmits(said, "(hidden text)")
}

// The live value that an adoption overwrites can be the only copy, so the user must be able to look at it.
func TestAccAnAdoptionSaysHowToSeeHiddenText(t *testing.T) {
	const advice = "To see the hidden live text, run: kubectl get configmap/"
	s := newStory(t, "adopts-hidden")
	s.makeNamespace()
	for _, manifest := range s.manifests(`
{apiVersion: v1, kind: ConfigMap, metadata: {name: typed}, data: {door: typed-Badger-77}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: public}, data: {door: typed, beside: typed-Badger-77}}`) {
		s.create(manifest)
	}
	s.files(minimalChart)
	s.file("chart/templates/all.yaml", `
{apiVersion: v1, kind: ConfigMap, metadata: {name: typed}, data: {door: "{{ .Values.door }}"}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: public}, data: {door: public}}`)
	s.chart(`values = { door = sensitive("amber-Heron-31") }`)

	said := s.apply()
	s.expectSays(said, ".data.door: differs from values.door", advice+"typed")
	s.expectOmits(said, "Badger", "Heron", advice+"public")
}

// The rule for free text spares a name, so only its key tells that a value is a password.
func TestAccAPasswordStaysHiddenInAPlainField(t *testing.T) {
	s := newStory(t, "plain-field")
	s.files(minimalChart)
	s.file("chart/templates/all.yaml",
		`{apiVersion: v1, kind: ServiceAccount, metadata: {name: web}, imagePullSecrets: [{name: "{{ .Values.password }}"}]}`)
	s.chart(`values = { password = sensitive("amber-heron-31") }`)
	s.apply()

	s.chart(`values = { password = sensitive("violet-otter-58") }`)
	said := s.plan()
	s.expectSays(said, ".imagePullSecrets[0].name: (sensitive) -> (sensitive)")
	s.expectOmits(said, "heron", "otter")
}

func TestAccErrorsReferToInputs(t *testing.T) {
	const values = `values = { licence = sensitive("amber-Heron-31") }`
	const want = "the licence (from values.licence) has expired"
	s := newStory(t, "quoted-input")
	s.files(minimalChart)
	s.file("chart/templates/check.yaml", `{{ fail (printf "the licence %s has expired" .Values.licence) }}`)
	s.chart(values)
	s.expectSays(s.refused(), want)

	s.file("main.tf", `data "component_render" "web" {
name = "web"
namespace = "NAMESPACE"
source = { helm_chart = { path = "./chart" } }
`+values+"\n}")
	s.expectSays(s.refused(), want)
}

// Terraform refuses a text that differs when it plans again. An input that no object uses can still hide a text.
func TestAccLateInputsChangeNoKnownText(t *testing.T) {
	s := newStory(t, "late-input")
	s.files(minimalChart)
	configure := func(text, argument string) {
		s.file("chart/templates/all.yaml", `{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {a: `+text+`}}`)
		s.file("late.tf", `resource "terraform_data" "late" { input = "`+text+`" }`)
		s.chart(strings.ReplaceAll(argument, "LATE", "terraform_data.late.output"))
	}
	configure("first-text", `values = { unused = "other" }`)
	s.apply()

	for i, argument := range []string{
		`post_build { substitute = { unused = LATE } }`,
		`values = { unused = LATE }`,
		`set = [{ name = "unused", value = LATE }]`,
		`post_build { substitute = { (replace(LATE, "-", "_")) = "other" } }`,
	} {
		text := "later-text" + strings.Repeat("s", i)
		configure(text, argument)
		said := s.apply()
		if i == 0 {
			// No file mentions the variable, so it is no input, and a saved plan has the change.
			s.expectSays(said, `.data.a: "first-text" -> "later-text"`)
			s.expectOmits(said, "details = (known after apply)")
		}
	}
	s.expectEmptyPlan()
}

// hashOfLogin is what kustomize appends to the name of a Secret with key=spring2027.
const hashOfLogin = "b76td49bft"

const kustomizationWithGeneratedSecret = `
-- manifests/kustomization.yaml --
resources: [web.yaml]
secretGenerator: [{name: login, literals: ["key={{ .key }}"]}]
-- manifests/web.yaml --
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 0
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: web, image: "registry.example/web:1", envFrom: [{secretRef: {name: login}}]}]
`

// With the hash in the name of a generated Secret, a reader of the plan could test guesses at its data.
func TestAccPlansPrintNoHashOfASecret(t *testing.T) {
	s := newStory(t, "hashed")
	s.files(kustomizationWithGeneratedSecret)
	hashed := regexp.MustCompile(`login-\w+`)
	expectNoHash := func(said string, phrases ...string) {
		t.Helper()
		s.expectSays(said, phrases...)
		if name := hashed.FindString(said); name != "" {
			t.Errorf("it prints %s:\n%s", name, said)
		}
	}

	s.component(`sensitive_values = yamlencode({ key = "spring2027" })`)
	expectNoHash(s.apply(), "login-*", `The name of a generated Secret depends on the sensitive value "key".`)
	s.expectExists(s.place("Secret/NAMESPACE/login-" + hashOfLogin))

	s.component(`sensitive_values = yamlencode({ key = "summer2027" })`)
	expectNoHash(s.report(0), "login-*")
	expectNoHash(s.apply(), `secretRef.name: "login-*" gets another hash`)
	s.expectEmptyPlan()
	expectNoHash(s.destroy(), "login-*")
}

// The name has a hash of the plain data, so a new ciphertext of the same data renames nothing.
func TestAccEncryptingAgainKeepsAGeneratedSecret(t *testing.T) {
	s := newStory(t, "sealed-again")
	identity, err := age.GenerateX25519Identity()
	s.succeeds(err)
	s.dir = s.dir.With("SOPS_AGE_KEY=" + identity.String())
	s.file("manifests/kustomization.yaml", "secretGenerator: [{name: login, envs: [login.env]}]")
	s.seal("manifests/login.env", "key=spring2027\n", identity.Recipient())
	s.component("decryption { environment = true }")
	s.expectOmits(s.apply(), hashOfLogin)
	before := s.uids(s.place("Secret/NAMESPACE/login-" + hashOfLogin))

	s.seal("manifests/login.env", "key=spring2027\n", identity.Recipient())
	s.expectOmits(s.apply(), "login-")
	s.expectSame(before)
}
