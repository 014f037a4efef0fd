package engine_test

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/testcorpus"
)

func (r *rig) wantHelmAnnotations(want bool, ids ...string) {
	r.Helper()
	for _, id := range ids {
		content := r.mustLive(id)
		content.SetManagedFields(nil)
		if has := strings.Contains(canonical(content.Object), object.ReleaseNameAnnotation); has != want {
			r.Errorf("%s has Helm's annotations: %t", id, has)
		}
	}
}

// The chart updates its IngressClass only if that names the release.
func TestKongOfTheCorpusUpdatesItsIngressClass(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", "")
	const class = "IngressClass.networking.k8s.io/NAMESPACE"
	s.component.Source = source.HelmChart{Path: filepath.Join(testcorpus.Folder(t), "charts/kubernetes-dashboard/chart/charts/kong")}
	s.component.SkipCRDs = true // Other tests install them.

	for _, team := range []string{"red", "blue"} {
		s.component.Values = map[string]any{
			"fullnameOverride": s.namespace,
			"proxy":            map[string]any{"type": "ClusterIP"},
			"ingressController": map[string]any{
				"ingressClass":            s.namespace,
				"ingressClassAnnotations": map[string]any{"team": team},
				"admissionWebhook":        map[string]any{"enabled": false},
			},
		}
		s.mustApply()
		s.wantFields(map[string]any{class + " metadata.annotations.team": team})
	}
	s.wantHelmAnnotations(false, class)
	s.mustDestroy()
}

func TestOnlyAChartSeesHelmsMarksAndOnlyOnItsOwnObjects(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	const guard = `{{ with lookup "v1" "ConfigMap" "NAMESPACE" "shared" }}
{{ if not (dig "metadata" "annotations" "meta.helm.sh/release-name" "" .) }}{{ fail "another installation" }}{{ end }}{{ end }}
{apiVersion: v1, kind: ConfigMap, metadata: {name: shared}}`
	r.chartStory("first", guard).mustApply()

	_, err := r.chartStory("second", guard).plan()
	r.wantError(err, "another installation")

	folder := r.story("folder", `{apiVersion: v1, kind: ConfigMap, metadata: {name: own}, data: {release: `+
		`'{{ dig "metadata" "annotations" "meta.helm.sh/release-name" "none" (lookup "v1" "ConfigMap" "NAMESPACE" "own") }}'}}`)
	folder.component.Values = map[string]any{"a": "b"}
	folder.mustApply()
	r.wantFields(map[string]any{"ConfigMap/own data.release": "none"})
}

// Kong's chart turns its CRDs into templates if they have the marks. A destroy would then delete them.
func TestACRDOfTheFolderCRDsHasNoMarksWithSkipCRDs(t *testing.T) {
	s := newHelmRelease(t, "helm3", `{{ with lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" "queues.GROUP" }}
{{ if dig "metadata" "annotations" "meta.helm.sh/release-name" "" . }}{{ fail "the CRD has marks" }}{{ end }}{{ end }}`+releasedMaps("app"))
	s.chart()["crds/queue.yaml"] = s.queueDefinition("Namespaced", "")
	s.must(s.upgrade())

	s.importIt()
	s.component.SkipCRDs = true
	s.mustApply()
}

func TestCopiesOfHelmsAnnotationsDoNotReachTheCluster(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", `{{ $live := lookup "v1" "ConfigMap" .Release.Namespace "original" }}
{{ $copied := pick (dig "metadata" "annotations" (dict) $live) "meta.helm.sh/release-name" "meta.helm.sh/release-namespace" }}
{apiVersion: v1, kind: ConfigMap, metadata: {name: original, annotations: {{ toJson $copied }}}, data: {step: "{{ .Values.step }}"}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: other {{ with $copied }}, annotations: {{ toJson . }}{{ end }}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: hook, annotations: {{ merge (dict "helm.sh/hook" "pre-install,pre-upgrade") $copied | toJson }}}}
---
{apiVersion: v1, kind: PodTemplate, metadata: {name: pods},
  template: {metadata: {annotations: {{ toJson $copied }}}, spec: {containers: [{name: c, image: app}]}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: on-purpose, annotations: {meta.helm.sh/release-name: {{ .Release.Name }}}}}`)

	for step := range 2 {
		s.component.Values = map[string]any{"step": int64(step)}
		s.mustApply()
		s.wantHelmAnnotations(false, "ConfigMap/original", "ConfigMap/other", "ConfigMap/hook", "PodTemplate/pods")
		s.wantHelmAnnotations(true, "ConfigMap/on-purpose")
	}
}

// An earlier release has taken such a Secret for one that the chart creates only once, and so does this one if the
// chart has no ownership check. An update resets the password, which the refresh has not reported.
func TestAPlanNamesAnObjectThatWasCreatedOnceAndIsNowUpdated(t *testing.T) {
	t.Parallel()
	const secret = "{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: {{ randAlphaNum 16 | quote }}}}"
	s := newRig(t).chartStory("c", `{{ if not (lookup "v1" "Secret" .Release.Namespace "login") }}`+secret+"{{ end }}"+notedMap("main", "1"))
	s.mustApply()
	generated := s.field("Secret/login", "data.password")
	s.edit("Secret/login", `{"data": {"password": "YnktaGFuZA=="}}`)

	// Terraform calls the apply of an empty plan if a timeout changes.
	s.template(ifAbsentOrOurs("Secret", "login", secret) + notedMap("main", "1"))
	s.wantNothingToDo()
	s.component.ReadyTimeout += time.Second
	s.mustApply()
	s.wantFields(map[string]any{"Secret/login data.password": "YnktaGFuZA=="})

	s.template(ifAbsentOrOurs("Secret", "login", secret) + notedMap("main", "2"))
	planned := s.mustPlan().Preview
	s.compare("applied again (3)", planned.Planned.Changes[s.place("Secret/NAMESPACE/login")])
	s.mustApply()
	s.wantFields(map[string]any{"Secret/login data.password": generated})
}

func TestACopyOfANewSecretIsMaskedBesideHelmsMarks(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", `{{ $live := lookup "v1" "Secret" .Release.Namespace "login" }}
{{ if $live }}{apiVersion: v1, kind: ConfigMap, metadata: {name: copy}, data: {text: {{ $live.data.password | b64dec | quote }}}}{{ end }}
---
{apiVersion: v1, kind: Secret, metadata: {name: login}, data: {password: {{ b64enc "correct-horse" }}}}`)
	s.wantOmits(canonical(s.mustPlan().Preview.Planned.Objects), "correct-horse")
	s.mustApply()
	s.wantFields(map[string]any{"ConfigMap/copy data.text": "correct-horse"})
}
