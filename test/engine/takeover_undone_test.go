package engine_test

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine"
)

// undoneTakeover is a release with the ConfigMap "app". Its takeover has added objects and failed, and Helm has rolled back.
func undoneTakeover(t *testing.T, added string) helmRelease {
	s := newHelmRelease(t, "helm3", releasedMaps("app"))
	s.must(s.upgrade())
	s.importIt()
	s.template(added + releasedMaps("app") + withFailingPods(hookJob("check", "post-upgrade", "")))
	_, err := s.apply()
	s.wantError(err, "post-upgrade hook")
	s.must(s.helm("rollback", "c", "1"))
	return s
}

func TestUndoneTakeoverRemembersWhatItHasCreated(t *testing.T) {
	s := undoneTakeover(t, generatedLogin+releasedMaps("worker", "reused"))
	password := s.field("Secret/login", "data.password")
	s.remove("ConfigMap/reused")
	s.create(releasedMaps("reused")) // Somebody else has the name now.

	s.template(generatedLogin + releasedMaps("app"))
	s.importIt()
	s.wantSays(s.planWarnings(), "will delete 1 object of an unfinished run", "ConfigMap/NAMESPACE/worker")
	s.unannounced = []string{s.place("Secret/NAMESPACE/login")} // The state lacks it, as after a killed apply.
	s.compare("", s.takeOver())
	s.compare(true, s.live("ConfigMap/worker") == nil)
	s.compare(password, s.field("Secret/login", "data.password"))
	s.mustDestroy()
	s.compare(true, s.live("Job.batch/check") == nil)
	s.mustLive("ConfigMap/reused")
}

func TestDeletionSparesWhatHelmHasAddedSinceItsPlan(t *testing.T) {
	t.Parallel()
	for name, begin := range map[string]func(*testing.T) helmRelease{
		"after an undone takeover": func(t *testing.T) helmRelease { return undoneTakeover(t, releasedMaps("worker")) },
		"after an import": func(t *testing.T) helmRelease {
			s := newHelmRelease(t, "helm3", releasedMaps("app"))
			s.must(s.upgrade())
			s.importIt()
			s.refresh()
			return s
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := begin(t)
			s.template(releasedMaps("app", "added"))
			s.must(s.upgrade())
			warnings, err := s.runDeletion(s.Context(), engine.Deletion{
				Identity: s.identity(), Prior: *s.prior, Timeout: s.component.ReadyTimeout, Approved: s.planDelete(),
			})
			s.must(err)
			s.wantSays(text(warnings), "were not deleted", "ConfigMap/NAMESPACE/added")
			s.mustLive("ConfigMap/added")
			s.compare(true, s.live("ConfigMap/app") == nil && s.live("ConfigMap/worker") == nil)
		})
	}
}
