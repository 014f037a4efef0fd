package diagnosis

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

const wrongImageStatus = "status: {containerStatuses: [{state: {waiting: {reason: ImagePullBackOff}}}]}"

func podWithFields(t *testing.T, fields string) *corev1.Pod {
	t.Helper()
	pod := &corev1.Pod{}
	if err := yaml.UnmarshalStrict([]byte("{"+fields+"}"), pod); err != nil {
		t.Fatal(err)
	}
	return pod
}

// The local cluster has one node, and attaches no volumes.
func TestWhatAFormerWorkloadHolds(t *testing.T) {
	const (
		port     = "containers: [{ports: [{hostPort: 80, hostIP: 10.0.0.1}]}]"
		volume   = "volumes: [{persistentVolumeClaim: {claimName: data}}]"
		noPorts  = `status: {conditions: [{type: PodScheduled, status: "False", message: "didn't have free ports"}]}`
		noCPU    = `status: {conditions: [{type: PodScheduled, status: "False", message: Insufficient cpu}]}`
		attached = `Multi-Attach error for volume "disk" Volume is already used by pod(s) old`
		tied     = "affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: " +
			"[{matchFields: [{key: metadata.name, operator: In, values: [b]}]}]}}}"
	)
	former := formerWorkload{
		pods: []*corev1.Pod{podWithFields(t, "spec: {nodeName: a, "+port+", "+volume+"}")},
		pvcs: []unstructured.Unstructured{{Object: map[string]any{
			"metadata": map[string]any{"name": "data"}, "spec": map[string]any{"volumeName": "disk"},
		}}},
	}
	for name, test := range map[string]struct{ spec, more, event, want string }{
		"the same port":             {spec: port, more: noPorts, want: "host port 80"},
		"the port on all addresses": {spec: "containers: [{ports: [{hostPort: 80}]}]", more: noPorts, want: "host port 80"},
		"another port":              {spec: "containers: [{ports: [{hostPort: 81}]}]", more: noPorts},
		"another protocol":          {spec: "containers: [{ports: [{hostPort: 80, protocol: UDP}]}]", more: noPorts},
		"another address":           {spec: "containers: [{ports: [{hostPort: 80, hostIP: 10.0.0.2}]}]", more: noPorts},
		"the port of another node":  {spec: port + ", " + tied, more: noPorts},
		"another reason":            {spec: port + ", " + volume, more: noCPU},
		"a volume on another node":  {spec: "nodeName: b, " + volume, event: attached, want: "PVC data"},
		"a volume on the same node": {spec: "nodeName: a, " + volume, event: attached},
		"another volume":            {spec: "nodeName: b, " + volume, event: strings.Replace(attached, "disk", "logs", 1)},
		"another namespace":         {spec: "nodeName: b, " + volume, more: "metadata: {namespace: other}", event: attached},
		"an outdated event":         {spec: "nodeName: b, " + volume, more: wrongImageStatus, event: attached},
	} {
		f := &Descendants{}
		if test.event != "" {
			f.warnings = []corev1.Event{{Reason: "FailedAttachVolume", Message: test.event}}
		}
		pod := podWithFields(t, "spec: {"+test.spec+"}, "+test.more)
		if got := former.holds(f.blockedAmong([]*corev1.Pod{pod})); got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}

func TestWhenTheDeletionOfAFormerWorkloadIsAdvised(t *testing.T) {
	set := object.ID{Group: "apps", Kind: "StatefulSet"}
	known := formerWorkload{id: set, knowsPVCs: true}
	for name, test := range map[string]struct {
		former    formerWorkload
		successor string
		want      bool
	}{
		"it owns no claims":           {known, "", true},
		"a new pod is ready":          {known, "status: {containerStatuses: [{ready: true, state: {running: {}}}]}", true},
		"a new pod has a wrong image": {known, wrongImageStatus, false},
		"its claims cannot be listed": {formerWorkload{id: set}, "", false},
		"it is a custom resource":     {formerWorkload{id: object.ID{Group: "example.com", Kind: "Database"}, knowsPVCs: true}, "", false},
	} {
		advice := strings.Join(test.former.advice([]*corev1.Pod{podWithFields(t, test.successor)}), "\n")
		if strings.Contains(advice, "kubectl delete") != test.want {
			t.Errorf("%s: got %q", name, advice)
		}
	}
}
