// Package schemaserver saves one start of the provider in most commands of the CLI.
//
// Terraform first starts the provider only to read its schema, and then once more for each validation, plan and apply.
// These starts take a third of the stories' time. So a launcher leads the first one of each command to a server in the
// process of the test. All others run the real program.
package schemaserver

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6/tf6server"
	"google.golang.org/grpc"

	"github.com/kubewave/terraform-provider-component/internal/provider"
	"github.com/kubewave/terraform-provider-component/test/support/tfcli"
)

// Install is [tfcli.BuildProvider] with the launcher in the provider's place. The server runs until the process ends.
func Install(ctx context.Context, root, dir string) error {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}

	provider.LimitLogs()
	server := grpc.NewServer(grpc.UnaryInterceptor(onlySchemas))
	plugin := tf6server.GRPCProviderPlugin{
		Name:         "registry.terraform.io/kubewave/component",
		GRPCProvider: provider.Server("test", &provider.Shutdown{}),
	}
	if err := plugin.GRPCServer(nil, server); err != nil {
		return err
	}
	go func() { _ = server.Serve(listener) }() // If it fails, each command does.

	return errors.Join(
		tfcli.BuildProvider(ctx, root, filepath.Join(dir, "real")),
		tfcli.Build(ctx, filepath.Join(root, "test/support/schemaserver/launcher"), dir, "terraform-provider-component"),
		os.WriteFile(filepath.Join(dir, "real", "schema-address"), []byte(listener.Addr().String()), 0o600),
	)
}

// onlySchemas fails the command if the CLI expects more of its first provider.
func onlySchemas(ctx context.Context, req any, info *grpc.UnaryServerInfo, handle grpc.UnaryHandler) (any, error) {
	if method := path.Base(info.FullMethod); !strings.HasPrefix(method, "Get") {
		return nil, fmt.Errorf("the test's server for schemas has got the request %s", method)
	}
	return handle(ctx, req)
}
