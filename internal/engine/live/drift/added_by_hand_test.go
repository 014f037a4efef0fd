package drift

import (
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichFieldsWereAddedByHand(t *testing.T) {
	const (
		applied    = "data: {a: x}"
		withB      = "data: {a: x, b: x}"
		pods       = "/spec/template/spec"
		byProvider = object.AnnotationPrefix + "~1"
	)
	key := func(managers string) sample { return sample{aConfigMap, applied, withB, managers} }
	annotated := func(name, value, manager string) sample {
		return sample{aConfigMap, applied, testinput.Annotation(name, value), manager + " /metadata/annotations/" + jsonvalue.Escape(name)}
	}
	for name, c := range map[string]struct {
		sample
		want string
	}{
		"kubectl adds a key":                 {key("kubectl-edit /data /data/b"), "/data/b kubectl-edit"},
		"a browser's key outlasts an update": {key("Mozilla /data/b"), "/data/b Mozilla stays"},
		"a reclaimed manager adds it":        {key("a-console /data/b"), "/data/b a-console"},
		"a reclaimed tool adds it":           {key("terraform-old /data/b"), "/data/b terraform-old"},
		"two people add it":                  {key("kubectl-patch /data/b, kubectl-edit /data/b, kubectl-label /data/a"), "/data/b kubectl-edit kubectl-patch"},
		"a person writes in two ways":        {key("kubectl /data/b, kubectl /data/a"), "/data/b kubectl"},
		"a controller shares it":             {key("kubectl /data/b, a-controller /data/b"), "/data/b kubectl stays"},
		"a controller adds it":               {key("a-controller /data/b, kubectl /data/a"), ""},
		"the provider has added it":          {key("provider /data/b"), ""},
		"its author is unknown":              {key("before-first-apply /data/b"), ""},
		"kubectl edits an applied key":       {key("kubectl /data/a"), ""},
		"the key is gone again":              {key("kubectl /data/c"), ""},
		"an annotation":                      {annotated("note", "a", "kubectl"), "/metadata/annotations/note kubectl"},
		"an ignored annotation":              {annotated("ignored", "a", "kubectl"), ""},
		"the note of kubectl apply":          {annotated(object.LastAppliedAnnotation, "{}", "kubectl"), ""},
		"the provider's digest":              {annotated(object.AnnotationPrefix+"/digest", "a", "kubectl"), ""},
		"a protecting delete policy":         {annotated(object.AnnotationPrefix+"/delete-policy", "orphan", "kubectl-annotate"), ""},
		"a label": {
			sample{aConfigMap, applied, testinput.Label("team", "a"), "kubectl /metadata/labels/team"}, "/metadata/labels/team kubectl",
		},
		"the ownership label": {
			sample{aConfigMap, applied, testinput.Label(object.AnnotationPrefix+"/owner-id", "a"), "kubectl /metadata/labels/" + byProvider + "owner-id"}, "",
		},
		"other metadata": {sample{aConfigMap, applied, "metadata: {generateName: a}", "kubectl /metadata/generateName"}, ""},
		"the status":     {sample{aDeployment, "{}", "status: {replicas: 2}", "kubectl /status/replicas"}, ""},
		"a default":      {sample{aDeployment, "{}", "spec: {replicas: 1}", "kubectl /spec/replicas"}, ""},
		"a container": {
			sample{aDeployment, "{}", inPods("containers: [{name: b}]"), "kubectl " + pods + "/containers/name=b " + pods + "/containers/name=b/name"},
			pods + "/containers/0 kubectl, " + pods + "/containers/0/name kubectl",
		},
		"the volume of a PVC":     {sample{aPVC, "spec: {}", "spec: {volumeName: a}", "kubectl /spec/volumeName"}, ""},
		"the volume without spec": {sample{aPVC, "{}", "spec: {volumeName: a}", "kubectl /spec/volumeName"}, "/spec/volumeName kubectl"},
		"another field of a PVC":  {sample{aPVC, "spec: {}", "spec: {volumeMode: Block}", "kubectl /spec/volumeMode"}, "/spec/volumeMode kubectl"},
		"a restart outlasts an update": {
			sample{
				aDeployment, "{}", "spec: {template: {metadata: {annotations: {kubectl.kubernetes.io/restartedAt: now}}}}",
				"kubectl /spec/template/metadata/annotations/kubectl.kubernetes.io~1restartedAt",
			},
			"/spec/template/metadata/annotations/kubectl.kubernetes.io~1restartedAt kubectl stays",
		},
	} {
		access := offlineAccess()
		access.Options.ReclaimedFieldManagers = append(access.Options.ReclaimedFieldManagers, "terraform-")
		access.Options.IgnoreAnnotations = []*regexp.Regexp{regexp.MustCompile("^ignored$")}

		var got []string
		for _, field := range AddedByHand(access, []byte("key"), c.item(), c.liveObject()) {
			text := field.Pointer + " " + strings.Join(field.Managers, " ")
			if field.SurvivesApply {
				text += " stays"
			}
			got = append(got, text)
		}
		if diff := cmp.Diff(c.want, strings.Join(got, ", ")); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestWhoseAddedFieldsDoNotCount(t *testing.T) {
	edited := sample{aConfigMap, "data: {a: x}", "data: {a: x, b: x}", "kubectl /data/b"}
	planned := edited.item().Planned
	for name, c := range map[string]struct {
		item *record.Item
		live *unstructured.Unstructured
	}{
		"a new object":               {nil, edited.liveObject()},
		"a missing object":           {edited.item(), nil},
		"one that was never applied": {&record.Item{}, edited.liveObject()},
		"a hook":                     {&record.Item{Planned: planned, Traits: record.Traits{Hook: true}}, edited.liveObject()},
		"an object of others":        {&record.Item{Planned: planned, Traits: record.Traits{OwnedByOthers: true}}, edited.liveObject()},
	} {
		if got := AddedByHand(offlineAccess(), []byte("key"), c.item, c.live); got != nil {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
