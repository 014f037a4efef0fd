package safeguard

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

var (
	inNamespace = cascadeRoot{id: object.ID{Kind: "Namespace", Name: "n"}}
	inCRD       = cascadeRoot{id: object.ID{Group: crd.Kind.Group, Kind: crd.Kind.Kind, Name: "any"}}
)

const (
	pvc     = "PersistentVolumeClaim/n/data"
	project = "AppProject.argoproj.io/n/"
	chart   = "HelmChart.source.toolkit.fluxcd.io/n/my-team-my-shop by:helm-controller by:source-controller"
	release = "; HelmRelease.helm.toolkit.fluxcd.io/my-team/my-shop"

	gatewayClass = "GatewayClass.gateway.networking.k8s.io/"
)

func TestOutcomesInANamespace(t *testing.T) {
	for scene, want := range map[string]outcome{
		"Secret/n/a own":                                                     derived,
		"Secret/n/a by:kubectl terminating":                                  derived,
		"Secret/n/a by:cert-manager by:webhook":                              namedLoss,
		"Secret/n/a by:OpenAPI-Generator":                                    namedLoss,
		"ConfigMap/n/a by:mesh by:" + object.AnnotationPrefix + "/patch/n/c": namedLoss,
		"ResourceQuota/n/a by:platform status:kubectl":                       namedLoss,
		"ResourceQuota/n/a status:kube-controller-manager":                   blocks,
		"Secret/n/a": blocks,
		"Secret/n/a by:cert-manager by:kubectl-edit":        blocks,
		"Secret/n/a by:Mozilla":                             blocks,
		"Secret/n/a by:Helm":                                blocks,
		"Secret/n/a by:HashiCorp":                           blocks,
		"Secret/n/a by:argocd-controller":                   blocks,
		"Secret/n/a by:ours":                                blocks,
		"Secret/n/a by:installer label:owner=helm":          blocks,
		"Secret/n/a by:theirs label:example.com/owner-id=x": blocks,
		"Secret/n/a by:theirs label:app.kubernetes.io/managed-by=" + object.AnnotationPrefix: blocks,
		"ServiceAccount/n/default":      derived,
		"Lease.coordination.k8s.io/n/a": derived,
		"Lease.x.io/n/a by:kubectl":     blocks,

		"Db.x.io/n/a by:operator":                     blocks,
		"Db.x.io/n/a by:operator finalizing":          deferred,
		"Db.x.io/n/a by:argocd-controller finalizing": blocks,
		"Db.x.io/n/a by:kubectl finalizing":           blocks,

		"Pod/n/a owner:Db.x.io/n/b; Db.x.io/n/b":                                      derived,
		"Pod/n/a owner:Db.x.io/n/b owner:Fleet.x.io/c; Db.x.io/n/b; Fleet.x.io/c":     blocks,
		"Pod/n/a owner:Db.x.io/n/b owner:Fleet.x.io/c; Db.x.io/n/b; Fleet.x.io/c own": derived,
		"Db.x.io/n/a by:operator controller:Fleet.x.io/c; Fleet.x.io/c":               namedLoss,
		"Db.x.io/n/a by:operator by:Mozilla controller:Fleet.x.io/c; Fleet.x.io/c":    blocks,
		"Db.x.io/n/a by:operator owner:Fleet.x.io/c; Fleet.x.io/c":                    blocks,
		"Db.x.io/n/a by:operator controller:Unserved.x.io/c":                          blocks,

		pvc + " by:operator finalizing":                                        blocks,
		pvc + " terminating":                                                   derived,
		pvc + " approved":                                                      derived,
		pvc + " approved label:example.com/owner-id=x":                         blocks,
		pvc + " approved annotation:helm.sh/resource-policy=keep":              blocks,
		pvc + " approved annotation:example.com/delete-policy=orphan":          blocks,
		pvc + " approved annotation:example.com/delete-policy=orphan-on-apply": derived,
		pvc + " by:operator controller:Fleet.x.io/c; Fleet.x.io/c":             blocks,
		pvc + " owner:Db.x.io/n/b; Db.x.io/n/b terminating":                    blocks,
		pvc + " owner:Db.x.io/n/b; Db.x.io/n/b own":                            blocks,
		pvc + " approved owner:Db.x.io/n/b; Db.x.io/n/b own":                   derived,
		pvc + " owner:Db.x.io/n/gone; Db.x.io/n/b":                             derived,
		pvc + " owner:Pod/n/b; Pod/n/b":                                        derived,

		project + "default by:argocd-server": namedLoss,
		chart + release + " own":             derived,
		chart + " finalizing" + release:      blocks,
	} {
		if got := judgeScene(t, inNamespace, scene); got != want {
			t.Errorf("%s: got %s, want %s", scene, got, want)
		}
	}
}

