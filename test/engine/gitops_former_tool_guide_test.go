package engine_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// These stories follow the guides about migrating. No controller runs: each formerTool has the rule
// by which its controller deletes, as of Flux 2.9 and Argo CD 3.5. The rule of component-operator is the guide's.

// formerTool deploys the shop because of an object of its own, such as a Kustomization.
type formerTool struct {
	kind, manager string
	// page is the guide with the steps for leaving it.
	page string
	// marks is the metadata that it adds to the shop's objects.
	marks string
	// takesShopAlong says whether it deletes the shop when it finalizes its own object.
	takesShopAlong func(own *unstructured.Unstructured) bool
}

const (
	fluxFinalizer     = "finalizers.fluxcd.io"
	argoFinalizer     = "resources-finalizer.argocd.argoproj.io"
	hookFinalizer     = "pre-delete-finalizer.argocd.argoproj.io"
	skipReconcile     = "argocd.argoproj.io/skip-reconcile"
	operatorFinalizer = "component-operator.cs.sap.com/finalizer"
)

var (
	kustomizeController = formerTool{
		"Kustomization", "kustomize-controller", "argo-cd-and-flux",
		"labels: {kustomize.toolkit.fluxcd.io/name: shop, kustomize.toolkit.fluxcd.io/namespace: NAMESPACE}",
		func(own *unstructured.Unstructured) bool {
			policy, _, _ := unstructured.NestedString(own.Object, "spec", "deletionPolicy")
			return !isSet(own, "suspend") && (isSet(own, "prune") || policy == "Delete")
		},
	}
	helmController = formerTool{
		kind: "HelmRelease", page: "argo-cd-and-flux", takesShopAlong: func(own *unstructured.Unstructured) bool { return !isSet(own, "suspend") },
	}
	argoController = formerTool{
		"Application", "argocd-controller", "argo-cd-and-flux", "annotations: {" + argoTracking + ": 'shop:/Kind:NAMESPACE/name'}",
		func(own *unstructured.Unstructured) bool {
			// The delete hook of the shop destroys it, too.
			return slices.Contains(own.GetFinalizers(), argoFinalizer) || slices.Contains(own.GetFinalizers(), hookFinalizer)
		},
	}
	componentOperator = formerTool{
		"Component", "component-operator.cs.sap.com", "moving-to-component",
		"labels: {component-operator.cs.sap.com/owner-id: abc}, annotations: {component-operator.cs.sap.com/owner-id: NAMESPACE/shop}",
		func(own *unstructured.Unstructured) bool {
			inventory, _, _ := unstructured.NestedSlice(own.Object, "status", "inventory")
			return slices.ContainsFunc(inventory, func(entry any) bool { return canonical(entry) != `{"deletePolicy":"Orphan"}` })
		},
	}
)

func isSet(obj *unstructured.Unstructured, field string) bool {
	set, _, _ := unstructured.NestedBool(obj.Object, "spec", field)
	return set
}

func shopWith(marks string) string {
	return fmt.Sprintf(`
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, %[1]s}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, %[1]s}, spec: {selector: {matchLabels: {app: web}},
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: app}]}}}}`, marks)
}

// handover is the story of a shop that leaves its former tool.
type handover struct {
	*story
	formerTool
	guide string
	// shop has the IDs of what the tool has deployed.
	shop []string
}

func newHandover(s *story, tool formerTool, shop ...string) handover {
	guide, err := os.ReadFile("../../templates/guides/" + tool.page + ".md.tmpl")
	s.must(err)
	s.create(schemalessType(tool.kind, "GROUP"))
	return handover{s, tool, string(guide), shop}
}

func (h handover) ownID() string { return h.kind + ".GROUP/shop" }

// sync applies the tool's own object, as its parent does from git.
func (h handover) sync(finalizers, spec string) {
	h.Helper()
	h.rig.apply("parent", fmt.Sprintf("{apiVersion: GROUP/v1, kind: %s, metadata: {name: shop, finalizers: [%s]}, spec: {%s}}", h.kind, finalizers, spec))
}

