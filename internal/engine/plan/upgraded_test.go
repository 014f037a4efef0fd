package plan

import (
	"maps"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

// Earlier versions showed the replicas of an autoscaled workload, and the fields of a custom resource that a
// pattern named with its namespace. To hide them now begins no revision, but a changed manifest does.
func TestNewlyHiddenFieldsBeginNoRevision(t *testing.T) {
	files := source.Files{
		"d.yaml": "{apiVersion: apps/v1, kind: Deployment, metadata: {name: d}, spec: {minReadySeconds: 1, replicas: 2}}",
		"k.yaml": "{apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {name: k}, spec: {a: b, c: d, scaleTargetRef: {name: d}}}",
	}
	former := map[string]string{
		"Deployment.apps/n/d": `{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"d","namespace":"n"},"spec":{"minReadySeconds":1,"replicas":2}}`,
		"ScaledObject.keda.sh/k": `{"apiVersion":"keda.sh/v1alpha1","kind":"ScaledObject","metadata":{"name":"k"},` +
			`"spec":{"a":"b","c":"d","scaleTargetRef":{"name":"d"}}}`,
	}
	prior := &record.Prior{State: record.State{Objects: map[string]string{}, Revision: 1}, Private: record.Private{ManifestDigests: map[string]string{}}}
	for key, text := range former {
		content, err := object.DecodeCanonical(text)
		if err == nil {
			text, err = object.EncodeForState(content)
		}
		if err != nil {
			t.Fatal(err)
		}
		prior.Objects[key], prior.Private.ManifestDigests[key] = text, object.ShortDigest(text)
	}
	changed := maps.Clone(files)
	changed["d.yaml"] = strings.Replace(files["d.yaml"], "Seconds: 1", "Seconds: 2", 1)
	for revision, manifests := range map[int64]source.Files{1: files, 2: changed} {
		for _, stopped := range []bool{false, true} {
			c := component.Component{Namespace: "n", Name: "web", Content: component.Content{
				Source: manifests, Defaults: web().Defaults,
				IgnoreFields:    component.FieldPaths{"ScaledObject.keda.sh/n/k": {"/spec/a"}},
				SensitiveFields: component.FieldPaths{"ScaledObject.keda.sh/n/k": {"/spec/c"}},
			}}
			c.Stopped = stopped
			if got := planOffline(t, c, prior).Revision; got != revision {
				t.Errorf("the revision is %d, want %d (stopped: %t)", got, revision, stopped)
			}
		}
	}
}
