package engine_test

import (
	"os"
	"strings"
	"testing"
)

func TestTheGuideRemovesOnlyTheRecordsOfAReleaseThatHasComeBack(t *testing.T) {
	s := newHelmRelease(t, "helm3", releasedMaps("app"))
	s.mustApply()
	uid := s.mustLive("ConfigMap/app").GetUID()
	s.must(s.upgrade("--take-ownership"))

	guide, err := os.ReadFile("../../templates/guides/argo-cd-and-flux.md.tmpl")
	s.must(err)
	command := s.advised(string(guide), "(kubectl .* owner=helm.*)")
	s.runAdvised(" " + strings.NewReplacer("shop", s.namespace, "name=web", "name=c").Replace(command))
	s.wantError(s.helm("uninstall", "c"), "not found")
	s.compare(uid, s.mustLive("ConfigMap/app").GetUID())
	s.wantNothingToDo()
}
