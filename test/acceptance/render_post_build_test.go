package acceptance

import (
	"strings"
	"testing"
)

const postBuildManifests = `
-- manifests/app.yaml --
apiVersion: apps/v1
kind: Deployment
metadata: {name: app}
spec:
  replicas: ${REPLICAS}
  selector: {matchLabels: {app: app}}
  template:
    metadata: {labels: {app: app}}
    spec:
      containers:
      - name: c
        image: registry.example/app:1
        env: [{name: TOKEN, value: "${TOKEN}"}, {name: REGION, value: "${REGION:-eu}"}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: script}
data:
  run: "echo $${HOME} ${STAGE}"
---
apiVersion: v1
kind: ConfigMap
metadata: {name: literal, annotations: {terraform-provider-component/disableSubstitution: "true"}}
data: {text: "${UNTOUCHED} {{ .Field }} $$"}
`

// What is rendered is substituted, then patched, then gets its images; the plan shows the result.
func TestAccComponentPostBuild(t *testing.T) {
	s := newStory(t, "post-build")
	s.makeNamespace()
	s.create(map[string]any{"apiVersion": "v1", "kind": "ConfigMap", "metadata": map[string]any{"name": "vars"},
		"data": map[string]any{"STAGE": "from-the-map", "REPLICAS": "1", "not-a-variable": "x"}})
	s.create(map[string]any{"apiVersion": "v1", "kind": "Secret", "metadata": map[string]any{"name": "vars"},
		"stringData": map[string]any{"TOKEN": "t0ken-of-the-secret"}})
	s.files(postBuildManifests)
	const block = `
  post_build {
    substitute = { REPLICAS = "2" }
    substitute_from {
      kind = "ConfigMap"
      name = "vars"
    }
    substitute_from {
      kind = "Secret"
      name = "vars"
    }
    patch {
      patch = <<-EOT
        - {op: add, path: /metadata/labels, value: {patched: "yes"}}
      EOT
      target {
        kind = "ConfigMap"
        name = "script"
      }
    }
    patch {
      patch = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: app, annotations: {merged: for-stage}}}"
    }
    image {
      name    = "registry.example/app"
      new_tag = "2"
    }
  }
`
	s.component(block)
	said := s.plan()
	s.golden("post-build", said)
	s.expectNoLeak("the plan", said, "t0ken-of-the-secret")
	s.apply()
	for id, want := range map[string]any{"spec.replicas": int64(2), "metadata.annotations.merged": "for-stage"} {
		if got := s.field("Deployment.apps/NAMESPACE/app", pathOf(id)...); got != want {
			t.Errorf("%s is %v, want %v", id, got, want)
		}
	}
	containers := s.field("Deployment.apps/NAMESPACE/app", "spec", "template", "spec", "containers").([]any)
	container := containers[0].(map[string]any)
	if container["image"] != "registry.example/app:2" {
		t.Errorf("the image is %v", container["image"])
	}
	env := container["env"].([]any)
	if token, region := env[0].(map[string]any)["value"], env[1].(map[string]any)["value"]; token != "t0ken-of-the-secret" || region != "eu" {
		t.Errorf("the environment is %v", env)
	}
	if run := s.field("ConfigMap/NAMESPACE/script", "data", "run"); run != "echo ${HOME} from-the-map" {
		t.Errorf("the script is %v", run)
	}
	if label := s.field("ConfigMap/NAMESPACE/script", "metadata", "labels", "patched"); label != "yes" {
		t.Errorf("the label is %v", label)
	}
	if text := s.field("ConfigMap/NAMESPACE/literal", "data", "text"); text != "${UNTOUCHED} {{ .Field }} $$" {
		t.Errorf("the literal text is %v", text)
	}
	s.expectNoWrites()

	// A variable that is not set is an error of the plan, whose text holds no value.
	s.replace("manifests/app.yaml", "${STAGE}", "${STAGE} ${FORGOTTEN} ${TOKEN}")
	refused := s.refused()
	s.expectSays(refused, "ConfigMap/script", "FORGOTTEN", "$${FORGOTTEN}")
	s.expectNoLeak("the refusal", refused, "t0ken-of-the-secret")
	s.replace("manifests/app.yaml", "${STAGE} ${FORGOTTEN} ${TOKEN}", "${STAGE}")
	s.component(`
  post_build {
    substitute = { REPLICAS = "2", TOKEN = "x", STAGE = "y" }
    patch {
      patch = "[{op: remove, path: /data}]"
      target { kind = "Secret" }
    }
  }
`)
	s.expectSays(s.refused(), "Secret", "patch")
	s.component(block)
	s.destroy()
}

// pathOf takes a path such as "spec.replicas" apart.
func pathOf(path string) []string { return strings.Split(path, ".") }

func TestAccVariablesKeepTheirValues(t *testing.T) {
	s := newStory(t, "values-kept")
	s.makeNamespace()
	s.create(s.manifests(`{apiVersion: v1, kind: Secret, metadata: {name: login, namespace: NAMESPACE}, stringData: {PASSWORD: "!Zq81 #xLw7"}}`)[0])
	s.file("manifests/settings.yaml", `
apiVersion: v1
kind: ConfigMap
metadata: {name: settings, labels: {version: "${VERSION}"}}
data: {title: "${TITLE}", password: "${PASSWORD}", empty: "${EMPTY}"}
`)
	s.component(`post_build {
    substitute = { TITLE = "Shop #2", VERSION = "1.10", EMPTY = "" }
    substitute_from {
      kind = "Secret"
      name = "login"
    }
  }`)
	s.expectOmits(s.apply(), "Zq81", "xLw7")
	const settings = "ConfigMap/NAMESPACE/settings"
	for key, want := range map[string]string{"title": "Shop #2", "password": "!Zq81 #xLw7", "empty": ""} {
		if got := s.field(settings, "data", key); got != want {
			t.Errorf("%s is %#v, want %q", key, got, want)
		}
	}
	if got := s.field(settings, "metadata", "labels", "version"); got != "1.10" {
		t.Errorf("the label is %#v", got)
	}
}
