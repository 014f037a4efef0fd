package plugin

import (
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testcluster"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// asStranger sends some requests as a user without permissions.
type asStranger struct {
	next    http.RoundTripper
	applies func(path string) bool
}

func (s asStranger) RoundTrip(request *http.Request) (*http.Response, error) {
	if s.applies(request.URL.Path) {
		request = request.Clone(request.Context())
		request.Header.Set("Impersonate-User", "nobody")
	}
	return s.next.RoundTrip(request)
}

func TestListShowsWhatDestroyedComponentsHaveLeft(t *testing.T) {
	t.Parallel()
	kubeconfig := testcluster.Kubeconfig(t)
	p, out, _ := counted(t, kubeconfig, "")
	p.Namespace = newNamespace(t, p.Access)
	elsewhere := newNamespace(t, p.Access)
	for _, namespace := range []string{p.Namespace, elsewhere} {
		if err := install(t, p.Access, namespace, "web", failed); err != nil {
			t.Fatal(err)
		}
	}

	labels := p.Access.OwnerLabels()
	owners := map[string]component.Owner{
		"db-login":  component.NewOwner("cluster", p.Namespace, "db"),
		"nameless":  component.NewOwner("cluster", p.Namespace, "other"),
		"of-living": component.NewOwner("cluster", p.Namespace, "web"),
		"of-remote": component.NewOwner("cluster", elsewhere, "web"),
	}
	for name, owner := range owners {
		secret := testinput.Object("Secret/"+p.Namespace+"/"+name, testinput.Label(labels.LeftBy(), owner.Hash))
		secret.SetUID("")
		if _, err := p.Access.Cluster.Create(t.Context(), record.SecretType, secret, cluster.Persist); err != nil {
			t.Fatal(err)
		}
	}
	list := func() string {
		out.Reset()
		if err := p.List(t.Context()); err != nil {
			t.Fatal(err)
		}
		_, said, _ := strings.Cut(out.String(), "\n\n")
		return strings.NewReplacer(p.Namespace, "shop", labels.LeftSelector(owners["db-login"]), "DB",
			labels.LeftSelector(owners["nameless"]), "OTHER").Replace(said)
	}

	const want = `A component of unknown name no longer exists, and has left 1 object:
  Secret/shop/nameless
To list what it has left, run:
  kubectl get secret -n shop -l OTHER

Component shop/db no longer exists, and has left 1 object:
  Secret/shop/db-login
To list what it has left, run:
  kubectl get secret -n shop -l DB
`
	if diff := cmp.Diff(want, list()); diff != "" {
		t.Error(diff)
	}

	// This user may list neither PVCs nor the records of other namespaces.
	config, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	if err != nil {
		t.Fatal(err)
	}
	config.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return asStranger{next, func(path string) bool {
			return path == "/api/v1/secrets" || strings.HasSuffix(path, "/persistentvolumeclaims")
		}}
	})
	limited, err := cluster.New(config, "test")
	if err != nil {
		t.Fatal(err)
	}
	p.Access.Connect(limited)

	said := list()
	for _, part := range []string{
		"Component shop/db no longer exists", "has no record in this namespace, and has left 1 object:\n  Secret/shop/of-remote",
		"could not be listed: PersistentVolumeClaim.",
	} {
		if !strings.Contains(said, part) {
			t.Errorf("%q is missing in:\n%s", part, said)
		}
	}
}
