package acceptance

import (
	"hash/crc32"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/testcluster"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
	"github.com/kubewave/terraform-provider-component/test/support/shopchart"
)

// A chart of our own has the life of the public charts under each circumstance. It waits for its workloads, and its users have
// only the role admin, or the Roles that the guide prints.
func TestAccLifeUnderCircumstances(t *testing.T) {
	testneed.Slow(t)
	acceptance(t)
	seeds := testneed.Seeds(2, 1)
	seed := seeds[len(seeds)-1]
	for _, c := range []circumstance{namespaceAdmin, readerPlans, failingRequests} {
		t.Run(string(c), func(t *testing.T) {
			extras := lifeExtras{reinstalls: true, dice: rand.New(rand.NewPCG(seed, 0))}
			l := drawLife(newStory(t, "life"), "shop", seed, extras, newLivesReport())
			l.circumstances, l.past, l.moved, l.alone, l.waits = []circumstance{c}, pastHealthy, false, false, true
			chart, err := shopchart.Write(t.TempDir())
			l.succeeds(err)
			l.live([]corpusSetup{{variant: "default", first: chart, chart: chart}})
			l.expectOmits(l.warned, "permission")
		})
	}
}

// drawCircumstances prefers the admin of a namespace, because Helm lets that user install only a quarter of the charts.
func drawCircumstances(name string, seed uint64) []circumstance {
	dice := rand.New(rand.NewPCG(uint64(crc32.ChecksumIEEE([]byte(name))), seed))
	other := []circumstance{readerPlans, failingRequests}[dice.IntN(2)]
	if dice.IntN(4) == 0 {
		return []circumstance{other}
	}
	return []circumstance{namespaceAdmin, other}
}

// liveTwin runs the twin as the user of the life. If Helm needs more than a namespace, the life keeps its values, and
// takes its next circumstance.
func (l *life) liveTwin() (twinResults, error) {
	l.helmUser, l.needs = l.kubeconfig, footprint{}
	if l.circumstances[0] == namespaceAdmin {
		for _, definition := range l.prepared {
			l.needs.kinds = append(l.needs.kinds, schema.ParseGroupResource(definition.name))
		}
		l.helmUser = l.tenantUser(l.needs)
	}
	twin, err := l.withHelm()
	l.vacate()
	if err == nil || len(l.circumstances) == 1 || !strings.Contains(err.Error(), " is forbidden: ") {
		return twin, err
	}
	l.Logf("Helm fails as %s: %v", l.circumstances[0], err)
	l.circumstances = l.circumstances[1:]
	return l.liveTwin()
}

// noteNeeds extends the guide's Roles for an object that a public chart has created.
func (l *life) noteNeeds(created testcluster.Write, o trackedObject) {
	if !l.alone || l.circumstances[0] != readerPlans {
		return
	}
	l.needs.clusterWide = l.needs.clusterWide || created.Namespace != l.namespace
	if kind := schema.ParseGroupResource(created.Resource); !slices.Contains(l.needs.kinds, kind) {
		l.needs.kinds = append(l.needs.kinds, kind)
	}
	switch o.kind {
	case "CustomResourceDefinition":
		l.needs.kinds = append(l.needs.kinds, schema.ParseGroupResource(o.name))
	case "Role":
		if found := l.read(o); found != nil {
			var role rbacv1.Role
			l.succeeds(runtime.DefaultUnstructuredConverter.FromUnstructured(found.Object, &role))
			l.needs.grants = append(l.needs.grants, role.Rules...)
		}
	}
}
