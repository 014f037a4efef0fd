package engine_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/release"
)

// takeoverWithoutRecord is a release whose takeover was killed right after it had marked the release, so that no
// object has the ownership labels. Then the record is lost.
func takeoverWithoutRecord(t *testing.T, template string) helmRelease {
	s := newHelmRelease(t, "helm3", template)
	s.must(s.upgrade())
	s.importIt()
	s.refresh()

	before := s.prior
	s.wire.refuseAfter(func(q request) bool { return q.writes() && strings.HasSuffix(q.path, ".c.v1") })
	s.compare(true, s.dies() != nil)
	s.prior = before // A killed run returns no state.
	s.compare("uninstalled", s.mustLive(releaseSecret).GetLabels()["status"])
	s.remove(serverRecord)
	return s
}

func TestATakeoverEndsWithoutItsRecord(t *testing.T) {
	t.Parallel()
	t.Run("in an apply", func(t *testing.T) {
		s := takeoverWithoutRecord(t, generatedLogin+releasedMaps("app", "leaves"))
		password := s.serverPassword()

		s.template(generatedLogin + releasedMaps("app"))
		s.wantSays(s.planWarnings(), "will delete 1 object of an unfinished run", "ConfigMap/NAMESPACE/leaves",
			"(Secret/NAMESPACE/sh.helm.release.v1.c.*) are deleted")
		s.mustApply()
		s.compare(password, s.serverPassword())
		s.compare(true, s.live("ConfigMap/leaves") == nil && s.live(releaseSecret) == nil)
	})
	t.Run("in a destroy", func(t *testing.T) {
		s := takeoverWithoutRecord(t, releasedMaps("app"))
		s.must(s.destroyWithoutRecord())
		s.compare(true, s.live("ConfigMap/app") == nil && s.live(releaseSecret) == nil)
	})
	t.Run("if only the release is left", func(t *testing.T) {
		s := takeoverWithoutRecord(t, releasedMaps("app"))
		s.remove("ConfigMap/app")
		s.must(s.destroyWithoutRecord())
		s.compare(true, s.live(releaseSecret) == nil)
	})
}

func TestATakeoverWithoutItsRecordPrintsNoValueOfTheRelease(t *testing.T) {
	const settings = `{apiVersion: v1, kind: ConfigMap, metadata: {name: app}, data: {token: "{{ .Values.token }}"}}`
	s := newHelmRelease(t, "helm3", settings)
	s.must(s.upgrade("--set", "token=k8Jq2mXw9Zr4"))
	s.importIt()
	s.template(strings.Replace(settings, "{{ .Values.token }}", "k8Jq2mXw9Zr4", 1) + failingLater)
	_, err := s.apply()
	s.wantError(err, "Job.batch/NAMESPACE/check")
	s.remove(serverRecord)

	s.template(strings.Replace(settings, "{{ .Values.token }}", "another", 1))
	said := s.planText()
	s.wantSays(said, "token")
	s.wantOmits(said, "k8Jq2mXw9Zr4")
}

func TestAReleaseWithoutTheMarkOfTheComponentStays(t *testing.T) {
	t.Parallel()
	t.Run("Helm has taken it back", func(t *testing.T) {
		s := takeoverWithoutRecord(t, releasedMaps("app"))
		s.must(s.helm("rollback", "c", "1"))

		// As with a record, the component is an imported release again, and a plan announces its takeover.
		s.compare("1 to take over", s.mustPlan().Preview.Planned.Summary)
		s.compare(record.StatusHelmRelease, s.prior.Status)
		s.must(s.helm("status", "c"))
	})
	t.Run("the user has uninstalled it", func(t *testing.T) {
		s := takeoverWithoutRecord(t, releasedMaps("app"))
		s.must(s.helm("rollback", "c", "1"))
		s.must(s.helm("uninstall", "c", "--keep-history"))
		s.wantReleaseStays()
	})
	t.Run("another component has marked it", func(t *testing.T) {
		s := takeoverWithoutRecord(t, releasedMaps("app"))
		s.must(s.helm("rollback", "c", "1"))
		s.must(release.MarkTakenOver(s.Context(), s.others, s.namespace, "c", s.namespace+"/c2"))
		s.wantReleaseStays()
	})
	t.Run("it is in another cluster", func(t *testing.T) {
		s := takeoverWithoutRecord(t, releasedMaps("app"))
		s.elsewhere(engine.Options{})
		s.engine.Access().Options.AllowClusterChange = true
		s.wantReleaseStays()
	})
}

// wantReleaseStays checks that neither a deletion nor an apply changes the release. Both begin with the same state,
// without a refresh, so that it still names the release.
func (s helmRelease) wantReleaseStays() {
	s.Helper()
	before := s.versions(releaseSecret)
	_, err := s.runDeletion(s.Context(), engine.Deletion{Identity: s.identity(), Prior: *s.prior, Timeout: patience})
	s.must(err)

	s.template(releasedMaps("other"))
	_, err = s.execute(s.Context(), nil)
	s.must(err)
	s.compare(before, s.versions(releaseSecret))
}

func TestADestroyKeepsTheRecordUntilTheReleaseIsGone(t *testing.T) {
	s := newHelmRelease(t, "helm3", releasedMaps("app"))
	s.must(s.upgrade())
	s.importIt()
	s.wire.refuseAfter(func(q request) bool { return q.method == http.MethodDelete && strings.HasSuffix(q.path, ".c.v1") })
	s.compare(true, s.destroy() != nil)
	s.compare(true, s.live(releaseSecret) == nil && s.live(serverRecord) != nil)

	s.wire.refuseAfter(nil)
	s.mustDestroy()
	s.compare(true, s.live(serverRecord) == nil)
}

func TestAnImportOffersNoUninstalledRelease(t *testing.T) {
	s := newHelmRelease(t, "helm3", releasedMaps("app"))
	s.must(s.upgrade())
	_, err := s.engine.Import(s.Context(), s.identity())
	s.wantError(err, "helm:NAMESPACE/c")

	s.must(s.helm("uninstall", "c", "--keep-history"))
	_, err = s.engine.Import(s.Context(), s.identity())
	s.wantError(err, "does not exist")
	s.wantOmits(err.Error(), "helm:")
}

// Terraform drops private state if the provider dies during an update.
func TestADestroyNeedsNeitherRecordNorPrivateState(t *testing.T) {
	s := newHelmRelease(t, "helm3", releasedMaps("app"))
	s.must(s.upgrade())
	s.importIt()
	s.template(releasedMaps("app") + failingLater)
	_, err := s.apply()
	s.wantError(err, "Job.batch/NAMESPACE/check")
	s.remove(serverRecord)
	s.prior.Private = record.Private{}

	s.must(s.destroyWithoutRecord())
	s.compare(true, s.live("ConfigMap/app") == nil && s.live(releaseSecret) == nil)
}
