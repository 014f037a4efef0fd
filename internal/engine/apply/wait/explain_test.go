package wait

import (
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
)

func TestWhenAnErrorBlamesTheObjectsOwnTimeout(t *testing.T) {
	for name, c := range map[string]struct {
		own, timeLeft time.Duration
		want          bool
	}{
		"it has passed":                     {time.Minute, -time.Second, true},
		"another object has ended the wait": {time.Minute, time.Hour, false},
		"the object has none":               {0, -time.Second, false},
	} {
		target := targetOf(testchange.Of(decide.Create, web))
		target.Change.Policies.ReadyTimeout = c.own
		target.Deadline = time.Now().Add(c.timeLeft)
		if got := ownTimeoutRemark(offlineWaiter().Access, target); (got != "") != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}
