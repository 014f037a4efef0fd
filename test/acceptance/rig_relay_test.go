package acceptance

import (
	"context"
	"fmt"
	"strings"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/go-plugin"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6/tf6server"

	"github.com/kubewave/terraform-provider-component/internal/provider"
)

// relayedBy lets all further commands use a provider in this process, behind a relay that can change their requests.
func (s *story) relayedBy(relay func(tfprotov6.ProviderServer) tfprotov6.ProviderServer) {
	s.Helper()
	// This process has another working directory than the CLI.
	s.file("main.tf", strings.ReplaceAll(string(contentOf(s.path, "main.tf")), `"./`, `"`+s.path+"/"))

	server := relay(provider.Server("test", &provider.Shutdown{})())
	ctx, stop := context.WithCancel(s.ctx)
	s.Cleanup(stop)

	started, failed := make(chan *plugin.ReattachConfig), make(chan error, 1)
	go func() {
		failed <- tf6server.Serve("kubewave/component", func() tfprotov6.ProviderServer { return server },
			tf6server.WithDebug(ctx, started, make(chan struct{})), tf6server.WithGoPluginLogger(hclog.NewNullLogger()),
			tf6server.WithLoggingSink(s.T), tf6server.WithoutLogStderrOverride())
	}()

	select {
	case err := <-failed:
		s.Fatalf("the provider has not started: %v", err)
	case at := <-started:
		s.dir = s.dir.With(fmt.Sprintf(`TF_REATTACH_PROVIDERS={"kubewave/component": {"Protocol": %q, "ProtocolVersion": %d, `+
			`"Pid": %d, "Test": true, "Addr": {"Network": %q, "String": %q}}}`,
			at.Protocol, at.ProtocolVersion, at.Pid, at.Addr.Network(), at.Addr.String()))
	}
}
