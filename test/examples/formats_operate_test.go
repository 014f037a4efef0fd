package examples_test

import (
	"strings"
	"time"

	"k8s.io/client-go/tools/clientcmd"

	identity "github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/connect"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/follow"
	"github.com/kubewave/terraform-provider-component/internal/engine/operate"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/plugin"
)

// firstFormatWithTests is the first one whose records have the test hooks and the values.
const firstFormatWithTests = 8

// partOfSecret is a word of the sensitive value in the fixtures.
const partOfSecret = "really"

// expectOperable uses the plugin and the action component_test before any apply has migrated the records.
func (f fixture) expectOperable() {
	config, err := clientcmd.BuildConfigFromFlags("", f.kubeconfig)
	must(f.t, err)
	connect.Tune(config)
	connection, err := cluster.New(config, "test")
	must(f.t, err)
	var out strings.Builder
	p := &plugin.Plugin{Access: session.New(session.Options{}), Namespace: f.namespace, Out: &out}
	p.Access.Connect(connection)
	expect := func(err error, want string) {
		f.t.Helper()
		if said := strings.Join(strings.Fields(out.String()), " "); err != nil || !strings.Contains(said, want) ||
			strings.Contains(said, partOfSecret) {
			f.t.Errorf("want %q and no secret; got %v\n%s", want, err, &out)
		}
		out.Reset()
	}
	expect(p.Status(f.ctx, "shop", plugin.StatusOptions{Watch: true, Timeout: time.Minute}), "revision 1: Ready")
	expect(p.List(f.ctx), "shop Ready Healthy 1")
	expect(p.History(f.ctx, "shop"), "Z Ready")

	if f.format.number >= firstFormatWithTests {
		expect(p.Values(f.ctx, "shop"), "colour: red")
		return
	}

	if err := p.Values(f.ctx, "shop"); err == nil || !strings.Contains(err.Error(), "Apply any change") {
		f.t.Errorf("the values are unknown, but their result is %v\n%s", err, &out)
	}
	rec, err := follow.Load(f.ctx, p.Access, identity.Identity{Namespace: f.namespace, Name: "shop"})
	must(f.t, err)
	if _, err := (operate.Operator{Access: p.Access, Record: rec}).Test(f.ctx); err == nil || !strings.Contains(err.Error(), "Apply any change") {
		f.t.Errorf("the tests are unknown, but their result is %v", err)
	}
}
