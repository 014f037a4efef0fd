package engine_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/tools/cache"
	watchtools "k8s.io/client-go/tools/watch"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
)

// workingHook is a hook whose Job works on the cluster. Its pod runs until [rig.giveWork] has done that work.
type workingHook struct {
	name, events string
	weight       int
	// Its ServiceAccount may use the verbs on a resource such as "jobs.batch", or "deployments/scale.apps".
	verbs, resource string
	// isClusterWide selects a ClusterRole instead of a Role.
	isClusterWide bool
}

// manifests returns the Job with its ServiceAccount, role and binding. As in many charts, even a ClusterRole names a
// namespace.
func (h workingHook) manifests() string {
	resource, group, _ := strings.Cut(h.resource, ".")
	rules := `{apiGroups: [""], resources: [pods], verbs: [get]}`
	if h.verbs != "" {
		rules += fmt.Sprintf(", {apiGroups: [%q], resources: [%q], verbs: [%s]}", group, resource, h.verbs)
	}
	role := "Role"
	if h.isClusterWide {
		role = "ClusterRole"
	}

	marks := fmt.Sprintf(`helm.sh/hook: %q, helm.sh/hook-delete-policy: "before-hook-creation,hook-succeeded"`, h.events)
	return fmt.Sprintf(`
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: %[1]s, annotations: {%[2]s, helm.sh/hook-weight: "-10"}}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: %[3]s, rules: [%[4]s],
  metadata: {name: NAMESPACE-%[1]s, namespace: NAMESPACE, annotations: {%[2]s, helm.sh/hook-weight: "-10"}}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: %[3]sBinding,
  metadata: {name: NAMESPACE-%[1]s, annotations: {%[2]s, helm.sh/hook-weight: "-9"}},
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: %[3]s, name: NAMESPACE-%[1]s},
  subjects: [{kind: ServiceAccount, name: %[1]s, namespace: NAMESPACE}]}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: %[1]s, annotations: {%[2]s, helm.sh/hook-weight: "%[5]d"}},
  spec: {backoffLimit: 0, template: {metadata: {annotations: {cluster.test/fail: not-ready}},
    spec: {restartPolicy: Never, serviceAccountName: %[1]s, containers: [{name: c, image: registry.example/kubectl}]}}}}
`, h.name, marks, role, rules, h.weight)
}

// giveWork calls a function while each pod of a hook runs, until the test ends. If it fails, so does the Job.
// It returns the manifests of the hook.
func (r *rig) giveWork(hook workingHook, work func(hookAccount) error) string {
	r.Helper()
	if hook.isClusterWide {
		r.leaves(r.named("ClusterRole.rbac.authorization.k8s.io/NAMESPACE-" + hook.name))
		r.leaves(r.named("ClusterRoleBinding.rbac.authorization.k8s.io/NAMESPACE-" + hook.name))
	}

	config := r.config()
	config.Impersonate.UserName = "system:serviceaccount:" + r.namespace + ":" + hook.name
	client, err := dynamic.NewForConfig(config)
	r.must(err)
	account := hookAccount{r, client}

	pods := r.others.Dynamic().Resource(cluster.PodType.Resource).Namespace(r.namespace)
	running := metav1.ListOptions{LabelSelector: "job-name=" + hook.name, FieldSelector: "status.phase=Running"}
	list, err := pods.List(r.Context(), running)
	r.must(err)
	watcher, err := watchtools.NewRetryWatcherWithContext(r.Context(), list.GetResourceVersion(), &cache.ListWatch{
		WatchFuncWithContext: func(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
			options.LabelSelector = running.LabelSelector
			options.FieldSelector = running.FieldSelector
			return pods.Watch(ctx, options)
		},
	})
	r.must(err)

	ended := make(chan struct{})
	r.Cleanup(func() { <-ended })
	go func() {
		defer close(ended)
		done := sets.New[types.UID]()
		for event := range watcher.ResultChan() {
			if pod, ok := event.Object.(*unstructured.Unstructured); ok && !done.Has(pod.GetUID()) {
				done.Insert(pod.GetUID())
				account.runPod(pod.GetName(), work)
			}
		}
	}()
	return hook.manifests()
}

// hookAccount is kubectl in the pod of a hook, with the permissions of its ServiceAccount.
type hookAccount struct {
	rig    *rig
	client dynamic.Interface
}

