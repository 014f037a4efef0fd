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

func TestWhichValuesFollowTheRuleForWords(t *testing.T) {
	t.Parallel()
	for field, values := range map[string]map[string]bool{
		"spec/type": {
			"LoadBalancer": false, "get": false, "18080": false, "1.5Gi": false, "1h30m": false, "25%": false, "v1.31.2-rc.1": false,
			"cert-manager-v1.16.2": false, "*.shop.example.com": false, "10.0.0.0/8": false, "::/0": false, "*/5 0 * * MON": false,

			"90417263": true, "bgjkqv": true, "amber-Heron-31": true, "/services/T01/xK9b": true, "two words": true, "changeme": true,
		},
		"spec/assumeRolePolicy":         {`{"ExternalId": "x"}`: true},
		"spec/hosts/0":                  {"shop.example.com": false, "https://shop.example.com/xK9b": true},
		"spec/image":                    {"example.com/app:9f2c1ab7": false},
		"spec/secretName":               {"db-login-2": false, "xK9bQz47": true},
		"metadata/name":                 {"Odd_Name-1": false},
		"spec/containers/0/env/0/name":  {"DB_URL_2": false},
		"spec/containers/0/env/0/value": {"info": true, "1.2.3": true},
	} {
		for value, want := range values {
			for _, apiVersion := range []string{"gateway.networking.k8s.io/v1", "db.example.com/v1"} {
				if got := freeFieldsOf(map[string]any{"apiVersion": apiVersion}).judges(strings.Split(field, "/"), value); got != want {
					t.Errorf("%s %s: %q: got %v", apiVersion, field, value, got)
				}
			}
		}
	}
}
