package acceptance

import (
	"io"
	"log"
	"net/http/httputil"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/client-go/rest"

	"github.com/kubewave/terraform-provider-component/test/servers/eks"
	"github.com/kubewave/terraform-provider-component/test/support/live"
	"github.com/kubewave/terraform-provider-component/test/support/tfcli"
)

// behindEKS puts the login of EKS in front of the cluster. The keys of its role last for the given time.
func (s *story) behindEKS(sessionLife time.Duration) *eks.Cloud {
	s.Helper()
	config, err := live.Config(s.kubeconfig)
	if err != nil {
		s.Fatal(err)
	}
	server, err := url.Parse(config.Host)
	if err != nil {
		s.Fatal(err)
	}
	proxy := httputil.NewSingleHostReverseProxy(server)
	proxy.FlushInterval, proxy.ErrorLog = -1, log.New(io.Discard, "", 0)
	proxy.Transport, err = rest.TransportFor(config)
	if err != nil {
		s.Fatal(err)
	}
	cloud := eks.Start(s.T, sessionLife, proxy)
	s.dir = s.dir.With(cloud.Environment()...)
	s.file("ca.pem", cloud.CA)
	s.provider(`host = "` + cloud.Host + `"
    cluster_ca_certificate = file("ca.pem")
    eks {
      cluster_name = "` + eks.ClusterName + `"
      region       = "` + eks.Region + `"
      role_arn     = "` + eks.Role + `"
    }`)
	return cloud
}

func TestAccComponentOutlastsItsEKSToken(t *testing.T) {
	const gate = "ConfigMap/NAMESPACE/gate"
	s := newStory(t, "eks")
	cloud := s.behindEKS(6 * time.Second)
	s.file("manifests/app.yaml", `
apiVersion: v1
kind: ConfigMap
metadata:
  name: gate
  annotations: {terraform-provider-component/ready-when: "has(object.data)"}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: later
  annotations: {terraform-provider-component/apply-order: "1"}
`)
	s.component()
	ended := make(chan tfcli.Result, 1)
	go func() {
		// An error shows in the exit code.
		result, _ := s.dir.With("TF_LOG=debug").Run(s.ctx, "apply", "-no-color", "-input=false", "-auto-approve")
		ended <- result
	}()
	s.eventually("the apply waits", func() bool { return len(ended) > 0 || s.exists(gate) })
	if before := cloud.Logins(); len(ended) == 0 {
		expired := slices.MaxFunc(before, func(a, b eks.Login) int { return a.Expires.Compare(b.Expires) }).Expires
		s.eventually("the wait has outlasted its token", func() bool {
			return len(ended) > 0 || slices.ContainsFunc(cloud.Logins(), func(login eks.Login) bool { return login.At.After(expired) })
		})
		s.expectGone("ConfigMap/NAMESPACE/later")
		s.set(gate, "open", "data", "state")
	}
	result := <-ended
	if result.ExitCode != 0 {
		t.Fatalf("the apply has failed:\n%s%s", result.Stdout, result.Stderr)
	}
	for _, secret := range []string{"k8s-aws-v1.", eks.UserSecret} {
		if strings.Contains(result.Stdout+result.Stderr, secret) {
			t.Errorf("the output or the log contains %q", secret)
		}
	}
	s.expectExists("ConfigMap/NAMESPACE/later")

	s.replace("provider.tf", "role/deployer", "role/other")
	s.expectSays(s.refused(), "The login to the cluster failed", "AccessDenied")
}