// runPod does the work of a pod, and lets it succeed or fail.
func (a hookAccount) runPod(name string, work func(hookAccount) error) {
	r := a.rig
	r.eventually("the role of the hook is in force", func() bool {
		_, err := a.get("Pod/" + name)
		return !apierrors.IsForbidden(err)
	})

	outcome := "null"
	if err := work(a); err != nil {
		r.Logf("the pod %s fails: %v", name, err)
		outcome = `"exit"`
	}
	r.edit("Pod/"+name, `{"metadata": {"annotations": {"cluster.test/fail": `+outcome+`}}}`)
}

func (a hookAccount) clientFor(obj *unstructured.Unstructured) dynamic.ResourceInterface {
	return a.client.Resource(a.rig.typeOf(obj).Resource).Namespace(obj.GetNamespace())
}

func (a hookAccount) get(id string) (*unstructured.Unstructured, error) {
	obj := a.rig.named(id)
	return a.clientFor(obj).Get(a.rig.Context(), obj.GetName(), metav1.GetOptions{})
}

// patch sets the value at a JSON pointer.
func (a hookAccount) patch(id, pointer, value string) error {
	text, err := json.Marshal(value)
	if err != nil {
		return err
	}
	obj := a.rig.named(id)
	operations := fmt.Appendf(nil, `[{"op": "add", "path": %q, "value": %s}]`, pointer, text)
	_, err = a.clientFor(obj).Patch(a.rig.Context(), obj.GetName(), types.JSONPatchType, operations,
		metav1.PatchOptions{FieldManager: "kubectl-patch"})
	return err
}

// apply is kubectl apply --server-side --force-conflicts.
func (a hookAccount) apply(obj *unstructured.Unstructured) error {
	_, err := a.clientFor(obj).Apply(a.rig.Context(), obj.GetName(), obj, metav1.ApplyOptions{FieldManager: "kubectl", Force: true})
	return err
}

// create sends a POST as a field manager.
func (a hookAccount) create(manager string, obj *unstructured.Unstructured) error {
	_, err := a.clientFor(obj).Create(a.rig.Context(), obj, metav1.CreateOptions{FieldManager: manager})
	return err
}

// replace sends a PUT with what a function makes of the live object.
func (a hookAccount) replace(id string, successor func(live *unstructured.Unstructured) *unstructured.Unstructured) error {
	for {
		live, err := a.get(id)
		if err != nil {
			return err
		}
		obj := successor(live)
		obj.SetResourceVersion(live.GetResourceVersion())
		_, err = a.clientFor(obj).Update(a.rig.Context(), obj, metav1.UpdateOptions{FieldManager: "kubectl-replace"})
		if !apierrors.IsConflict(err) {
			return err
		}
	}
}

// replaceWithFile is kubectl replace -f.
func (a hookAccount) replaceWithFile(id, manifest string) error {
	return a.replace(id, func(*unstructured.Unstructured) *unstructured.Unstructured { return a.rig.parse(manifest)[0] })
}

// remove is kubectl delete --wait=false --cascade.
func (a hookAccount) remove(id string, cascade metav1.DeletionPropagation) error {
	obj := a.rig.named(id)
	return a.clientFor(obj).Delete(a.rig.Context(), obj.GetName(), metav1.DeleteOptions{PropagationPolicy: &cascade})
}

func (a hookAccount) scale(id string, replicas int) error {
	obj := a.rig.named(id)
	patch := fmt.Appendf(nil, `{"spec": {"replicas": %d}}`, replicas)
	_, err := a.clientFor(obj).Patch(a.rig.Context(), obj.GetName(), types.MergePatchType, patch,
		metav1.PatchOptions{FieldManager: "kubectl"}, "scale")
	return err
}

// doNothing is the work of a hook that does not use its rights.
func doNothing(hookAccount) error { return nil }

// failingOnce returns the work of a hook that only succeeds from its second run on.
func failingOnce() func(hookAccount) error {
	var hasRun atomic.Bool
	return func(hookAccount) error {
		if !hasRun.Swap(true) {
			return errors.New("the application does not answer")
		}
		return nil
	}
}

// killApplyAfter is an apply whose process dies after a request.
func (s *story) killApplyAfter(last func(request) bool) {
	s.Helper()
	planned := s.mustPlan()
	ctx, kill := context.WithCancel(s.Context())
	defer kill()
	s.wire.mu.Lock()
	s.wire.ended = kill
	s.wire.mu.Unlock()

	// Terraform gets no result from a killed provider.
	prior := s.prior
	s.wire.refuseAfter(last)
	_, err := s.applyApproved(ctx, planned)
	if !s.wire.died() {
		s.Fatalf("the apply has ended before it was killed: %v", err)
	}
	s.wire.refuseAfter(nil)
	s.prior = prior
}
