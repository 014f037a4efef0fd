package engine_test

import (
	"maps"
	"slices"
	"strings"
	"testing"
)

func TestATakeoverStoresLongTextsOnceItHasFinished(t *testing.T) {
	files := func(access string) string {
		file := func(line string) string { return longFile(line + "\nallow " + access) }
		return "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: long}, data: {" +
			"proxy: " + file("serve {{ .Values.host }}") + ", " +
			"declared: " + file("licence {{ .Values.licence }}") + ", " +
			"guessed: " + file("password = hunter2") + "}}\n"
	}
	migrate := hookJob("migrate", "pre-upgrade", "")
	s := newHelmRelease(t, "helm3", files("nobody"))
	stored := func() string { return strings.Join(slices.Collect(maps.Values(s.prior.Private.LongTexts)), "") }

	s.must(s.upgrade("--set", "host=front.example,licence=first-4711"))
	s.importIt()
	s.component.Values = map[string]any{"host": "front.example"}
	s.component.Sensitive = map[string]any{"licence": "first-4711"}

	// The apply fails before it reaches the ConfigMap.
	s.template(files("the office") + withFailingPods(migrate))
	s.wantOmits(s.planText(), "front.example")
	_, err := s.apply()
	s.wantError(err, "pre-upgrade hook")
	s.refresh()
	s.compare(0, len(stored()))

	// The apply fails after it has written the ConfigMap.
	s.template(files("the office") + migrate + withFailingPods(hookJob("check", "post-upgrade", "")))
	_, err = s.apply()
	s.wantError(err, "post-upgrade hook")
	s.compare(0, len(stored()))
	s.wantOmits(s.planText(), "front.example")
	s.compare(0, len(stored()))

	s.template(files("the office"))
	s.mustApply()
	s.wantOmits(stored(), "licence", "hunter2")

	s.template(files("everybody"))
	details := s.plannedDetails()
	s.wantSays(details, ".data.proxy: serve front.example - allow the office + allow everybody")
	s.wantOmits(details, "licence", "hunter2")
}