func TestOutcomesOfInstances(t *testing.T) {
	for scene, want := range map[string]outcome{
		"Db.x.io/n/a own terminating":        derived,
		"Db.x.io/n/a by:kubectl terminating": awaited,
		"Db.x.io/n/a by:operator finalizing": blocks,

		"Db.x.io/n/a by:operator controller:Fleet.x.io/c; Fleet.x.io/c":                   blocks,
		"Db.x.io/n/a owner:Db.x.io/n/b; Db.x.io/n/b owner:Fleet.x.io/c; Fleet.x.io/c own": derived,
		"Db.x.io/n/a owner:Db.x.io/n/b owner:Fleet.x.io/c; Db.x.io/n/b own; Fleet.x.io/c": blocks,
		"Db.x.io/n/a owner:Db.x.io/n/b; Db.x.io/n/b terminating":                          awaited,
		"Db.x.io/n/a owner:Db.x.io/n/gone":                                                awaited,
		"Db.x.io/n/a terminating owner:Db.x.io/n/b; Db.x.io/n/b":                          awaited,
		"Db.x.io/n/a owner:Unlisted.x.io/n/b":                                             blocks,
		"Db.x.io/n/a owner:Db.x.io/n/b; Db.x.io/n/b owner:Db.x.io/n/a":                    blocks,

		project + "default by:argocd-server":                 namedLoss,
		project + "default by:argocd-server by:kubectl-edit": blocks,
		project + "default by:operator":                      blocks,
		project + "team by:argocd-server":                    blocks,
		chart:                                                blocks,
		chart + release:                                      blocks,
		chart + release + " own":                             derived,
		chart + " by:kubectl" + release + " own":             blocks,

		gatewayClass + "consul by:consul-k8s-control-plane":                 namedLoss,
		gatewayClass + "consul by:consul-k8s-control-plane by:kubectl-edit": blocks,
		gatewayClass + "consul by:operator":                                 blocks,
		gatewayClass + "other by:consul-k8s-control-plane":                  blocks,
		chart + " terminating" + release + " own":                           awaited,
		chart + release + " terminating":                                    awaited,
	} {
		if got := judgeScene(t, inCRD, scene); got != want {
			t.Errorf("%s: got %s, want %s", scene, got, want)
		}
	}
}

// judgeScene returns the outcome of the first object of a scene, by default in a destroy. A scene has all objects of the listed
// kinds, separated by semicolons. Each is an ID, followed by its traits.
func judgeScene(t *testing.T, in cascadeRoot, scene string) outcome {
	t.Helper()
	_, r, o := readScene(t, scene)
	return r.judge(in, o)
}

// sceneOwner is the component whose safeguard judges a scene.
var sceneOwner = component.NewOwner("id", "n", "c")

// readScene returns the rule for a scene, and its first object. Each change comes before the objects are read.
func readScene(t *testing.T, scene string, changes ...func(*Safeguard)) (Safeguard, rule, *occupant) {
	t.Helper()
	s := session.New(session.Options{AnnotationPrefix: "example.com", FieldManager: "ours"})
	g := NewDeletionSafeguard(s, &session.Peers{}, sceneOwner, component.Component{}, &record.Record{})
	g.wholeComponent = !strings.Contains(scene, " pruned")
	for _, change := range changes {
		change(&g)
	}

	var occupants []*occupant
	var served []object.Type
	for text := range strings.SplitSeq(scene, "; ") {
		ctx := t.Context()
		id, meta := parseObject(t, strings.Fields(text))
		if strings.Contains(text+" ", " own ") {
			g.deleted[id], meta.Labels[s.OwnerLabels().Owner()] = &record.Item{ID: id}, sceneOwner.Hash
		}
		if strings.Contains(text, " approved") {
			ctx = cluster.Approve(ctx, loss.NamedLosses{{ID: id}})
		}
		o, err := g.occupantOf(ctx, id.GroupKind(), meta)
		if err != nil {
			t.Fatal(err)
		}
		occupants, served = append(occupants, o), append(served, object.Type{GVK: id.GroupKind().WithVersion("v1"), Namespaced: id.Namespace != ""})
	}
	r := g.newRule(served)
	r.finalizing = strings.Contains(scene, " finalizing")
	for _, o := range occupants {
		r.add(scope{kind: o.id.GroupKind()}, []*occupant{o})
	}
	return g, r, occupants[0]
}