// finalize plays the controller after its object was deleted.
func (h handover) finalize() {
	h.Helper()
	own := h.live(h.ownID())
	if own == nil {
		return
	}
	if h.takesShopAlong(own) {
		for _, id := range h.shop {
			h.remove(id)
		}
	}
	h.edit(h.ownID(), `{"metadata": {"finalizers": null}}`)
	h.compare(true, h.live(h.ownID()) == nil)
}

func (h handover) deleteOwn() {
	h.Helper()
	h.remove(h.ownID())
	h.finalize()
}

// generate plays an ApplicationSet, which adds the finalizer to a template without one, unless it is to preserve resources.
func (h handover) generate(finalizers, applicationSet string) {
	h.Helper()
	if finalizers == "" && applicationSet != "spec.syncPolicy.preserveResourcesOnDeletion: true" {
		finalizers = argoFinalizer
	}
	h.sync(finalizers, "")
}

// reconcileHooks plays Argo CD for a chart with a delete hook, whose finalizer it restores.
func (h handover) reconcileHooks() {
	h.Helper()
	if h.mustLive(h.ownID()).GetAnnotations()[skipReconcile] != "true" {
		h.editAs(h.manager, h.ownID(), `{"metadata": {"finalizers": ["`+hookFinalizer+`"]}}`)
	}
}

// stopReconciling sends the guide's patch for delete hooks that cannot be removed.
func (h handover) stopReconciling() {
	h.Helper()
	h.edit(h.ownID(), h.asJSON(fmt.Sprintf("metadata: {annotations: {%s}, %s}",
		h.advised(h.guide, "the alpha annotation `(.*?)`"), h.advised(h.guide, "set `skip-reconcile` and `(.*?)` in one patch"))))
}

// regenerate plays an ApplicationSet, which removes the annotations that its field does not preserve.
func (h handover) regenerate(listedIn string) {
	h.Helper()
	if listedIn != "spec.preservedFields.annotations" {
		h.edit(h.ownID(), `{"metadata": {"annotations": null}}`)
	}
}

// takeInventory plays a run of component-operator. An annotation overrides the policy of the Component.
func (h handover) takeInventory() {
	h.Helper()
	var entries []string
	for _, id := range h.shop {
		policy := h.field(h.ownID(), "spec.deletePolicy")
		if h.mustLive(id).GetAnnotations()["component-operator.cs.sap.com/delete-policy"] == "delete" {
			policy = "Delete"
		}
		entries = append(entries, fmt.Sprintf("{deletePolicy: %s}", policy))
	}
	h.applyStatus(h.manager, h.ownID(), "{inventory: ["+strings.Join(entries, ", ")+"]}")
}

// identities changes if an object of the shop is recreated or being deleted, or if its pods restart.
func (h handover) identities() (found []string) {
	for _, id := range h.shop {
		if obj := h.live(id); obj != nil && obj.GetDeletionTimestamp() == nil {
			template, _, _ := unstructured.NestedMap(obj.Object, "spec", "template")
			found = append(found, string(obj.GetUID())+canonical(template))
		}
	}
	return found
}

// departure is a way in which the shop leaves a tool.
type departure struct {
	tool formerTool
	// start creates the tool's own object.
	start func(handover)
	// steps are those of the guide, and shortcut is what the guide warns of.
	steps, shortcut func(handover)
}

