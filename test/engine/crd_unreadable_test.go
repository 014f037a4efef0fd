package engine_test

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
)

// converter is a conversion webhook on this machine.
type converter struct {
	*httptest.Server
	// down makes it refuse requests, and silent makes it keep them unanswered for three seconds.
	down, silent atomic.Bool
}

func newConverter(t *testing.T) *converter {
	c := &converter{}
	c.Server = httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var review struct {
			Request struct {
				UID, DesiredAPIVersion string
				Objects                []map[string]any
			}
		}
		if c.silent.Load() {
			held, cancel := context.WithTimeout(r.Context(), 3*time.Second)
			defer cancel()
			<-held.Done()
		}
		if c.down.Load() || c.silent.Load() || json.NewDecoder(r.Body).Decode(&review) != nil {
			w.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		for _, obj := range review.Request.Objects {
			obj["apiVersion"] = review.Request.DesiredAPIVersion
		}
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(map[string]any{"apiVersion": "apiextensions.k8s.io/v1", "kind": "ConversionReview",
			"response": map[string]any{
				"uid": review.Request.UID, "result": map[string]any{"status": "Success"}, "convertedObjects": review.Request.Objects,
			}})
	}))
	t.Cleanup(c.Close)
	return c
}

// manifests returns a type that needs the webhook, a ConfigMap that stands for its operator, and an instance.
func (c *converter) manifests(operator string, size int) string {
	const schema = "served: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}"
	ca := base64.StdEncoding.EncodeToString(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: c.Certificate().Raw}))
	return fmt.Sprintf(`
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: gadgets.GROUP}, spec: {group: GROUP, scope: Namespaced,
  names: {kind: Gadget, plural: gadgets}, versions: [{name: v1, storage: true, %[1]s}, {name: v2, storage: false, %[1]s}],
  conversion: {strategy: Webhook, webhook: {conversionReviewVersions: [v1], clientConfig: {url: %[2]q, caBundle: %[3]s}}}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: operator}, data: {version: %[4]s}}
---
{apiVersion: GROUP/v2, kind: Gadget, metadata: {name: g}, spec: {size: %[5]d}}`, schema, c.URL, ca, operator, size)
}

// The test has a cluster of its own, because other tests list all types.
func TestAnUnreadableTypeDoesNotBlockItsRepair(t *testing.T) {
	t.Parallel()
	r := newRigInOwnCluster(t)
	r.engine.Access().ReadTimeout = 2 * time.Second
	t.Run("an aggregated API server is down", func(t *testing.T) { r.in(t).repairAggregatedAPI() })
	t.Run("a conversion webhook is down", func(t *testing.T) { r.in(t).repairConversion() })
	t.Run("an update breaks the conversion webhook", func(t *testing.T) { r.in(t).rollBackConversion() })
	t.Run("the conversion webhook never starts", func(t *testing.T) { r.in(t).blameOperator() })
}

// The APIService of a CRD stands for any. It is down while it points to a Service that does not exist.
func (r *rig) repairAggregatedAPI() {
	const api = "APIService.apiregistration.k8s.io/v1.aggregated.GROUP"
	manifests := func(version int) string {
		return fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: server}, data: {version: v%d}}\n---\n"+
			"{apiVersion: aggregated.GROUP/v1, kind: Widget, metadata: {name: w}, spec: {size: %[1]d}}", version)
	}
	r.create(strings.ReplaceAll(widgetsDefinition, "GROUP", "aggregated.GROUP"))
	r.parse(manifests(1)) // waits until the type is served
	s := r.story("aggregated", manifests(1))
	s.mustApply()
	uid := r.mustLive("Widget.aggregated.GROUP/w").GetUID()
	r.edit(api, `{"metadata": {"labels": null}, "spec": {"service": {"namespace": "default", "name": "absent", "port": 443}}}`)
	r.eventually("the type is unknown", func() bool {
		s.engine.Access().Cluster.Catalog.ForgetTypes(r.Context())
		_, err := s.engine.Access().Cluster.Catalog.TypeFor(r.Context(),
			schema.GroupVersionKind{Group: r.place("aggregated.GROUP"), Version: "v1", Kind: "Widget"})
		return cluster.IsUnreadable(err)
	})
	s.wantNothingToDo()
	// Kubernetes recreates the APIService as it was.
	r.wire.onceBefore(writesTo("configmaps/server"), func() { r.remove(api) })
	s.write(manifests(2))
	s.mustApply()
	r.wantFields(map[string]any{"Widget.aggregated.GROUP/w spec.size": int64(2), "Widget.aggregated.GROUP/w metadata.uid": string(uid)})
}

