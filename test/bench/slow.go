package main

import "testing/fstest"

// slowChart spends its time like slow public charts: its helpers pass data to each other as YAML. The
// work is fixed, and takes about two seconds on a core with 2 GHz.
var slowChart = fstest.MapFS{
	"chart/Chart.yaml":  {Data: []byte(chartYAML)},
	"chart/values.yaml": {Data: []byte("level: info\nhost: '{{ .Release.Name }}.example.com'\n")},
	"chart/templates/_helpers.tpl": {Data: []byte(`{{- define "field" -}}
{{ toYaml (dict "name" (print "field-" .) "type" "string" "position" .) }}
{{- end }}`)},
	"chart/templates/settings.yaml": {Data: []byte(`{{- $sum := "" }}
{{- range until 20000 }}
{{- $sum = include "field" . | fromYaml | toJson | print $sum | sha256sum }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
data:
  LOG_LEVEL: {{ .Values.level }}
  HOST: {{ tpl .Values.host . }}
  FIELDS: {{ quote $sum }}
`)},
}

// slowContest shows how often the provider evaluates a chart.
func slowContest() contest {
	w := single("Slow chart", release{name: "slow", path: "./chart", values: `{ level = var.level, unknown = true }`})
	w.files = slowChart
	targets := map[string]target{create: ratioAtMost(1.9), change: ratioAtMost(1.9), privateMemory: ratioAtMost(2.8)}
	return contest{
		title: "A chart with slow templates",
		text: `The templates compute for a few seconds, call ` + "`tpl`" + `, and generate no values. Helm evaluates them once in an apply.
The provider evaluates them in both of Terraform's plans, and for two revisions in a change. The values have
one unknown key, so a create also tries the chart without that key. Each plan runs its two evaluations on two cores.
The cluster is on the same machine.`,
		figures: []string{create, plan, change, cpuOf(create), cpuOf(change), privateMemory},
		sides:   []side{{workload: w, distance: distances[1], targets: targets}},
	}
}
