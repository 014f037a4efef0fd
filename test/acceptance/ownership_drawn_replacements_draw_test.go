package acceptance

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// A replacementCause is what makes Terraform replace a component.
type replacementCause string

const (
	byFlag    replacementCause = "-replace"
	byTaint   replacementCause = "taint"
	byTrigger replacementCause = "replace_triggered_by"
	byNewName replacementCause = "a new name"
)

// A replacementStep is one of the configurations of a drawn replacement.
type replacementStep int

const (
	installing replacementStep = iota
	// updating only has an apply if its configuration differs.
	updating
	replacing
	// resuming only has an apply if the component is suspended.
	resuming
	notInAnyStep
)

// drawnReplacement is a chart, its past, and the way in which it is replaced.
type drawnReplacement struct {
	cause        replacementCause
	createsFirst bool

	deletePolicy, adoptionPolicy string
	// pause is the argument suspend or stopped, which is true from the step pausedSince on.
	pause       string
	pausedSince replacementStep

	// parts are the templates of every version of the chart. formerParts are dropped in the step dropsAt.
	parts, formerParts []string
	dropsAt            replacementStep
	// followers are the ConfigMaps that depend on a lookup whose answer the component itself changes.
	followers []string

	// annotated is the object that gets the annotation with kubectl; empty for none.
	annotated, annotation string
	// hasNeighbour means that another component owns the ConfigMap "theirs". With collides, the new chart has it, too.
	hasNeighbour, collides bool
	// checksMarks means that the chart fails if one of its regular objects exists, and does not name its release.
	checksMarks bool
}

// A drawnObject is one that templates can look up, and that kubectl can annotate.
type drawnObject struct{ apiVersion, kind, name string }

func (o drawnObject) lookup() string {
	return fmt.Sprintf("(lookup %q %q .Release.Namespace %q)", o.apiVersion, o.kind, o.name)
}

func (o drawnObject) id() string {
	if group, _, found := strings.Cut(o.apiVersion, "/"); found {
		return o.kind + "." + group + "/NAMESPACE/" + o.name
	}
	return o.kind + "/NAMESPACE/" + o.name
}

const (
	drawnClaimSpec = "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}"
	drawnPassword  = "randAlphaNum 16 | b64enc"
	// The volume of a token has a random name, which the judge would take for a change of a Pod that runs again.
	drawnPodSpec = "spec: {restartPolicy: Never, automountServiceAccountToken: false, containers: [{name: main, image: 'registry.example/job:1'}]}"
)

// manifest returns the object with the usual content of its kind. Empty annotations are left out.
func (o drawnObject) manifest(annotations ...string) string {
	return o.manifestWith(map[string]string{
		"ConfigMap":             "data: {mode: blue}",
		"Secret":                "data: {password: '{{ " + drawnPassword + " }}'}",
		"ServiceAccount":        "automountServiceAccountToken: false",
		"Service":               "spec: {ports: [{port: 80}]}",
		"PersistentVolumeClaim": drawnClaimSpec,
		"Pod":                   drawnPodSpec,
		"Job":                   "spec: {template: {" + drawnPodSpec + "}}",
		"StatefulSet": "spec: {serviceName: db, selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}},\n" +
			"  spec: {containers: [{name: db, image: 'registry.example/db:1', volumeMounts: [{name: data, mountPath: /data}]}]} },\n" +
			"  volumeClaimTemplates: [{metadata: {name: data}, " + drawnClaimSpec + "}]}",
	}[o.kind], annotations...)
}

func (o drawnObject) manifestWith(content string, annotations ...string) string {
	annotations = slices.DeleteFunc(annotations, func(text string) bool { return text == "" })
	return fmt.Sprintf("\n{apiVersion: %s, kind: %s, metadata: {name: '%s', annotations: { %s } },\n  %s }\n",
		o.apiVersion, o.kind, o.name, strings.Join(annotations, ", "), content)
}

var (
	drawnApp    = drawnObject{"v1", "Service", "app"}
	drawnLogin  = drawnObject{"v1", "Secret", "login"}
	drawnByHand = drawnObject{"v1", "ConfigMap", "by-hand"}
	drawnTheirs = drawnObject{"v1", "ConfigMap", "theirs"}
)

// replacementDice draws the parts of a replacement.
type replacementDice struct {
	*rand.Rand
	*drawnReplacement
	// objects are those of the chart with fixed names, including former ones.
	objects []drawnObject
}

func (d *replacementDice) oneIn(n int) bool { return d.IntN(n) == 0 }

