package engine_test

import (
	"fmt"
	"math/rand/v2"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

// lookupUse is what a template does with a lookup.
type lookupUse string

const (
	checksOwnership    lookupUse = "check the ownership"
	createsOnce        lookupUse = "create once"
	keepsOwnField      lookupUse = "keep a live field"
	copiesField        lookupUse = "copy a live field into another object"
	listsObjects       lookupUse = "list"
	guardsInstallation lookupUse = "guard the installation"
	fillsHook          lookupUse = "fill a hook"
)

// chartPart is the way in which a chart brings an object.
type chartPart string

const (
	asRegular chartPart = "regular object"
	asHook    chartPart = "hook"
	inCRDs    chartPart = "file of crds/"
)

// subjectKind is the type of the object that a chart looks up, with a name that no other test has.
type subjectKind struct {
	apiVersion, kind, id, name string
	isClusterWide              bool
}

var (
	subjectKinds = []subjectKind{
		{"v1", "ConfigMap", "ConfigMap/subject", "subject", false},
		{"v1", "Secret", "Secret/subject", "subject", false},
		{"v1", "ServiceAccount", "ServiceAccount/subject", "subject", false},
		{"rbac.authorization.k8s.io/v1", "ClusterRole", "ClusterRole.rbac.authorization.k8s.io/NAMESPACE", "NAMESPACE", true},
		{"GROUP/v1", "Queue", "Queue.GROUP/NAMESPACE", "NAMESPACE", true},
	}
	subjectCRD = subjectKind{
		"apiextensions.k8s.io/v1", "CustomResourceDefinition",
		"CustomResourceDefinition.apiextensions.k8s.io/topics.GROUP", "topics.GROUP", true,
	}
)

// lookingChart is a drawn chart that looks up one of its own objects, the subject. Each version changes the subject.
type lookingChart struct {
	use     lookupUse
	part    chartPart
	subject subjectKind
	// namespace is the argument of the lookup, which means nothing for a cluster-wide kind.
	namespace string
	// keep gives the subject Helm's resource policy.
	keep bool
	// migrationEvent is that of a Job that only upgrades run; empty if the chart has none.
	migrationEvent string
	// helmVersions is the number of versions that Helm deploys before the component imports the release.
	helmVersions int
	// library is the component's helm_version.
	library int
	// moment is zero unless a further template depends on the moment.
	moment drawnMoment
}

func drawLookingChart(random *rand.Rand) lookingChart {
	c := lookingChart{
		use:            oneOf(random, checksOwnership, createsOnce, keepsOwnField, copiesField, listsObjects, guardsInstallation, fillsHook),
		part:           oneOf(random, asRegular, asRegular, asRegular, asHook, inCRDs),
		subject:        oneOf(random, subjectKinds...),
		namespace:      "NAMESPACE",
		keep:           random.IntN(2) == 0,
		migrationEvent: oneOf(random, "pre-upgrade", "post-upgrade"),
		helmVersions:   oneOf(random, 0, 0, 1, 2),
	}
	if c.part == inCRDs {
		// Such a file is no template, and Helm installs it before it renders, so that a guard would always fail.
		c.subject = subjectCRD
		c.use = oneOf(random, checksOwnership, copiesField, listsObjects, fillsHook)
	}
	if c.subject.isClusterWide {
		c.namespace = oneOf(random, "", "NAMESPACE", "default")
	}
	if c.isDroppedByHelm() {
		// The second upgrade would delete the subject, and leave nothing to import.
		c.helmVersions = min(c.helmVersions, 1)
	}
	c.library = oneOf(random, 0, 4)
	return c
}

// isDroppedByHelm reports whether Helm deletes the subject in one upgrade, and creates it in the next.
func (c lookingChart) isDroppedByHelm() bool {
	return c.use == createsOnce && c.part == asRegular && !c.keep
}

// files returns a version of the chart for the namespace of a rig.
func (c lookingChart) files(r *rig, version int) source.Files {
	files := source.Files{
		"Chart.yaml": fmt.Sprintf("{apiVersion: v2, name: app, version: %d.0.0}", version),
		"templates/_marks.tpl": `{{ define "marks" }}{{ dig "labels" "app.kubernetes.io/managed-by" "" .metadata }} ` +
			`{{ dig "annotations" "meta.helm.sh/release-name" "" .metadata }} ` +
			`{{ dig "annotations" "meta.helm.sh/release-namespace" "" .metadata }}{{ end }}`,
		"templates/all.yaml": r.place(c.template(version)),
	}
	if c.part == inCRDs {
		files["crds/topics.yaml"] = r.place(c.subjectManifest(version))
	}
	if c.moment != (drawnMoment{}) {
		files["templates/moment.yaml"] = c.moment.template()
	}
	return files
}

func (c lookingChart) template(version int) string {
	lookup := fmt.Sprintf("lookup %q %q %q", c.subject.apiVersion, c.subject.kind, c.namespace)
	text := fmt.Sprintf(`{{ $live := %s %q }}
{{ $found := dig "metadata" "annotations" "test/version" "nothing" $live }}
{{ $ours := printf "Helm %%s %%s" .Release.Name .Release.Namespace }}
`, lookup, c.subject.name)

	subject := ""
	if c.part != inCRDs {
		subject = c.subjectManifest(version)
	}
	migratesFrom := "anything"

	switch c.use {
	case checksOwnership:
		if c.part == asRegular {
			subject += notedMap("companion", fmt.Sprint(version))
		}
		subject = `{{ if or (not $live) (eq (include "marks" $live) $ours) }}` + subject + "{{ end }}"
		if c.part != asRegular {
			subject += `{{ if and $live (eq (include "marks" $live) $ours) }}` + notedMap("companion", "marked") + "{{ end }}"
		}
	case createsOnce:
		subject = "{{ if not $live }}" + subject + "{{ end }}"
	case copiesField:
		subject += notedMap("companion", "{{ $found }}")
	case listsObjects:
		// Helm passes this check, too, so it cannot expect anything that Helm would not show.
		subject += fmt.Sprintf(`{{ range (%s "").items }}{{ if has .metadata.name (list %q "bystander") }}
{{ if ne (eq (include "marks" .) $ours) (and %t (ne .metadata.name "bystander")) }}{{ fail .metadata.name }}{{ end }}
{{ end }}{{ end }}`, lookup, c.subject.name, c.part == asRegular)
	case guardsInstallation:
		subject += `{{ if and .Release.IsInstall $live }}{{ fail "already installed" }}{{ end }}`
	case fillsHook:
		migratesFrom = "{{ $found }}"
	}

	text += subject + notedMap("main", fmt.Sprint(version)) + hookJob("setup", "post-install", "")
	if c.migrationEvent != "" {
		text += hookJob("migrate", c.migrationEvent, `, test/note: "`+migratesFrom+`"`)
	}
	return text
}

func (c lookingChart) subjectManifest(version int) string {
	annotations := []string{fmt.Sprintf(`test/version: "%d"`, version)}
	if c.use == keepsOwnField {
		annotations = append(annotations, fmt.Sprintf(`test/note: "{{ dig "metadata" "annotations" "test/note" "%d" $live }}"`, version))
	}
	if c.part == asHook {
		annotations = append(annotations, `helm.sh/hook: "pre-install,pre-upgrade"`, `helm.sh/hook-weight: "-1"`)
	}
	if c.keep {
		annotations = append(annotations, "helm.sh/resource-policy: keep")
	}

	text := fmt.Sprintf("\n---\napiVersion: %s\nkind: %s\nmetadata: {name: %s, annotations: {%s}}\n",
		c.subject.apiVersion, c.subject.kind, c.subject.name, strings.Join(annotations, ", "))
	if c.subject == subjectCRD {
		text += `spec: {group: GROUP, scope: Namespaced, names: {kind: Topic, plural: topics},
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}
`
	}
	return text
}
