package wait

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
)

func TestPosition(t *testing.T) {
	for want, options := range map[string]Options{
		"4 of 5 objects ready":                    {Wave: progress.Wave{Number: 1, Total: 1, Objects: 5}},
		"wave 2 of 3: 1 of 5 objects ready":       {Wave: progress.Wave{Number: 2, Total: 3, Objects: 5}, Later: 3},
		"waiting for the pre-install hook 1 of 2": {Wave: progress.Wave{Event: "pre-install", Number: 1, Total: 2}},
		"rollback: 1 of 2 objects ready":          {OutwaitFailures: true},
	} {
		if got := progressText(options, 2, 1); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
