package engine_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
)

func TestWarningsOfTheServer(t *testing.T) {
	t.Parallel()
	s := newRigWith(t, engine.Options{CacheDir: t.TempDir()}).story("app", `
{apiVersion: v1, kind: Endpoints, metadata: {name: old}}
---
{apiVersion: v1, kind: Secret, metadata: {name: tls}, type: kubernetes.io/tls, stringData: {tls.crt: no-certificate, tls.key: no-private-key}}
`)
	// The second plan must not skip the dry runs that have passed with a warning.
	for i, warnings := range [][]fault.Warning{s.mustPlan().Checked.Warnings, s.mustPlan().Checked.Warnings, s.mustApply().Warnings} {
		for _, want := range []string{
			"The API server warns about 2 objects", "/old: v1 Endpoints is deprecated", "/tls: the server's message is omitted",
		} {
			if strings.Count(fmt.Sprint(warnings), want) != 1 {
				t.Errorf("step %d: got %v, want %q once", i, warnings, want)
			}
		}
	}
}
