package engine_test

import (
	"context"
	"errors"
	"net"
	"strings"
	"testing"
)

const noNameServer = "the stories have no name server"

// The engine first tries the name of a Service itself, as for the archives of Flux. No story may send such a name to
// the resolver of the machine. Names in the file of hosts, such as localhost, still resolve.
func init() {
	net.DefaultResolver = &net.Resolver{
		PreferGo: true,
		Dial:     func(context.Context, string, string) (net.Conn, error) { return nil, errors.New(noNameServer) },
	}
}

func TestStoriesAskNoNameServer(t *testing.T) {
	_, err := new(net.Dialer).DialContext(t.Context(), "tcp", "source-controller.flux-system.svc.cluster.local.:80")
	if err == nil || !strings.Contains(err.Error(), noNameServer) {
		t.Errorf("got %v, want the error of the stories' resolver", err)
	}
}