func departures() map[string]departure {
	kustomization := func(h handover) { h.sync(fluxFinalizer, "deletionPolicy: Delete, suspend: false, prune: true") }
	application := func(h handover) { h.sync(argoFinalizer, "") }
	withoutFinalizer := func(h handover) string {
		return strings.ReplaceAll(argoFinalizer, h.advised(h.guide, "commit the Application without its `(.*?)`"), "")
	}
	removeApplication := func(h handover) {
		h.compare(0, len(h.mustLive(h.ownID()).GetFinalizers()))
		h.deleteOwn()
	}
	orphan := func(h handover) {
		h.edit(h.ownID(), h.asJSON("spec: {"+h.advised(h.guide, "1\\. Set `spec\\.(.*?)` on the `Component`")+"}"))
	}
	withHook := func(h handover) { h.sync(hookFinalizer, "") }
	deleteLater := func(h handover) {
		h.reconcileHooks()
		h.deleteOwn()
	}
	return map[string]departure{
		"a packaged delete hook": {argoController, withHook, func(h handover) {
			h.stopReconciling()
			deleteLater(h)
		}, func(h handover) {
			h.sync("", "")
			deleteLater(h)
		}},
		"a packaged delete hook of an ApplicationSet": {argoController, withHook, func(h handover) {
			h.stopReconciling()
			h.regenerate(h.advised(h.guide, "also list `"+skipReconcile+"` in `(.*?)`"))
			deleteLater(h)
		}, func(h handover) {
			h.stopReconciling()
			h.regenerate("")
			deleteLater(h)
		}},
		"a Kustomization": {kustomizeController, kustomization, func(h handover) {
			commands := strings.Join(h.offeredIn(h.guide, "(?s)```sh\n +(.*?)\n +```\\s+2\\. Delete it: `(.*?)`"), "\n")
			h.runAdvised(h.place(" " + strings.NewReplacer(
				"\\\n", "", "\n", "\n ", "flux-system", "NAMESPACE", "kustomization", "kustomization.GROUP").Replace(commands) + " --wait=false"))
			h.finalize()
		}, handover.deleteOwn},
		"a Kustomization with a parent": {kustomizeController, kustomization, func(h handover) {
			h.sync(fluxFinalizer, "deletionPolicy: Delete, "+strings.Join(h.offeredIn(h.guide, "that you replace, commit `(.*?)`, and for a Kustomization `(.*?)`"), ", "))
			h.deleteOwn()
		}, func(h handover) {
			h.edit(h.ownID(), `{"spec": {"suspend": true, "prune": false}}`)
			kustomization(h)
			h.deleteOwn()
		}},
		"an Application": {argoController, application, func(h handover) {
			if h.advised(h.guide, `argocd app delete web --cascade=(\w+)`) == "false" {
				h.edit(h.ownID(), `{"metadata": {"finalizers": null}}`)
			}
			h.deleteOwn()
		}, handover.deleteOwn},
		"an Application with a parent": {argoController, application, func(h handover) {
			h.sync(withoutFinalizer(h), "")
			removeApplication(h)
		}, func(h handover) {
			h.edit(h.ownID(), `{"metadata": {"finalizers": null}}`)
			h.deleteOwn()
			application(h)
			h.deleteOwn()
		}},
		"an Application of an ApplicationSet": {argoController, func(h handover) { h.generate(argoFinalizer, "") }, func(h handover) {
			h.generate(withoutFinalizer(h), h.advised(h.guide, "from the template, and set `(.*?)`"))
			removeApplication(h)
		}, func(h handover) {
			h.generate(withoutFinalizer(h), "")
			h.deleteOwn()
		}},
		"a Component of component-operator": {componentOperator, func(h handover) {
			h.sync(operatorFinalizer, "deletePolicy: Delete")
			h.edit("PersistentVolumeClaim/data", `{"metadata": {"annotations": {"component-operator.cs.sap.com/delete-policy": "delete"}}}`)
			h.takeInventory()
		}, func(h handover) {
			orphan(h)
			h.edit("PersistentVolumeClaim/data", `{"metadata": {"annotations": {"component-operator.cs.sap.com/delete-policy": null}}}`)
			h.takeInventory()
			h.deleteOwn()
			adoption := h.component.Defaults.Adoption
			h.component.Defaults.Adoption = component.AdoptionPolicy(h.advised(h.guide, "3\\. Apply once with `adoption_policy = \"(\\w+)\"`"))
			h.mustApply()
			h.component.Defaults.Adoption = adoption
		}, func(h handover) {
			orphan(h)
			h.takeInventory()
			h.deleteOwn()
		}},
	}
}

