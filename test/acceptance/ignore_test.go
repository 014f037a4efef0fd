package acceptance

import (
	"fmt"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// scalable has replicas as a line of its own, to be taken out.
const scalable = `
-- manifests/app.yaml --
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: web
        image: registry.example/web:1
`

const scalableID = "Deployment.apps/NAMESPACE/web"

// scale does what kubectl scale and an autoscaler do.
func (s *story) scale(id string, replicas int) {
	s.Helper()
	resource, name := s.resource(id)
	patch := fmt.Appendf(nil, `{"spec":{"replicas":%d}}`, replicas)
	_, err := resource.Patch(s.ctx, name, types.MergePatchType, patch, metav1.PatchOptions{FieldManager: "kubectl"}, "scale")
	if err != nil {
		s.Fatal(err)
	}
}

func (s *story) expectReplicas(want int64) {
	s.Helper()
	if replicas := s.field(scalableID, "spec", "replicas"); replicas != want {
		s.Errorf("there are %v replicas, want %d", replicas, want)
	}
}

// Who else sets replicas is named, and with ignore_fields they are left to it.
func TestAccComponentAutoscaler(t *testing.T) {
	s := newStory(t, "scaled")
	s.files(scalable)
	s.component()
	s.apply()
	s.scale(scalableID, 5)
	s.replace("manifests/app.yaml", "web:1", "web:2")
	s.golden("scaled", s.plan())

	s.component(`ignore_fields = { "Deployment.apps/*/web" = ["/spec/replicas"] }`)
	s.golden("scaled-ignored", s.plan())
	s.apply()
	s.expectReplicas(5)
	if image := firstContainer(s, s.get(scalableID).Object)["image"]; image != "registry.example/web:2" {
		t.Errorf("the image is %v", image)
	}
	// From now on nothing about them is in any plan, whoever sets them.
	s.scale(scalableID, 3)
	s.expectEmptyPlan()
	s.edit(scalableID, func(object map[string]any) { object["spec"].(map[string]any)["replicas"] = int64(4) })
	s.expectEmptyPlan()
	s.replace("manifests/app.yaml", "replicas: 2", "replicas: 9")
	s.replace("manifests/app.yaml", "web:2", "web:3")
	s.expectSays(s.apply(), "registry.example/web:3")
	s.expectReplicas(4)
	// What was gone is created as the manifest has it.
	s.delete(scalableID)
	s.apply()
	s.expectReplicas(9)

	s.component()
	s.scale(scalableID, 6)
	s.expectSays(s.plan(), `.spec.replicas: (ignored once created) -> 9`)
	s.apply()
	s.expectReplicas(9)
	s.expectNoWrites()
	s.destroy()
}

// While the field is ours, an apply without it would take it away: it is sent with its live value.
func TestAccComponentIgnoredFieldsOfOurs(t *testing.T) {
	s := newStory(t, "ours")
	s.files(scalable + `
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings, annotations: {"example.com/seen.by": nobody, keep: "1"}}
data: {"a.b": ours, "c": ours}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {app: web}
  ports: [{name: http, port: 80}, {name: admin, port: 81, targetPort: 8081}]
`)
	s.replace("manifests/app.yaml", "image: registry.example/web:1\n", "image: registry.example/web:1\n        args: [--first, --second]\n")
	s.component(`ignore_fields = {
    "*"                    = ["/spec/replicas"]
    "ConfigMap/*/settings" = ["/metadata/annotations/example.com~1seen.by", "/data/a.b"]
    "Service/*/*"          = ["/spec/ports/*/targetPort"]
    "Deployment.apps/*/*"  = ["/spec/template/spec/containers/*/args/0"]
  }`)
	s.replace("provider.tf", "kubernetes {", "plan_details = \"manifests\"\n  kubernetes {")
	s.expectSays(s.plan(), `a.b: (ignored once created)`, `replicas: (ignored once created)`)
	s.apply()
	s.expectReplicas(2)
	s.replace("manifests/app.yaml", `"c": ours`, `"c": new`)
	s.replace("manifests/app.yaml", "web:1", "web:2")
	s.replace("manifests/app.yaml", "port: 80}", "port: 8000}")
	s.apply()
	s.expectReplicas(2)
	s.set("ConfigMap/NAMESPACE/settings", "theirs", "data", "a.b")
	s.set("ConfigMap/NAMESPACE/settings", "them", "metadata", "annotations", "example.com/seen.by")
	s.expectEmptyPlan()
	s.replace("manifests/app.yaml", `"c": new`, `"c": newer`)
	said := s.apply()
	if strings.Contains(said, "a.b") || strings.Contains(said, "seen.by") {
		t.Errorf("the apply speaks of what it ignores:\n%s", said)
	}
	data := s.field("ConfigMap/NAMESPACE/settings", "data").(map[string]any)
	if data["a.b"] != "theirs" || data["c"] != "newer" {
		t.Errorf("the data are %v", data)
	}
	if by := s.field("ConfigMap/NAMESPACE/settings", "metadata", "annotations", "example.com/seen.by"); by != "them" {
		t.Errorf("the annotation is %v", by)
	}
	// Of what is replaced as a whole a part can be left to others, and the rest is ours.
	s.edit(scalableID, func(object map[string]any) { firstContainer(s, object)["args"] = []any{"--theirs"} })
	s.expectSays(s.plan(), `"(ignored once created)"`, `+ "--second"`)
	s.apply()
	if args := fmt.Sprint(firstContainer(s, s.get(scalableID).Object)["args"]); args != "[--theirs --second]" {
		t.Errorf("the arguments are %s", args)
	}
	ports := s.field("Service/NAMESPACE/web", "spec", "ports").([]any)
	if target := ports[1].(map[string]any)["targetPort"]; target != int64(8081) {
		t.Errorf("the port leads to %v", target)
	}
	s.expectNoWrites()
	s.destroy()
}

// A field that leaves the manifest and returns to a default says so.
func TestAccComponentDroppedReplicas(t *testing.T) {
	s := newStory(t, "dropped")
	s.files(scalable)
	s.component()
	s.replace("manifests/app.yaml", "replicas: 2", "replicas: 4")
	s.apply()
	// Who sets another value holds the field.
	s.scale(scalableID, 5)
	s.scale(scalableID, 4)
	s.replace("manifests/app.yaml", "  replicas: 4\n", "")
	s.golden("dropped-replicas-of-another", s.plan())
	s.unannounced = []string{s.place("Deployment.apps/NAMESPACE/web")} // it is as the manifest has it
	s.apply()
	s.unannounced = nil
	s.expectReplicas(4)

	s.replace("manifests/app.yaml", "spec:\n  selector", "spec:\n  replicas: 3\n  selector")
	s.apply()
	s.replace("manifests/app.yaml", "  replicas: 3\n", "")
	s.golden("dropped-replicas", s.plan())
	s.apply()
	s.expectReplicas(1)
	s.destroy()
}

// What is wrong with the attribute is found without a cluster.
func TestAccComponentIgnoreFieldsRefused(t *testing.T) {
	s := newStory(t, "paths")
	s.files(scalable)
	s.component(`ignore_fields    = { "Deployment.apps/[" = ["/spec"], "*" = ["spec.replicas", "/metadata/name", "/*", "/a/~2"] }`,
		`sensitive_fields = { "" = ["/data"] }`)
	s.golden("refused-fields", s.refused())
	s.component(`ignore_fields = { "Deployment.apps/*/wbe" = ["/spec/replicas"] }`)
	s.expectSays(s.plan(), `ignore_fields: no object matches "Deployment.apps/*/wbe"`)
}

// Fields that the user names are masked everywhere, whatever their keys.
func TestAccComponentSensitiveFields(t *testing.T) {
	secrets := []string{"first-S3cret", "second-S3cret", "third-S3cret", "drifted-S3cret", "of-a-list-S3cret"}
	s := newStory(t, "masked")
	s.files(`
-- manifests/app.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: settings, annotations: {"example.com/a.b": second-S3cret}}
data: {"a.b": first-S3cret, plain: visible, "schlüssel": "no key of a ConfigMap"}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - {name: web, image: "registry.example/web:1", env: [{name: A, value: visible}, {name: B, value: of-a-list-S3cret}]}
`)
	s.component(`sensitive_fields = {
    "ConfigMap/*/settings" = ["/data/a.b", "/metadata/annotations/example.com~1a.b", "/data/schlüssel"]
    "Deployment.apps/*/*"  = ["/spec/template/spec/containers/*/env/1/value"]
  }`)
	s.traced()
	s.expectNoLeak("the refusal", s.refused(), secrets...)
	s.replace("manifests/app.yaml", `, "schlüssel": "no key of a ConfigMap"`, "")
	s.expectNoLeak("the plan", s.plan(), secrets...)
	s.apply()
	s.replace("manifests/app.yaml", "first-S3cret", "third-S3cret")
	s.set("ConfigMap/NAMESPACE/settings", "drifted-S3cret", "metadata", "annotations", "example.com/a.b")
	said := s.plan()
	s.golden("sensitive-fields", said)
	s.expectNoLeak("the plan of a change", said, secrets...)
	s.expectNoLeak("the apply of a change", s.apply(), secrets...)
	s.expectNoLeak("the state", s.terraform(0, "show", "-json"), secrets...)
	s.expectNoLeak("the record", s.recordText("web"), secrets...)
	s.expectNoLeak("the destruction", s.destroy(), secrets...)
	s.expectNoLeak("the log", s.logOf(), secrets...)
	s.expectNoLeakInFiles(secrets...)
}
