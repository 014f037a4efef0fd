package provider

import (
	"net/url"
	"syscall"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/connect"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/provider/config"
)

func TestOnlyASilentClusterIsForgotten(t *testing.T) {
	t.Parallel()
	access, refused := session.New(session.Options{}), &url.Error{Op: "Get", Err: syscall.ECONNREFUSED}
	for name, c := range map[string]struct {
		err  error
		want bool
	}{
		"the cluster does not answer":            {access.ConnectionError(refused), true},
		"the server of a source does not answer": {&fault.InputError{Field: "source", Err: refused}, false},
		"the login fails":                        {access.ConnectionError(&url.Error{Op: "Get", Err: &connect.LoginError{}}), false},
		"nothing fails":                          {nil, false},
	} {
		forgetful := &providerData{settings: &config.Settings{OnUnreachable: config.UnreachableForgets}}
		if got := forgetful.forgetsUnreachable(c.err); got != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
