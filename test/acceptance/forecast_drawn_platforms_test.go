package acceptance

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
	"github.com/kubewave/terraform-provider-component/test/support/printed"
)

// Components and the real helm_release install, change and destroy the same random charts, with the same result.
func TestAccDrawnPlatforms(t *testing.T) {
	testneed.Slow(t)
	acceptance(t)
	for _, seed := range testneed.Seeds(100, 1, 2, 3) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { drawPlatform(seed).live(newStory(t, "drawn")) })
	}
}

// The same holds during a migration, while a helm_release still installs what the components ask for.
func TestAccDrawnPlatformsBesideHelm(t *testing.T) {
	testneed.Slow(t)
	acceptance(t)
	for _, seed := range testneed.Seeds(50, 1, 2) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { drawPlatform(seed).halfMigrated().live(newStory(t, "drawn")) })
	}
}

func (p *drawnPlatform) live(s *story) {
	helm := s.withHelmBeside()
	if p.charts[0].byHelm {
		s.configureHelm("helm.tf")
		s.makeNamespace()
	}
	if p.unknownCluster {
		s.provider("config_path = terraform_data.late.output")
		helm.replace("provider.tf", `"KUBECONFIG"`, "terraform_data.late.output")
	}
	for _, step := range []int{atInstall, atChange} {
		for _, c := range p.charts {
			s.removeFile(c.name)
			helm.removeFile(c.name)
		}
		s.Logf("step %d, unknown cluster: %v, saved plans: %v\n%s", step, p.unknownCluster, p.savedPlans, p.archive(step, "component"))
		helm.files(p.archive(step, "helm_release"))
		helm.terraform(0, approved...)
		s.files(p.archive(step, "component"))
		p.converge(s, step)
		if diff := cmp.Diff(p.objects(helm, true), p.objects(s, true)); diff != "" {
			s.Fatalf("after step %d (-Helm +components):\n%s", step, diff)
		}
	}
	for _, each := range []*story{helm, s} {
		each.terraform(0, "destroy", "-no-color", "-input=false", "-auto-approve")
	}
	// Only Helm leaves its hooks.
	if diff := cmp.Diff(p.objects(helm, false), p.objects(s, true)); diff != "" {
		s.Errorf("after the destroy (-Helm +components):\n%s", diff)
	}
}

// withHelmBeside returns a story for hashicorp/helm, with a namespace and an API group of its own.
func (s *story) withHelmBeside() *story {
	helm := s.another()
	helm.namespace, helm.group = "helm"+s.suffix, "helm"+s.suffix+".example"
	helm.dir = helm.dir.ObservedBy(nil)
	helm.configureHelm("provider.tf")
	helm.makeNamespace()
	s.Cleanup(helm.leave)
	return helm
}

// converge applies a step. It accepts a second apply only after a warning, and never for an ordered installation.
func (p *drawnPlatform) converge(s *story, step int) {
	var said string
	if p.savedPlans {
		said = s.plan("-out=saved") + s.terraform(0, "apply", "-no-color", "saved")
	} else {
		said = s.terraform(0, approved...)
	}
	s.Log(warnings(said))
	if p.unordered && printed.Contains(said, "a second apply") || step == atChange && strings.Contains(said, "will need a second apply") {
		s.terraform(0, approved...)
	}
	s.expectEmptyPlan()
}

var generatedText = regexp.MustCompile(`gen-[a-z0-9]+`)

// objects returns the data of the objects that the charts have made, without generated texts.
func (p *drawnPlatform) objects(s *story, withHooks bool) map[string]string {
	all := map[string]string{}
	resources := []schema.GroupVersionResource{
		{Version: "v1", Resource: "configmaps"}, {Version: "v1", Resource: "secrets"}, {Version: "v1", Resource: "services"},
		{Group: "batch", Version: "v1", Resource: "jobs"},
	}
	for _, c := range p.charts {
		resources = append(resources, schema.GroupVersionResource{Group: c.name + "." + s.group, Version: "v1", Resource: "monitors"})
		definition := "CustomResourceDefinition.apiextensions.k8s.io/monitors." + c.name + ".GROUP"
		all[definition] = fmt.Sprint(s.exists(definition))
	}
	for _, resource := range resources {
		list, err := s.cluster.Dynamic.Resource(resource).Namespace(s.namespace).List(s.ctx, metav1.ListOptions{})
		if apierrors.IsNotFound(err) {
			continue
		}
		if err != nil {
			s.Fatal(err)
		}
		for _, item := range list.Items {
			// A helm_release has the same hooks in both platforms.
			ofHelm := p.charts[0].byHelm && strings.Contains(item.GetName(), p.charts[0].name)
			isLeftOut := item.GetAnnotations()["helm.sh/hook"] != "" && (!withHooks || ofHelm)
			// Records and the objects of Kubernetes have a dot in their names.
			if name := item.GetName(); strings.Contains(name, ".") || strings.HasPrefix(name, unorderedPrefix) ||
				item.GetDeletionTimestamp() != nil || isLeftOut {
				continue
			}
			data, _ := item.Object["data"].(map[string]any)
			text := fmt.Sprint(data)
			if item.GetKind() == "Secret" {
				text = fmt.Sprint(slices.Sorted(maps.Keys(data)))
			}
			all[item.GetKind()+"/"+generatedText.ReplaceAllString(item.GetName(), "gen")] = generatedText.ReplaceAllString(text, "gen")
		}
	}
	return all
}
