package engine_test

import (
	"strings"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
)

// failureEvents returns the messages of the warnings about the record.
func (s *story) failureEvents() string {
	s.Helper()
	events, err := s.others.List(s.Context(), cluster.EventType, s.namespace, "")
	s.must(err)
	var said strings.Builder
	for _, event := range events {
		message, _ := event.Object["message"].(string)
		if strings.HasPrefix(event.GetName(), "component.") && event.Object["type"] == "Warning" {
			said.WriteString(message + "\n")
		}
	}
	return said.String()
}

func TestTheCauseOfAFailedApplyIsKept(t *testing.T) {
	t.Parallel()
	pods := func(failure string) string {
		return "metadata: {labels: {app: shop}, annotations: {cluster.test/log: last-words, cluster.test/fail: " + failure + "}}"
	}
	shop := func(failure string) string {
		return "---\n{apiVersion: apps/v1, kind: Deployment, metadata: {name: shop}, spec: {selector: {matchLabels: {app: shop}}, template: {" +
			pods(failure) + ", spec: {containers: [{name: c, image: app}]}}}}"
	}
	hook := "---\n{apiVersion: batch/v1, kind: Job, metadata: {name: migrate, annotations: {helm.sh/hook: pre-upgrade}}, " +
		"spec: {backoffLimit: 0, template: {" + pods("exit") + ", spec: {restartPolicy: Never, containers: [{name: c, image: app}]}}}}"
	for name, test := range map[string]struct {
		policy          component.NotReadyPolicy
		manifests, want string
	}{
		"a crash is rolled back": {component.NotReadyRollsBack, shop("crash-loop"), "Deployment shop: CrashLoopBackOff"},
		"an image is missing":    {component.NotReadyIsError, shop("image-pull"), "Deployment shop: ImagePullBackOff"},
		"a hook fails":           {component.NotReadyIsError, hook, "Job migrate: BackoffLimitExceeded"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("c", settings)
			s.component.OnNotReady, s.component.PodFailureTimeout = test.policy, time.Second
			s.mustApply()
			s.template(settings + test.manifests)
			_, err := s.apply()
			s.wantError(err)
			s.compare(test.want, s.record().LastCause())
			for _, said := range []string{fault.Headline(err), s.failureEvents()} {
				if !strings.Contains(said, test.want) || strings.Contains(said, "last-words") {
					t.Errorf("want the cause %q without the log, got %q", test.want, said)
				}
			}

			s.template(configMap("corrected"))
			s.mustApply()
			rec := s.record()
			s.compare([]string{test.want, ""}, []string{rec.History[1].Cause, rec.LastCause()})
		})
	}
}
