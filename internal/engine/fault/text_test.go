package fault

import (
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

func TestDurationsAreSpelled(t *testing.T) {
	for text, want := range map[string]string{"10m": "10m", "1h": "1h", "90m": "1h30m", "1h0m5s": "1h0m5s", "1s": "1s", "100ms": "100ms"} {
		duration, err := time.ParseDuration(text)
		if err != nil {
			t.Fatal(err)
		}
		if got := phrase.ShortDuration(duration); got != want {
			t.Errorf("%s is spelled %s, want %s", text, got, want)
		}
	}
}