func (d *replacementDice) oneOf(choices ...string) string { return drawOneOf(d.Rand, choices...) }

// maybeKeep returns an annotation that lets an object outlive a deletion, or nothing.
func (d *replacementDice) maybeKeep() string {
	const keep = "helm.sh/resource-policy: keep"
	return d.oneOf("", "", "", "", "", keep, keep, "terraform-provider-component/delete-policy: orphan-on-delete")
}

// drawReplacement favours rare inputs. It draws no chart that fails without one of its own objects, and no object that
// the component has adopted, which adoption_policy = "Never" would refuse.
func drawReplacement(seed uint64) *drawnReplacement {
	d := &replacementDice{Rand: rand.New(rand.NewPCG(seed, 0)), drawnReplacement: &drawnReplacement{}}
	d.cause = drawOneOf(d.Rand, byFlag, byTaint, byTrigger, byNewName)
	d.createsFirst = d.oneIn(5)
	d.deletePolicy = d.oneOf("Delete", "Delete", "Delete", "Orphan")
	d.adoptionPolicy = d.oneOf("IfUnowned", "IfUnowned", "Never", "Always")
	d.pause = d.oneOf("", "", "", "", "stopped", "stopped", "suspend")
	d.pausedSince = replacementStep(d.IntN(int(resuming)))
	d.dropsAt = []replacementStep{updating, updating, replacing, notInAnyStep}[d.IntN(4)]

	d.parts = []string{d.note(drawnApp).manifest()}
	d.drawDatabase()
	for i := range d.IntN(4) {
		d.parts = append(d.parts, d.hook(fmt.Sprint("hook-", i)))
	}
	for i := range d.IntN(3) {
		d.parts = append(d.parts, d.ordinary(fmt.Sprint("plain-", i)))
	}
	d.formerParts = []string{d.ordinary("former"), d.hook("former-hook")}

	if d.oneIn(2) {
		d.annotated = d.objects[d.IntN(len(d.objects))].id()
		d.annotation = d.oneOf(`"terraform-provider-component/delete-policy": "orphan"`, `"helm.sh/resource-policy": "keep"`)
	}
	d.hasNeighbour = d.oneIn(4)
	// Only a component that applies its objects and respects other owners has to refuse the object.
	d.collides = d.hasNeighbour && d.oneIn(2) && d.pause != "suspend" && d.adoptionPolicy != "Always"

	for i := range d.IntN(3) {
		d.parts = append(d.parts, d.follower(fmt.Sprint("follower-", i)))
	}

	d.checksMarks = d.oneIn(2)
	if d.checksMarks {
		d.parts = append(d.parts, d.marksCheck())
	}
	return d.drawnReplacement
}

const foreignObject = "belongs to another release"

// marksCheck returns a template that checks Helm's annotation on each regular object that every version has.
func (d *replacementDice) marksCheck() (text string) {
	for _, o := range d.objects {
		isRegularPart := func(part string) bool {
			return strings.Contains(part, "metadata: {name: '"+o.name+"'") && !strings.Contains(part, "helm.sh/hook")
		}
		if slices.ContainsFunc(d.parts, isRegularPart) {
			text += fmt.Sprintf(`{{ with %s }}{{ if ne $.Release.Name (dig "metadata" "annotations" "meta.helm.sh/release-name" "" .) }}`+
				"{{ fail %q }}{{ end }}{{ end }}\n", o.lookup(), o.name+" "+foreignObject)
		}
	}
	return text
}

func (d *replacementDice) note(o drawnObject) drawnObject {
	d.objects = append(d.objects, o)
	return o
}

// drawDatabase adds a generated password, and usually a volume.
func (d *replacementDice) drawDatabase() {
	login := d.note(drawnLogin)
	d.parts = append(d.parts, d.oneOf(
		login.manifest(d.maybeKeep()),
		login.manifest(d.maybeKeep(), "helm.sh/hook: "+d.oneOf("pre-install", "'pre-install,pre-upgrade'")),
		login.manifestWith(`data: {password: '{{ dig "data" "password" (`+drawnPassword+") "+login.lookup()+" }}'}", d.maybeKeep()),
		"{{ if not "+login.lookup()+" }}"+login.manifest(d.maybeKeep())+"{{ end }}\n",
	))

	switch d.IntN(3) {
	case 1:
		d.parts = append(d.parts, d.note(drawnObject{"v1", "PersistentVolumeClaim", "data"}).manifest(d.maybeKeep()))
	case 2:
		d.parts = append(d.parts, d.note(drawnObject{"apps/v1", "StatefulSet", "db"}).manifest())
	}
}

