package engine_test

const (
	keepsOldTime       = "an old time"
	lacksOwnDependency = "lacks its own dependency"
)

// setValues changes the values as a configuration does, so that they also count as a change of the inputs.
func (s *story) setValues(values map[string]any) {
	s.component.Values = values
	s.component.Inputs = map[string]any{"values": values}
}

// ifAbsentOrOurs renders manifests unless an object exists that does not name the chart's release.
func ifAbsentOrOurs(kind, name, manifests string) string {
	return `{{ $live := lookup "v1" "` + kind + `" .Release.Namespace "` + name + `" }}
{{ if or (not $live) (eq .Release.Name (dig "metadata" "annotations" "meta.helm.sh/release-name" "" $live)) }}
` + manifests + "\n{{ end }}\n"
}

// regularJobNamed returns a Job that is no hook.
func regularJobNamed(name string) string {
	return "\n---\n{apiVersion: batch/v1, kind: Job, metadata: {name: '" + name + "'}, " +
		"spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: 'registry.example/job:1'}]}}}}\n"
}