// begin lets the tool deploy the shop.
func (d departure) begin(t *testing.T) handover {
	t.Parallel()
	h := newHandover(newRig(t).story("shop", shopWith("")), d.tool, "Deployment.apps/web", "PersistentVolumeClaim/data")
	h.rig.apply(d.tool.manager, shopWith(d.tool.marks))
	h.awaitBound(h.namespace + "/data")
	d.start(h)
	return h
}

func TestTheGuidesStepsKeepWhatAFormerToolHasDeployed(t *testing.T) {
	testneed.Slow(t)
	t.Parallel()
	for name, d := range departures() {
		t.Run(name, func(t *testing.T) {
			h := d.begin(t)
			before := h.identities()
			d.steps(h)
			h.mustApply()
			h.compare(before, h.identities())
			for _, id := range h.shop {
				obj := h.mustLive(id)
				marks := fmt.Sprint(obj.GetLabels(), obj.GetAnnotations())
				if strings.Contains(marks, "fluxcd") || strings.Contains(marks, "argocd") || strings.Contains(marks, "sap.com") {
					t.Errorf("%s keeps marks of the former tool: %s", id, marks)
				}
			}
		})
		t.Run("a shortcut for "+name, func(t *testing.T) {
			h := d.begin(t)
			d.shortcut(h)
			h.compare(0, len(h.identities()))
		})
	}
}

func TestTheGuidesStepsKeepTheReleaseOfAHelmRelease(t *testing.T) {
	s := newFluxRelease(t, "", "")
	h := newHandover(s.story, helmController, "ConfigMap/app", releaseSecret)
	h.sync(fluxFinalizer, "")
	h.sync(fluxFinalizer, h.advised(h.guide, "that you replace, commit `(.*?)`"))
	h.deleteOwn()
	s.importIt()
	s.wantQuietTakeover()
}

func TestAHelmReleaseThatIsNotSuspendedTakesItsReleaseAlong(t *testing.T) {
	s := newFluxRelease(t, "", "")
	h := newHandover(s.story, helmController, "ConfigMap/app", releaseSecret)
	h.sync(fluxFinalizer, "")
	h.deleteOwn()
	h.compare(0, len(h.identities()))
}

func TestTheGuidesAnnotationKeepsTheNamespaceOfAParent(t *testing.T) {
	t.Parallel()
	// Each function says whether the parent deletes an object that leaves git, or when the parent itself is deleted.
	for parent, deletes := range map[string]func(annotations map[string]string) bool{
		"Kustomization": func(annotations map[string]string) bool {
			return annotations["kustomize.toolkit.fluxcd.io/prune"] != "disabled"
		},
		"Application": func(annotations map[string]string) bool {
			options := strings.Split(annotations["argocd.argoproj.io/sync-options"], ",")
			return !slices.Contains(options, "Prune=false") || !slices.Contains(options, "Delete=false")
		},
	} {
		t.Run(parent, func(t *testing.T) {
			t.Parallel()
			const namespace = "Namespace/NAMESPACE"
			s := newRig(t).story("shop", settings)
			guide, err := os.ReadFile("../../templates/guides/argo-cd-and-flux.md.tmpl")
			s.must(err)
			s.compare(true, deletes(s.mustLive(namespace).GetAnnotations()))
			s.editAs("parent", namespace, s.asJSON("metadata:\n  annotations:\n    "+s.advised(string(guide), "\\| "+parent+" \\| `(.*?)`")))
			s.mustApply()
			s.compare(false, deletes(s.mustLive(namespace).GetAnnotations()))
		})
	}
}