// object returns an object of one of the kinds. Its name may be generated, or contain that of the component.
func (d *replacementDice) object(name string, kinds ...string) drawnObject {
	o := drawnObject{"v1", d.oneOf(kinds...), name}
	if o.kind == "Job" {
		o.apiVersion = "batch/v1"
	}

	switch d.IntN(12) {
	case 0:
		o.name += "-" + randomText
	case 1:
		o.name += "-{{ .Release.Name }}"
	default:
		d.note(o)
	}
	return o
}

func (d *replacementDice) ordinary(name string) string {
	return d.object(name, "ConfigMap", "Secret", "Service", "ServiceAccount").manifest(d.maybeKeep())
}

func (d *replacementDice) hook(name string) string {
	events := d.oneOf(
		"pre-install", "post-install", "pre-install,pre-upgrade", "pre-install,pre-upgrade", "post-install,post-upgrade",
		"pre-upgrade", "post-upgrade", "pre-delete", "post-delete", "pre-install,pre-delete", "pre-rollback,post-rollback", "test",
	)
	policy := d.oneOf("", "", "before-hook-creation", "hook-succeeded", "hook-failed", "before-hook-creation,hook-succeeded")
	if policy != "" {
		policy = "helm.sh/hook-delete-policy: '" + policy + "'"
	}

	hook := d.object(name, "Job", "Job", "Pod", "ConfigMap", "Secret", "ServiceAccount", "PersistentVolumeClaim")
	return hook.manifest("helm.sh/hook: '"+events+"'", policy, d.maybeKeep())
}

// follower returns a ConfigMap whose content or existence depends on a lookup.
func (d *replacementDice) follower(name string) string {
	follower := drawnObject{"v1", "ConfigMap", name}
	var found string
	switch d.IntN(6) {
	case 0:
		found = []drawnObject{drawnByHand, drawnTheirs}[d.IntN(2)].lookup()
	case 1:
		found = drawnObject{"v1", d.oneOf("Service", "PersistentVolumeClaim"), ""}.lookup() + ".items"
		d.followers = append(d.followers, follower.id())
	default:
		found = d.objects[d.IntN(len(d.objects))].lookup()
		d.followers = append(d.followers, follower.id())
	}

	// A prune would leave the ConfigMap without an owner, and the component would refuse it when it is rendered again.
	cannotReturn := d.adoptionPolicy == "Never" && d.deletePolicy == "Orphan"
	if cannotReturn || d.oneIn(2) {
		return follower.manifestWith("data: {found: '{{ " + found + " | empty | not }}'}")
	}
	return "{{ if " + d.oneOf("", "not ") + found + " }}" + follower.manifest() + "{{ end }}\n"
}

func (r *drawnReplacement) isSuspendedAt(step replacementStep) bool {
	return r.pause == "suspend" && r.pausedSince <= step && step < resuming
}

// archive returns the chart and the configuration of a step.
func (r *drawnReplacement) archive(step replacementStep) string {
	parts := slices.Clone(r.parts)
	if step < r.dropsAt {
		parts = append(parts, r.formerParts...)
	}
	if r.collides && step >= replacing {
		parts = append(parts, drawnTheirs.manifest())
	}

	arguments := []string{fmt.Sprintf("delete_policy = %q", r.deletePolicy), fmt.Sprintf("adoption_policy = %q", r.adoptionPolicy)}
	if r.isSuspendedAt(step) || r.pause == "stopped" && r.pausedSince <= step {
		arguments = append(arguments, r.pause+" = true")
	}

	lifecycle := fmt.Sprintf("create_before_destroy = %t", r.createsFirst)
	var trigger string
	if r.cause == byTrigger {
		lifecycle += "\n    replace_triggered_by = [terraform_data.trigger]"
		trigger = fmt.Sprintf("resource \"terraform_data\" \"trigger\" { input = %t }\n", step >= replacing)
	}
	arguments = append(arguments, "lifecycle {\n    "+lifecycle+"\n  }")

	config := webComponent(`source = { helm_chart = { path = "./chart" } }`, arguments...)
	if r.cause == byNewName && step >= replacing {
		config = strings.Replace(config, `name      = "web"`, `name      = "shop"`, 1)
	}
	return "-- main.tf --" + config + trigger +
		"-- chart/Chart.yaml --\n{apiVersion: v2, name: web, version: 1.0.0}\n" +
		"-- chart/templates/all.yaml --\n" + strings.Join(parts, "---\n")
}
