package pods

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestRequirementsOfPods(t *testing.T) {
	const (
		reads  = "containers: [{name: c, envFrom: [{secretRef: {name: db-login}}]}]"
		mounts = "containers: [{name: c, volumeMounts: [{name: v}]}], "
		secret = "Secret/n/db-login"
		role   = "{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r, namespace: n}, " +
			"rules: [{apiGroups: [''], resources: [secrets], "
	)
	chosen := map[string]any{"db": map[string]any{"existingSecret": "db-login"}}
	for name, c := range map[string]struct {
		pod, spec, beside, want string
		values                  map[string]any
		// hook means that the manifest beside the workload is a hook.
		hook bool
	}{
		"a route": {pod: reads, want: secret,
			beside: "{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: db, namespace: n}}"},
		"a monitor with the name": {pod: reads, want: secret,
			beside: "{apiVersion: monitoring.coreos.com/v1, kind: PodMonitor, metadata: {name: x, namespace: n}, spec: {secret: db-login}}"},
		"a gateway": {pod: reads,
			beside: "{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: db, namespace: n}}"},
		"a role, and a name from the values":        {pod: reads, beside: role + "verbs: [create]}]}", values: chosen, want: secret},
		"a hook's role, and a name from the values": {pod: reads, beside: role + "verbs: [create]}]}", values: chosen, hook: true},
		"a role, and the name of the release": {
			pod: reads, beside: role + "verbs: [create]}]}", values: map[string]any{"fullnameOverride": "db-login"},
		},
		"a role with a name from the values": {
			pod: reads, beside: role + "verbs: [create]}, {verbs: [update], resourceNames: [db-login]}]}", values: chosen,
		},
		"a role, and a program that gets the name": {
			pod: reads + ", initContainers: [{name: i, env: [{name: SECRET, value: db-login}]}]", beside: role + "verbs: [create]}]}", values: chosen,
		},
		"a Secret in the environment": {pod: reads, want: secret},
		"a RuntimeClass":              {pod: "runtimeClassName: sandbox", want: "RuntimeClass.node.k8s.io/sandbox"},
		"an optional Secret":          {pod: "containers: [{name: c, envFrom: [{secretRef: {name: s, optional: true}}]}]"},
		"a Secret for pulling":        {pod: "imagePullSecrets: [{name: s}]"},
		"a projected volume":          {pod: mounts + "volumes: [{name: v, projected: {sources: [{configMap: {name: m}}]}}]", want: "ConfigMap/n/m"},
		"a volume without a mount":    {pod: "volumes: [{name: v, secret: {secretName: s}}]"},
		"what every namespace has":    {pod: mounts + "serviceAccountName: default, volumes: [{name: v, configMap: {name: kube-root-ca.crt}}]"},
		"a claim":                     {pod: "volumes: [{name: v, persistentVolumeClaim: {claimName: d}}]", want: "PersistentVolumeClaim/n/d"},
		"a claim template": {
			pod: "volumes: [{name: v, persistentVolumeClaim: {claimName: d}}]", spec: "volumeClaimTemplates: [{metadata: {name: v}}],",
		},
		"no replicas":    {pod: reads, spec: "replicas: 0,"},
		"a secret store": {pod: reads + ", volumes: [{name: v, csi: {driver: store}}]"},
		"a certificate": {pod: reads,
			beside: "{apiVersion: a.io/v1, kind: A, metadata: {name: x, namespace: n}, spec: {secretName: db-login}}"},
		"a database":             {pod: reads, beside: "{apiVersion: a.io/v1, kind: A, metadata: {name: db, namespace: n}}"},
		"an unrelated instance":  {pod: reads, beside: "{apiVersion: a.io/v1, kind: A, metadata: {name: x, namespace: n}}", want: secret},
		"a role that may create": {pod: reads, beside: role + "verbs: [create]}]}"},
		"a role that only reads": {pod: reads, beside: role + "verbs: [get]}]}", want: secret},
		"a Job with the name": {pod: reads, beside: "{apiVersion: batch/v1, kind: Job, metadata: {name: j, namespace: n}, " +
			"spec: {template: {spec: {containers: [{name: c, args: [--secret=db-login]}]}}}}"},
	} {
		t.Run(name, func(t *testing.T) {
			text := "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: w, namespace: n}, spec: {" + c.spec +
				" template: {spec: {" + c.pod + "}}}}\n---\n" + c.beside
			manifests, err := object.Decode(object.Origin{File: "test"}, []byte(strings.ReplaceAll(text, "namespace: n", `namespace: "n"`)))
			if err != nil {
				t.Fatal(err)
			}
			var changes []*decide.Change
			for _, manifest := range manifests {
				changes = append(changes, &decide.Change{Want: &component.Want{ID: object.IDOf(manifest.Object), Object: manifest.Object}})
			}
			if c.hook {
				changes[1].Hook = &object.Hook{}
			}
			var got []string
			if pod := object.PodOf(changes[0].Object); pod != nil {
				for _, required := range requirementsOf(pod, changes, c.values) {
					got = append(got, required.ID.String())
				}
			}
			if strings.Join(got, " ") != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}
