package prune

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestFinalizersKeepWhatTheyNeed(t *testing.T) {
	const app, project, secret = "0 Application.argoproj.io/n/app", "0 AppProject.argoproj.io/n/project", "0 Secret/n/secret"
	for name, c := range map[string]struct {
		objects []string
		// finalizers and dependsOn are by the index of the object.
		finalizers map[int]string
		dependsOn  map[int]int
		want       string
	}{
		"what a custom resource needs goes after it, and before the Namespace": {
			objects: []string{app, project, secret, "0 Service/n/web", "0 Namespace/n"}, want: "web app | secret project | n",
		},
		"a project goes before its operator": {
			objects: []string{app + " managed", project + " managed", "0 Deployment.apps/n/argo"}, want: "app | project | argo",
		},
		"a controller's finalizer on a built-in kind counts": {
			objects: []string{"0 Service/n/web", secret}, finalizers: map[int]string{0: "service.k8s.aws/resources"}, want: "web | secret",
		},
		"the finalizers of Kubernetes need nothing": {
			objects: []string{"0 PersistentVolumeClaim/n/data", secret}, finalizers: map[int]string{0: "kubernetes.io/pvc-protection"}, want: "data secret",
		},
		"an object with a finalizer does not wait": {
			objects: []string{app, secret}, finalizers: map[int]string{1: "example.com/in-use"}, want: "secret app",
		},
		"a delete-order wins": {objects: []string{app, "-1 Secret/n/secret"}, want: "secret | app"},
		"a dependency that delays the custom resource delays what it needs": {
			objects: []string{app, secret, "0 Service/n/web"}, dependsOn: map[int]int{2: 0}, want: "web | app | secret",
		},
		"an object that depends on the custom resource goes first": {
			objects: []string{app, secret, project}, dependsOn: map[int]int{1: 0}, want: "secret | app | project",
		},
	} {
		var removals leave.Fates
		live := observe.LiveObjects{}
		for i, text := range c.objects {
			order, id, managed := ordered(t, text)
			removals = append(removals, &leave.Fate{Item: record.Item{ID: id, Traits: record.Traits{Managed: managed, DeleteOrder: order}}})
			live[id] = &unstructured.Unstructured{}
			live[id].SetFinalizers(strings.Fields(c.finalizers[i]))
		}
		for from, to := range c.dependsOn {
			removals[from].Item.DependsOn = []object.ID{removals[to].Item.ID}
		}
		var words []string
		for _, stage := range Stages(removals, neededByFinalizers(removals, live)) {
			words = append(words, "|")
			for _, removal := range stage {
				words = append(words, removal.Item.ID.Name)
			}
		}
		if got := strings.Join(words[1:], " "); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestWhatAFinalizerMayNeed(t *testing.T) {
	for name, c := range map[string]struct {
		removal *leave.Fate
		want    bool
	}{
		"a deleted Secret":                {removalOf(login, deleted), true},
		"the key that a patch has added":  {removalOf(login, patched), true},
		"a Secret that stays is no issue": {removalOf(login, orphaned), false},
		"nor is a Deployment":             {removalOf(web, deleted), false},
	} {
		if got := finalizerMayNeed(c.removal); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestAfterWhichObjectsAnOperatorCleansUp(t *testing.T) {
	const finalizer = "metadata: {finalizers: [example.org/cleanup]}"
	for name, c := range map[string]struct {
		removal *leave.Fate
		live    string
		want    bool
	}{
		"any custom resource":                {removal: removalOf(database, deleted), want: true},
		"none that stays":                    {removal: removalOf(database, orphaned)},
		"a Deployment with its finalizer":    {removalOf(web, deleted), finalizer, true},
		"none that is gone already":          {removal: removalOf(web, deleted)},
		"no Secret, which others wait for":   {removal: removalOf(login, deleted), live: finalizer},
		"no Namespace, which comes too late": {removal: removalOf("Namespace/shop", deleted), live: finalizer},
	} {
		live := observe.LiveObjects{}
		if c.live != "" {
			live[c.removal.Item.ID] = testinput.Object(c.removal.Item.Key, c.live)
		}
		if got := isFinalized(c.removal, live); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichSecretsWaitForACustomResource(t *testing.T) {
	dependent := record.Traits{DependsOn: []object.ID{testinput.ID(database)}}
	for name, c := range map[string]struct {
		secret record.Traits
		want   bool
	}{
		"even one that is gone already": {deleted, true},
		"none that depends on it":       {dependent, false},
	} {
		needed := neededByFinalizers(leave.Fates{removalOf(database, deleted), removalOf(login, c.secret)}, nil)
		if got := needed[testinput.ID(login)]; got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
