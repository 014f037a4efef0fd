package acceptance

import (
	"crypto/sha256"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testcluster"
	"github.com/kubewave/terraform-provider-component/test/support/tfcli"
)

// dataPromise checks that the applies and destroys of a story delete only data that their plans have named.
type dataPromise struct {
	*testing.T
	namespace string
	mu        sync.Mutex
	// kubeconfigs are those of the clusters that the story uses.
	kubeconfigs []string
	// saved has a savedPlan for the digest of each plan file, because stories copy these files.
	saved sync.Map
	// lost has the losses of the last apply for each [site].
	lost sync.Map
}

// site is the folder of a configuration, and one of its clusters.
type site struct{ dir, kubeconfig string }

// lostAt returns the data that the last apply has cost.
func (p *dataPromise) lostAt(at site) []testcluster.Loss {
	known, _ := p.lost.Load(at)
	losses, _ := known.([]testcluster.Loss)
	return losses
}

// savedPlan is what a plan has printed, and the data that it has named in each cluster.
type savedPlan struct {
	printed  string
	approved map[string]testcluster.Approval
}

// include adds a cluster to those that are checked.
func (p *dataPromise) include(kubeconfig string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !slices.Contains(p.kubeconfigs, kubeconfig) {
		p.kubeconfigs = append(p.kubeconfigs, kubeconfig)
	}
}

func (p *dataPromise) clusters() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.kubeconfigs)
}

// watch begins the check in all clusters. The function that ends it gets the approval for each kubeconfig.
func (p *dataPromise) watch(dir, mentions string) func(approved func(string) testcluster.Approval) {
	watches := map[string]*testcluster.DataWatch{}
	for _, kubeconfig := range p.clusters() {
		scope := testcluster.Scope{Kubeconfig: kubeconfig, Namespace: p.namespace, Mentions: mentions}
		watches[kubeconfig] = testcluster.WatchData(p.T, scope)
	}
	return func(approved func(string) testcluster.Approval) {
		for kubeconfig, watch := range watches {
			p.lost.Store(site{dir, kubeconfig}, watch.ExpectNamedLosses(p.T, approved(kubeconfig)))
		}
	}
}

// observer checks the commands that run in a folder.
func (p *dataPromise) observer(path string) tfcli.Observer {
	return func(_ *tfcli.Dir, args []string) func(tfcli.Result) {
		dir := path
		if below, ok := strings.CutPrefix(args[0], "-chdir="); ok {
			dir, args = filepath.Join(path, below), args[1:]
		}
		if args[0] == "apply" || args[0] == "destroy" {
			return p.beforeApply(dir, args[len(args)-1])
		}
		return func(result tfcli.Result) {
			for _, arg := range args {
				if file, ok := strings.CutPrefix(arg, "-out="); ok {
					p.save(contentOf(dir, file), result.Stdout)
				}
			}
		}
	}
}

// contentOf returns the content of a file; nil if it cannot be read.
func contentOf(dir, file string) []byte {
	if !filepath.IsAbs(file) {
		file = filepath.Join(dir, file)
	}
	content, _ := os.ReadFile(file)
	return content
}

func (p *dataPromise) save(file []byte, printed string) {
	plan := savedPlan{printed: printed, approved: map[string]testcluster.Approval{}}
	for _, kubeconfig := range p.clusters() {
		plan.approved[kubeconfig] = testcluster.Approve(p.T, kubeconfig, printed)
	}
	p.saved.Store(sha256.Sum256(file), plan)
}

// beforeApply begins the check of an apply or a destroy, whose last argument may be a saved plan.
func (p *dataPromise) beforeApply(dir, lastArgument string) func(tfcli.Result) {
	state := string(contentOf(dir, "terraform.tfstate"))
	if file := contentOf(dir, lastArgument); file != nil {
		known, _ := p.saved.Load(sha256.Sum256(file))
		plan, _ := known.(savedPlan)
		check := p.watch(dir, state+plan.printed)
		return func(tfcli.Result) {
			check(func(kubeconfig string) testcluster.Approval { return plan.approved[kubeconfig] })
		}
	}
	check := p.watch(dir, state)
	// With -auto-approve, Terraform prints the warnings of the plan at the end, among those of the apply.
	// So only a saved plan can show that the second plan names no further data.
	return func(result tfcli.Result) {
		check(func(string) testcluster.Approval { return testcluster.NamedLosses(result.Stdout) })
	}
}