func (r *rig) repairConversion() {
	webhook := newConverter(r.T)
	s := r.story("c", webhook.manifests("one", 1))
	s.mustApply()
	// breakWith lasts until the next write of the operator.
	breakWith := func(fault *atomic.Bool, other string) {
		fault.Store(true)
		// The API server answers from its cache until any instance changes.
		r.create("{apiVersion: GROUP/v1, kind: Gadget, metadata: {name: " + other + "}}")
		r.eventually("the type is unreadable", func() bool {
			found, err := s.engine.Refresh(r.Context(), s.identity(), *s.prior)
			r.must(err)
			return strings.Contains(text(found.Warnings), "1 object of component "+r.namespace+"/c cannot be read now")
		})
		r.wire.onceBefore(writesTo("configmaps/operator"), func() { fault.Store(false) })
	}

	// The rollback restores the instance, although the backup could not contain it at first.
	breakWith(&webhook.down, "first")
	s.wantNothingToDo()
	s.component.OnNotReady = component.NotReadyRollsBack
	s.write(webhook.manifests("two", 2) + failingJob)
	_, err := s.apply()
	r.wantError(err, "Job.batch/NAMESPACE/fails   Failed", "was rolled back")
	r.wantFields(map[string]any{"Gadget.GROUP/g spec.size": int64(1)})

	// The apply checks the owner when it can read an object.
	breakWith(&webhook.silent, "second")
	s.component.OnNotReady = component.NotReadyIsError
	s.write(webhook.manifests("three", 3) + "\n---\n{apiVersion: GROUP/v2, kind: Gadget, metadata: {name: second}}")
	_, err = s.apply()
	r.wantError(err, "Gadget.GROUP/NAMESPACE/second", "it has not announced an adoption")
	r.wantFields(map[string]any{"ConfigMap/operator data.version": "three", "Gadget.GROUP/second metadata.labels": nil})
}

// apart gives the objects of [converter.manifests] other names, so that several components can have them.
func apart(name, manifests string) string {
	return strings.NewReplacer("GROUP", name+".GROUP", "{name: operator}", "{name: "+name+"}").Replace(manifests)
}

func (r *rig) rollBackConversion() {
	webhook := newConverter(r.T)
	s := r.story("broken", apart("broken", webhook.manifests("one", 1)))
	s.component.OnNotReady = component.NotReadyRollsBack
	s.mustApply()
	gadgets := r.client(r.parse("{apiVersion: broken.GROUP/v2, kind: Gadget, metadata: {name: g}}")[0])

	// The webhook fails after the update has written the instance, and works again when its operator is restored.
	r.wire.onceBefore(writesTo("jobs/fails"), func() {
		webhook.down.Store(true)
		// The API server answers from its cache until any instance changes.
		r.create("{apiVersion: broken.GROUP/v1, kind: Gadget, metadata: {name: other}}")
		r.eventually("the type is unreadable", func() bool {
			_, err := gadgets.List(r.Context(), metav1.ListOptions{})
			return err != nil
		})
		r.wire.onceBefore(writesTo("configmaps/broken"), func() { webhook.down.Store(false) })
	})
	s.write(apart("broken", webhook.manifests("two", 2)) + failingJob)
	_, err := s.apply()
	r.wantError(err, "was rolled back")
	r.wantFields(map[string]any{"ConfigMap/broken data.version": "one", "Gadget.broken.GROUP/g spec.size": int64(1)})
}

// An instance cannot be written until the timeout, and the error names the workload that it probably needs.
func (r *rig) blameOperator() {
	webhook := newConverter(r.T)
	webhook.down.Store(true)
	// The Deployment idle becomes ready while the apply retries the write.
	s := r.story("stuck", apart("stuck", webhook.manifests("one", 1))+broken(pods("webhook", 1), "not-ready")+pods("idle", 0))
	// The second apply finds the definition and the workloads of the first.
	for range 2 {
		r.wantSays(s.timesOut("conversion webhook"), "Deployment.apps/NAMESPACE/webhook   InProgress")
	}
}
