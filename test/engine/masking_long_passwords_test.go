package engine_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

func TestLengthDoesNotChangeWhatIsHidden(t *testing.T) {
	t.Parallel()
	const secret = "---\n{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: PASSWORD}}"
	for name, c := range map[string]struct{ line, beside string }{
		"a sample":       {line: "# adminPassword: PASSWORD"},
		"a URL":          {line: "url: redis://:PASSWORD@cache"},
		"a known secret": {line: "login PASSWORD", beside: secret},
		"a private key":  {line: "-----BEGIN PRIVATE KEY-----\nhunter\nPASSWORD\n-----END PRIVATE KEY-----"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", "")
			// The words of inline files are not public.
			write := func(replicas, password string) {
				manifests := strings.ReplaceAll(withLongFile("replicas: "+replicas+"\n"+c.line)+c.beside, "PASSWORD", password)
				folder := t.TempDir()
				s.must(os.WriteFile(filepath.Join(folder, "all.yaml"), []byte(manifests), 0o600))
				s.component.Source = source.Directory{Path: folder}
			}
			write("1", "hunter2-Zq9x")
			s.component.Hidden.Inputs = func() []redact.Input { return nil }
			s.mustApply()
			s.refresh()
			s.wantOmits(fmt.Sprint(s.prior.Private), "hunter2")

			write("2", "hunter2-Zq9x")
			s.compare(s.place("ConfigMap/NAMESPACE/long\n  .data.file:\n    - replicas: 1\n    + replicas: 2\n"), s.unrefreshedDetails())

			write("2", "hunter3-Hv3m")
			details := s.unrefreshedDetails()
			s.wantSays(details, "+ replicas: 2", "changes, but the text is hidden")
			s.wantOmits(details, "hunter", "Masked")
		})
	}
}
