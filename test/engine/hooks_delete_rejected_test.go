package engine_test

import (
	"strings"
	"testing"
)

func TestTheAdviceForARejectedDeleteHook(t *testing.T) {
	t.Parallel()
	advice := map[string]func(s *story, chart string){
		"a corrected manifest needs an apply first": func(s *story, chart string) {
			s.template(strings.Replace(chart, "kubernetes.io/tls", "Opaque", 1))
		},
		"apply skip_delete_hooks = true first": func(s *story, _ string) { s.component.SkipDeleteHooks = true },
	}
	for way, follow := range advice {
		for _, event := range []string{"pre-delete", "post-delete"} {
			t.Run(event+": "+way, func(t *testing.T) {
				t.Parallel()
				// A TLS Secret without data is invalid.
				chart := settings + "---\n{apiVersion: v1, kind: Secret, type: kubernetes.io/tls, " +
					"metadata: {name: tls, annotations: {helm.sh/hook: " + event + "}}}"
				s := newRig(t).chartStory("c", chart)
				s.mustApply()

				s.oneError(s.destroy(), "Secret/NAMESPACE/tls", "This is a "+event+" hook", way)
				// The hook has stopped the destroy.
				s.mustLive("Secret/component.c")
				s.compare(event == "pre-delete", s.live("ConfigMap/settings") != nil)

				follow(s, chart)
				s.mustApply()
				s.mustDestroy()
				for _, id := range []string{"ConfigMap/settings", "Secret/tls", "Secret/component.c"} {
					s.compare(true, s.live(id) == nil)
				}
			})
		}
	}
}
