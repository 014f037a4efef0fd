package diff

import (
	"strings"
	"testing"
)

func TestWhichFieldsAreFreeText(t *testing.T) {
	t.Parallel()
	const pod = "spec/template/spec/containers/0/"
	for apiVersion, fields := range map[string]map[string]bool{
		"apps/v1": {
			pod + "env/0/value": true, pod + "args/1": true, pod + "command/0": true, pod + "livenessProbe/httpGet/path": true,
			pod + "env/LICENCE": true, "metadata/annotations/note": true, "spec/template/metadata/labels/team": true,

			pod + "image": false, pod + "env/0/name": false, pod + "env/0/valueFrom/secretKeyRef/key": false,
			pod + "resources/limits/memory": false, pod + "ports/0/containerPort": false, "spec/replicas": false,
			"spec/selector/matchLabels/app": false, "spec/template/spec/tolerations/0/value": false,
			"metadata/labels/app.kubernetes.io~version": false, "metadata/annotations/helm.sh~hook": false,
		},
		"v1":                           {"data/name": true, "data/image": true, "spec/type": false, "spec/storageClassName": false},
		"networking.k8s.io/v1":         {"spec/rules/0/http/paths/0/path": true, "spec/rules/0/host": false},
		"rbac.authorization.k8s.io/v1": {"rules/0/verbs/0": false, "subjects/0/name": false},
		"db.example.com/v1": {
			"spec/dsn": true, "spec/serverRef/login": true, "spec/tokenRef/token": true, "spec/peers/0/key": true,
			"spec/parameters/host": true, "spec/requests/0/headers/token": true,

			"spec/serverRef/name": false, "spec/tokenRef/key": false, "spec/image": false, "spec/server/host": false,
			"spec/resources/requests/cpu": false, "spec/storage/size": false, "metadata/name": false,
		},
	} {
		for field, want := range fields {
			at := strings.Split(field, "/")
			at[len(at)-1] = strings.ReplaceAll(at[len(at)-1], "~", "/")
			if got := freeFieldsOf(map[string]any{"apiVersion": apiVersion}).has(at); got != want {
				t.Errorf("%s %s: got %v", apiVersion, field, got)
			}
		}
	}
}
