package send

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

func TestWhichImmutableFieldsAreNamed(t *testing.T) {
	for name, c := range map[string]struct {
		live, manifest, mutable, ignored, want string
		policy                                 component.UpdatePolicy
	}{
		"mutable fields":          {live: "replicas: 1", manifest: "replicas: 2"},
		"defaults":                {live: "podManagementPolicy: OrderedReady, revisionHistoryLimit: 10"},
		"back to the default":     {live: "podManagementPolicy: Parallel", want: ".spec.podManagementPolicy: changed"},
		"immutable in the server": {manifest: "revisionHistoryLimit: 3", want: ".spec.revisionHistoryLimit: changed"},
		"mutable in the server":   {manifest: "revisionHistoryLimit: 3", mutable: "'revisionHistoryLimit'"},
		"an ignored field":        {live: "serviceName: a", manifest: "serviceName: b", ignored: "/spec/serviceName"},
		"a patch": {
			live: "serviceName: a, podManagementPolicy: Parallel", manifest: "serviceName: b", policy: component.UpdatePatch,
			want: ".spec.serviceName: changed",
		},
	} {
		change := updateOf(t, aStatefulSet, c.live, c.manifest)
		change.Policies.Update, change.Ignored = c.policy, strings.Fields(c.ignored)
		refusal := &fault.ServerError{Cause: invalid("spec: Forbidden: updates to statefulset spec for fields other than " + c.mutable)}
		_, got, _ := strings.Cut(strings.TrimSuffix(immutableChanges(session.New(session.Options{}), change, refusal), "). "), "(")
		if got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestWhichImmutableFieldsOfAPVCAreNamed(t *testing.T) {
	const small = "resources: {requests: {storage: 1Gi}}"
	const large = "resources: {requests: {storage: 2Gi}}"
	for name, c := range map[string]struct{ live, manifest, phase, want string }{
		"another class":              {live: "storageClassName: a", manifest: "storageClassName: b", want: ".spec.storageClassName: changed"},
		"the first class and volume": {manifest: "storageClassName: b, volumeName: c"},
		"the default mode":           {live: "volumeMode: Filesystem"},
		"back to the default":        {live: "volumeMode: Block", want: ".spec.volumeMode: changed"},
		"a copied source":            {live: "dataSource: {name: a}, dataSourceRef: {name: a}", manifest: "dataSource: {name: a}"},
		"a bound PVC grows":          {live: small, manifest: large, phase: "Bound"},
		"a pending PVC grows":        {live: small, manifest: large, phase: "Pending", want: ".spec.resources.requests.storage: changed"},
	} {
		change := updateOf(t, aPVC, c.live, c.manifest)
		change.Live.Object["status"] = map[string]any{"phase": c.phase}
		refusal := &fault.ServerError{Cause: invalid("spec: Forbidden: spec is immutable after creation")}
		_, got, _ := strings.Cut(strings.TrimSuffix(immutableChanges(session.New(session.Options{}), change, refusal), "). "), "(")
		if got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
