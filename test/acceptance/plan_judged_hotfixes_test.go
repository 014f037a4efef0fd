package acceptance

import (
	"strings"
	"testing"
)

// The judge checks that the saved plan names each hotfix that the apply removes, and the restart that follows.
func TestAccJudgedHotfixes(t *testing.T) {
	s := newStory(t, "hotfixes")
	workload := func(name, interval string) string {
		metadata := "{name: " + name + ", annotations: {terraform-provider-component/reapply-interval: " + interval + "}}, spec: {replicas: 1, "
		return strings.Replace(workloadWith(name, ""), "{name: "+name+"}, spec: {", metadata, 1) + "---"
	}
	s.file("manifests/scaled.yaml", workload("updated", "24h")+workload("ignored", "24h"))
	// The ConfigMap has the interval of all stories.
	s.file("manifests/unchanged.yaml", workload("due", "1ns")+settingsWith("region: eu"))
	s.component(`ignore_fields = { "Deployment.apps/NAMESPACE/ignored" = ["/spec/template/spec/containers/0/env"] }`)
	s.terraform(0, approved...)

	stays := map[string]bool{"updated": false, "due": false, "ignored": true}
	for name := range stays {
		s.addVariable("kubectl-set", "Deployment.apps/NAMESPACE/"+name, "HOTFIX")
	}
	s.set(judgedSettings, "on", "data", "hotfix")
	s.replace("manifests/scaled.yaml", "replicas: 1", "replicas: 2")
	s.applyApproved()

	for name, want := range stays {
		variables := firstContainer(s, s.get("Deployment.apps/NAMESPACE/"+name).Object)["env"]
		if (variables != nil) != want {
			t.Errorf("the variables of %s are %v", name, variables)
		}
	}
	if value := s.field(judgedSettings, "data", "hotfix"); value != nil {
		t.Errorf("the ConfigMap was not applied again, and still has %q", value)
	}
}
