package engine_test

import (
	"regexp"
	"strings"
	"testing"
)

const objectsWithGeneratedNames = `{{ $name := print "gen-" (randAlpha 8 | lower) }}
{{ $pod := print "{serviceAccountName: " $name ", restartPolicy: Never, containers: [{name: a, image: 'a:" $name "'}]}" }}
{{ range list $name "gen-m" (now | date "gen-20060102150405") }}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: {{ . }}, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}},
  spec: {template: {spec: {{ $pod }} }}}
{{ end }}
{{ range list "pre-install,pre-upgrade" "post-install,post-upgrade" "pre-delete" }}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: {{ $name }}, annotations: {helm.sh/hook: "{{ . }}"}}}
{{ end }}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: gen-{{ randAlpha 8 | lower }}, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}}
---
{apiVersion: v1, kind: Secret, metadata: {name: {{ $name }} }, stringData: {a: "{{ (lookup "v1" "Secret" "NAMESPACE" $name).kind }}"}}
---
{apiVersion: v1, kind: Service, metadata: {name: {{ $name }} }, spec: {type: LoadBalancer, ports: [{port: 80}]}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: app},
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: admin}, subjects: [{kind: ServiceAccount, name: {{ $name }} }]}
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: app}, spec: {rules: [{host: {{ $name }}.example}]}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: app}, data: { {{ $name }}: {{ $name }} }}
`

func TestKnownValuesHaveNoNewGeneratedName(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartOf("app", objectsWithGeneratedNames)
	known := func() string {
		beginRun(s)
		v := s.mustPlan().Preview
		details, knowsDetails := v.Details(true)
		overview, _ := v.Overview()
		if !knowsDetails || !v.Planned.UnknownNames || !strings.Contains(details, s.place("hook: Job.batch/NAMESPACE/(generated)")) ||
			regexp.MustCompile(`gen-\w\w`).MatchString(details+overview) {
			t.Fatalf("the plan says:\n%s\n%s", details, overview)
		}
		return details + overview + reportData(v)
	}
	s.compare(known(), known())
	s.writeTemplate(valueOf("x"))
	s.mustApply()
	s.writeTemplate(objectsWithGeneratedNames)
	s.compare(known(), known())
}
