package engine_test

import (
	"context"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// A pipeline has no terminal, so only the log can tell it why an apply waits.
func TestTheLogOfAWaitNamesThePodsAndTheirCauses(t *testing.T) {
	t.Parallel()
	const secret = "heron-4711"
	causes := regexp.MustCompile(`waiting for 2: Deployment.apps/\S+/api \(.+; pod api-\S+ container main ended with exit code .+, ` +
		`Deployment.apps/\S+/web \(.+; pod web-\S+ (ImagePullBackOff|ErrImagePull) \((app:)?\(sensitive\)\)\)$`)

	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var last atomic.Pointer[string]
	last.Store(new(""))
	log := func(_ context.Context, line string) {
		if strings.Contains(line, "waiting for") {
			last.Store(&line)
		}
		if causes.MatchString(line) {
			cancel()
		}
	}

	web := troubledWorkload("Deployment", "cluster.test/fail: image-pull")
	web = strings.Replace(web, "image: app", "image: 'app:{{ .Values.tag }}'", 1)
	api := strings.ReplaceAll(troubledWorkload("Deployment", "cluster.test/fail: crash-loop"), "web", "api")
	s := newRigWith(t, engine.Options{Settings: session.Options{Progress: log}}).chartStory("c", web+"\n---\n"+api)
	s.component.Sensitive = map[string]any{"tag": secret}
	s.component.ReadyTimeout = time.Minute

	_, err := s.applyApproved(ctx, s.mustPlan())
	s.wantError(err)
	if line := *last.Load(); !causes.MatchString(line) {
		t.Errorf("the last line of the wait is %q", line)
	}
}
