package engine_test

import (
	"os"
	"path/filepath"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/testcluster"
	"github.com/kubewave/terraform-provider-component/internal/testcorpus"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// cheapPair is the pair of chart versions that also runs without the long tests.
const cheapPair = "aws-load-balancer-controller"

// TestChartVersionsUpAndDown upgrades public charts and takes them back, in a cluster of their own. Each
// next plan is empty, and the custom resources of a user keep their values. The long run upgrades once more,
// and takes the same steps with Helm in another cluster.
func TestChartVersionsUpAndDown(t *testing.T) {
	archives, err := filepath.Glob(filepath.Join(testcorpus.Versions(t), "*", "old.tgz"))
	if err != nil || len(archives) == 0 {
		t.Fatalf("no pairs of charts: %v", err)
	}
	t.Parallel()
	kubeconfig, ran := testcluster.Start(t), 0
	clusterOfHelm := ""
	if testneed.IsLong() {
		clusterOfHelm = testcluster.Start(t)
	}
	for _, archive := range archives {
		folder := filepath.Dir(archive)
		if name := filepath.Base(folder); name == cheapPair || testneed.IsLong() {
			ran++
			t.Run(name, func(t *testing.T) { newRigIn(t, kubeconfig, engine.Options{}).upAndDown(folder, clusterOfHelm) })
		}
	}
	if ran == 0 {
		t.Errorf("the pair %s is missing", cheapPair)
	}
}

// upAndDown takes the steps for the charts in a folder. clusterOfHelm is a kubeconfig, or empty to leave Helm out.
func (r *rig) upAndDown(folder, clusterOfHelm string) {
	read := func(name string) []byte {
		content, err := os.ReadFile(filepath.Join(folder, name))
		if err != nil {
			r.Fatal(err)
		}
		return content
	}
	s := r.story(filepath.Base(folder), "")
	if err := yaml.Unmarshal(read("values.yaml"), &s.component.Values); err != nil {
		r.Fatal(err)
	}
	// No controller runs that would give these objects a status.
	s.component.ReadyWhen = component.Conditions{"Gateway.*/*/*": "true", "Gateway.*/*": "true", "GatewayClass.*/*": "true"}
	var twin *helmTwin
	if clusterOfHelm != "" {
		twin = newHelmTwin(s, clusterOfHelm, folder)
	}
	install := func(archive string) {
		s.component.Source = source.HelmChart{Path: filepath.Join(folder, archive)}
		if reason := s.loosen(r); reason != "" {
			r.Fatalf("%s: %s", archive, reason)
		}
		s.wantOmits(s.planWarnings(), "would be lost", "not all checked", podsDropped, balancerLost, keepsOldTime, lacksOwnDependency)
		s.mustApply()
		if twin != nil {
			twin.follow(archive)
		}
	}
	install("old.tgz")
	specs := map[string]any{}
	if exists(filepath.Join(folder, "instances.yaml")) {
		for _, instance := range r.create(string(read("instances.yaml"))) {
			specs[object.IDOf(instance).String()] = instance.Object["spec"]
		}
	}
	install("new.tgz")
	install("old.tgz")
	for id, spec := range specs {
		r.compare(spec, r.mustLive(id).Object["spec"])
	}
	if twin != nil {
		install("new.tgz")
	}
}
