package engine_test

import "testing"

// lookingHook is a Job that is told a value of the ConfigMap "found", which belongs to somebody else.
func lookingHook(events string) string {
	return hookJob("migrate", events, `, test/note: "{{ (lookup "v1" "ConfigMap" .Release.Namespace "found").data.k }}"`)
}

func TestWhichChangedLookupsBeginAnUpgrade(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct{ template, created string }{
		"a hook that only upgrades waits for the next upgrade": {lookingHook("pre-upgrade"), ""},
		"a hook that also installs follows its lookup":         {lookingHook("Pre-Install, pre-upgrade"), "migrate"},
		"a regular object follows its lookup": {
			lookingHook("pre-upgrade") + notedMap("copy", `{{ (lookup "v1" "ConfigMap" .Release.Namespace "found").data.k }}`), "migrate",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("c", test.template+notedMap("main", "{{ .Values.step }}"))
			s.create("{apiVersion: v1, kind: ConfigMap, metadata: {name: found}, data: {k: old}}")
			upgradeTo := func(step string) {
				s.setValues(map[string]any{"step": step})
				s.mustApply()
			}
			upgradeTo("1")
			upgradeTo("2")

			// The repair of drift is an apply, too.
			s.edit("ConfigMap/found", `{"data": {"k": "new"}}`)
			s.edit("ConfigMap/main", `{"metadata": {"annotations": {"test/note": "edited"}}}`)
			beginRun(s)
			s.compare(test.created, s.createdDuring(func() { s.mustApply() }))

			s.compare("migrate", s.createdDuring(func() { upgradeTo("3") }))
			s.compare("new", s.mustLive("Job.batch/migrate").GetAnnotations()["test/note"])
		})
	}
}

func TestAGuardAgainstASecondInstallation(t *testing.T) {
	t.Parallel()
	// An upgrade does not even look.
	const guard = `{{ if and .Release.IsInstall (lookup "v1" "ServiceAccount" .Release.Namespace "app") }}{{ fail "already installed" }}{{ end }}
{{ if .Values.broken }}{{ fail "a real mistake" }}{{ end }}
{apiVersion: v1, kind: ServiceAccount, metadata: {name: app}}`
	template := guard + notedMap("main", "1") + hookJob("migrate", "pre-upgrade", "")
	r := newRig(t)
	s := r.chartStory("c", template)
	s.compare("main", s.createdDuring(func() { s.mustApply() }))

	s.remove("ConfigMap/main")
	s.compare("main", s.createdDuring(func() { s.mustApply() }))

	s.setValues(map[string]any{"broken": true})
	_, err := s.plan()
	s.wantError(err, "a real mistake")

	s.setValues(map[string]any{"other": true})
	s.compare("migrate", s.createdDuring(func() { s.mustApply() }))

	_, err = r.chartStory("second", template).plan()
	s.wantError(err, "already installed")
}

func TestAClusterWideResourceThatAChartDropsIsPruned(t *testing.T) {
	const lookup = `{{ $live := lookup "GROUP/v1" "Queue" "" "jobs" }}`
	s := newHelmRelease(t, "helm3", lookup+`{{ if not $live }}{apiVersion: GROUP/v1, kind: Queue, metadata: {name: jobs}}{{ end }}`+releasedMaps("app"))
	s.create(s.queueDefinition("Cluster", ""))
	s.mustApply()
	s.mustLive("Queue.GROUP/jobs")

	s.template(lookup + releasedMaps("app"))
	s.mustApply()
	s.compare(true, s.live("Queue.GROUP/jobs") == nil)
}