func parseObject(t *testing.T, words []string) (object.ID, metav1.ObjectMeta) {
	t.Helper()
	id, err := object.ParseID(words[0])
	if err != nil {
		t.Fatal(err)
	}
	meta := metav1.ObjectMeta{
		Namespace: id.Namespace, Name: id.Name, UID: types.UID(words[0]), Labels: map[string]string{}, Annotations: map[string]string{},
	}
	for _, word := range words[1:] {
		trait, argument, _ := strings.Cut(word, ":")
		switch key, value, _ := strings.Cut(argument, "="); trait {
		case "by":
			meta.ManagedFields = append(meta.ManagedFields, metav1.ManagedFieldsEntry{Manager: argument})
		case "status":
			meta.ManagedFields = append(meta.ManagedFields, metav1.ManagedFieldsEntry{Manager: argument, Subresource: trait})
		case "label":
			meta.Labels[key] = value
		case "annotation":
			meta.Annotations[key] = value
		case "finalizer":
			meta.Finalizers = append(meta.Finalizers, argument)
		case "released":
			meta.Annotations["example.com/owner-id"] = "released by " + component.NewOwner("id", "n", argument).ID
			meta.ManagedFields = append(meta.ManagedFields, metav1.ManagedFieldsEntry{Manager: "ours", Time: new(metav1.Now())})
		case "of":
			owner := component.NewOwner("id", "n", argument)
			meta.Labels["example.com/owner-id"], meta.Annotations["example.com/owner-id"] = owner.Hash, owner.ID
		case "terminating":
			meta.DeletionTimestamp = new(metav1.Now())
		case "owner", "controller":
			owner, _ := parseObject(t, []string{argument})
			meta.OwnerReferences = append(meta.OwnerReferences, metav1.OwnerReference{
				APIVersion: schema.GroupVersion{Group: owner.Group, Version: "v1"}.String(), Kind: owner.Kind, Name: owner.Name,
				UID: types.UID(argument), Controller: new(trait == "controller"),
			})
		}
	}
	return id, meta
}

func TestThePVCOfAJobInADeletedNamespace(t *testing.T) {
	const ofJob = pvc + " owner:Job.batch/n/j"
	const deletedJob = "; Job.batch/n/j own"
	for scene, want := range map[string]outcome{
		ofJob + deletedJob:                                            namedLoss,
		ofJob + " pruned" + deletedJob:                                blocks,
		ofJob + "; Job.batch/n/j":                                     blocks,
		ofJob + " label:example.com/owner-id=x" + deletedJob:          blocks,
		ofJob + " approved label:example.com/owner-id=x" + deletedJob: derived,
	} {
		if got := judgeScene(t, inNamespace, scene); got != want {
			t.Errorf("%s: got %s, want %s", scene, got, want)
		}
	}
}

func TestWhatOnlyLabelsAndAnnotationsTellApart(t *testing.T) {
	recordOf := func(name string) string {
		sum := sha256.Sum256([]byte(component.NewOwner("id", "n", name).ID))
		return fmt.Sprintf("Secret/n/record by:ours label:app.kubernetes.io/managed-by=%[1]s label:%[1]s/owner-id=%x",
			object.AnnotationPrefix, sum[:16])
	}
	for name, c := range map[string]struct {
		scene string
		want  outcome
	}{
		"the component's own record":     {recordOf("c"), derived},
		"that of another component":      {recordOf("other"), blocks},
		"the token of a ServiceAccount":  {"Secret/n/token by:kubectl annotation:kubernetes.io/service-account.name=app", derived},
		"a by-product that has an owner": {project + "default by:argocd-server label:example.com/owner-id=x", blocks},
		"an object of a nameless client": {"Db.x.io/n/a by:", blocks},
	} {
		if got := judgeScene(t, inNamespace, c.scene); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}
