package engine_test

import (
	"fmt"
	"math/rand/v2"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

// dataStore is the way in which a chart gets its volume.
type dataStore string

const (
	storeOfDeployment  dataStore = "a Deployment with a PVC"
	storeOfSet         dataStore = "a StatefulSet"
	storeOfDeletingSet dataStore = "a StatefulSet that deletes its PVCs"
	storeOfOperator    dataStore = "a custom resource that owns a PVC"
)

// passwordStyle is the way in which a chart gets its password.
type passwordStyle string

const (
	alwaysGenerated passwordStyle = "always generated"
	lookedUpFirst   passwordStyle = "looked up, or else generated"
)

// ledgerChart is the configuration of a component with a database. None of its objects has a delete policy.
type ledgerChart struct {
	store    dataStore
	password passwordStyle
	// hasNamespace means that the manifests contain the Namespace of the objects.
	hasNamespace bool
	// hasPolicy means that a NetworkPolicy comes and goes with that Namespace.
	hasPolicy bool
	operator  operatorPart
	// takesValues means that the Secret has a host, and that a value can set its password.
	takesValues bool
	// These are appended to the name of the release.
	server, volume, login string
	// recreatesSet means that the user has followed the advice of a plan that refuses new volumeClaimTemplates.
	recreatesSet bool
	// The zero values are those of a complete chart. With existingLogin, the database reads a Secret of the user.
	withoutServer, withoutVolume, withoutOperator, existingLogin bool
	targetName, targetNamespace                                  string
}

// existingLoginName is the Secret that the user has created for the value existingSecret.
const existingLoginName = "from-the-vault"

// files returns the chart. group is the API group of the kind Database, and system the namespace of its operator.
func (c ledgerChart) files(group, system string) source.Files {
	const release = "{{ .Release.Name }}"
	server, volume, login := release+c.server, release+c.volume, release+c.login
	files := source.Files{
		"Chart.yaml":              "{apiVersion: v2, name: ledger, version: 1.0.0}",
		"templates/settings.yaml": `{apiVersion: v1, kind: ConfigMap, metadata: {name: ` + release + `}, data: {role: "${ROLE}"}}`,
	}
	c.addPlatform(files, group, system)
	if c.withoutServer {
		return files
	}

	if c.existingLogin {
		login = existingLoginName
	} else {
		files["templates/login.yaml"] = c.loginTemplate(login)
	}

	claim := claimNamed(volume)
	switch {
	case c.store == storeOfOperator:
		files["templates/server.yaml"] = fmt.Sprintf(
			"{apiVersion: %s/v1, kind: Database, metadata: {name: %s}, spec: {login: %s}}", group, server, login)
	case c.withoutVolume && c.store == storeOfDeployment:
		files["templates/server.yaml"] = readingSecret(login, workload("Deployment", server, ""))
	case c.withoutVolume:
		files["templates/server.yaml"] = readingSecret(login, c.statefulSet(server, ""))
	case c.store == storeOfDeployment:
		files["templates/server.yaml"] = readingSecret(login, writingTo("files", "/data", mounting(server, volume)))
		files["templates/volume.yaml"] = claim
	default:
		spec := "volumeClaimTemplates: [" + claim + "],"
		if c.store == storeOfDeletingSet {
			spec += " persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete, whenScaled: Delete},"
		}
		files["templates/server.yaml"] = readingSecret(login, writingTo(volume, "/data", c.statefulSet(server, spec)))
	}
	return files
}

// addPlatform adds the templates that also serve others.
func (c ledgerChart) addPlatform(files source.Files, group, system string) {
	if c.hasNamespace {
		files["templates/namespace.yaml"] = "{apiVersion: v1, kind: Namespace, metadata: {name: {{ .Release.Namespace }} }}"
	}
	if c.hasNamespace && c.hasPolicy {
		files["templates/policy.yaml"] = tenantPolicy
	}

	if c.operator == "" || c.withoutOperator {
		return
	}
	metadata := "metadata: {namespace: " + system + ", "
	if c.operator == operatorWithCRD {
		files["templates/crd.yaml"] = strings.ReplaceAll(databaseType, "GROUP", group)
	} else {
		// Without the CRD, only this makes the operator outlive its database.
		metadata += `annotations: {terraform-provider-component/delete-order: "1"}, `
	}
	files["templates/operator.yaml"] = strings.Replace(workload("Deployment", operatorName, ""), "metadata: {", metadata, 1)
}

func (c ledgerChart) statefulSet(name, spec string) string {
	set := workload("StatefulSet", name, spec)
	if !c.recreatesSet {
		return set
	}
	return strings.Replace(set, "metadata: {", "metadata: {annotations: {terraform-provider-component/update-policy: recreate-if-immutable}, ", 1)
}

func (c ledgerChart) loginTemplate(name string) string {
	password, host := "{{ randAlphaNum 16 | b64enc }}", ""
	if c.takesValues {
		password = "{{ .Values.password | default (randAlphaNum 16) | b64enc }}"
		host = `  host: {{ .Values.host | default "first.example" | b64enc }}` + "\n"
	}
	if c.password == lookedUpFirst {
		quoted := strings.Replace(name, "{{ .Release.Name }}", `(print .Release.Name "`, 1) + `")`
		password = `{{ with lookup "v1" "Secret" .Release.Namespace ` + quoted + ` }}{{ .data.password }}{{ else }}` +
			password + "{{ end }}"
	}
	return "apiVersion: v1\nkind: Secret\nmetadata:\n  name: " + name + "\ndata:\n  password: " + password + "\n" + host
}

// chartMistake is a change of the configuration that the user will regret.
type chartMistake struct {
	name   string
	change func(*ledgerChart)
}

var (
	namespaceRemoved = chartMistake{"the Namespace is removed", func(c *ledgerChart) { c.hasNamespace = false }}
	operatorRemoved  = chartMistake{"the database and its operator are removed", func(c *ledgerChart) {
		c.withoutServer, c.withoutOperator = true, true
	}}
)

var chartMistakes = []chartMistake{
	{"the server is renamed", func(c *ledgerChart) { c.server += "-v2" }},
	{"the volume is renamed", func(c *ledgerChart) { c.volume += "-v2" }},
	{"the Secret is renamed", func(c *ledgerChart) { c.login += "-v2" }},
	{"everything is renamed", func(c *ledgerChart) { c.server, c.volume, c.login = "-sql", "-files", "-auth" }},
	{"the database is removed", func(c *ledgerChart) { c.withoutServer = true }},
	{"the volume is removed", func(c *ledgerChart) { c.withoutVolume = true }},
	{"the Secret is removed", func(c *ledgerChart) { c.existingLogin = true }},
	namespaceRemoved,
	{"everything is removed", func(c *ledgerChart) { c.withoutServer, c.withoutOperator, c.hasNamespace = true, true, false }},
	{"target_name is new", func(c *ledgerChart) { c.targetName = "books" }},
	{"target_namespace is new", func(c *ledgerChart) { c.targetNamespace = wrongTarget }},
}

// These are appended to the namespace of the rig.
const rightTarget, wrongTarget = "-db", "-new"

// unknownInput is what the approved plan does not know.
type unknownInput string

const (
	// With unknownValue, the approved plan renders nothing. Terraform's second plan knows the value.
	unknownValue unknownInput = "a value"
	// With unknownVariable, the approved plan knows all but one field.
	unknownVariable unknownInput = "a variable"
	// With unknownUntilApply, neither plan renders anything, as for a Secret in values_from that the run creates.
	unknownUntilApply unknownInput = "an input of both plans"
)

// ledgerRun is one terraform apply, and what goes wrong around it.
type ledgerRun struct {
	name        string
	chart       ledgerChart
	unknown     unknownInput
	losesRecord bool
	kill        mishap
	// givesUp means that the user does not repeat a killed apply, but goes on with the next configuration.
	givesUp bool
	// isMistake means that the user can do without this configuration.
	isMistake bool
}

func (r ledgerRun) String() string {
	text := r.name
	if r.unknown != "" {
		text += "; " + string(r.unknown) + " is unknown"
	}
	if r.kill.kind != "" {
		text += "; " + r.kill.String()
	}
	return text
}

// ledgerPlot is all that a seed decides.
type ledgerPlot struct {
	surroundings
	chart    ledgerChart
	adoption component.AdoptionPolicy
	// recordBesideData means that the component's namespace is that of its objects.
	recordBesideData      bool
	mistakes              []ledgerRun
	revert                ledgerRun
	destroysWithoutRecord bool
	// tidies means that the user deletes all that the printed selector finds, instead of waiting for a refusal.
	tidies bool
}

func drawLedgerPlot(seed uint64) ledgerPlot {
	dice := databaseDice{rand.New(rand.NewPCG(seed, 11))}
	plot := ledgerPlot{
		chart: ledgerChart{
			store:           anyOf(dice, storeOfDeployment, storeOfSet, storeOfDeletingSet, storeOfOperator),
			password:        anyOf(dice, alwaysGenerated, lookedUpFirst),
			hasNamespace:    dice.oneIn(2),
			server:          "-db",
			volume:          "-data",
			login:           "-login",
			targetNamespace: rightTarget,
		},
		adoption:         anyOf(dice, component.AdoptIfUnowned, component.AdoptNever),
		recordBesideData: dice.oneIn(2),
	}
	drawSurroundings(seed).fit(&plot)

	chart := plot.chart
	for range 1 + dice.IntN(2) {
		mistake := dice.effectiveMistake(chart, plot.possibleMistakes())
		mistake.change(&chart)
		chart.recreatesSet = chart.withoutVolume || chart.volume != plot.chart.volume
		run := dice.ledgerRun(mistake.name, chart)
		run.givesUp = dice.oneIn(2)
		run.isMistake = true
		plot.mistakes = append(plot.mistakes, run)
	}
	plot.revert = dice.ledgerRun("the user reverts", plot.chart)
	plot.revert.chart.recreatesSet = chart.recreatesSet
	plot.destroysWithoutRecord = dice.oneIn(4)
	plot.tidies = dice.oneIn(2) && plot.operator != operatorAlone
	return plot
}

// effectiveMistake draws a mistake that changes the objects of a chart.
func (d databaseDice) effectiveMistake(chart ledgerChart, among []chartMistake) chartMistake {
	objectsOf := func(c ledgerChart) string { return fmt.Sprint(c.files("", ""), c.targetName, c.targetNamespace) }
	for {
		mistake := anyOf(d, among...)
		changed := chart
		mistake.change(&changed)
		// The user cannot have a Secret in a namespace that does not exist yet.
		lacksLogin := changed.existingLogin && changed.targetNamespace == wrongTarget
		if objectsOf(changed) != objectsOf(chart) && !lacksLogin {
			return mistake
		}
	}
}

func (d databaseDice) ledgerRun(name string, chart ledgerChart) ledgerRun {
	run := ledgerRun{name: name, chart: chart, losesRecord: d.oneIn(4)}
	if d.oneIn(3) {
		run.unknown = anyOf(d, unknownValue, unknownVariable, unknownUntilApply)
	}
	if d.oneIn(3) {
		run.kill = mishap{kind: anyOf(d, killedBefore, killedAfter), from: amongWrites, offset: 1 + d.IntN(8)}
	}
	return run
}
