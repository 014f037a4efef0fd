package object_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhatPodsReadOnlyAtTheirStart(t *testing.T) {
	const (
		whole = "volumes: [{name: v, configMap: {name: c}}], "
		items = "volumes: [{name: v, projected: {sources: [{secret: {name: s, items: [{key: a, path: tls/crt}, {key: b, path: tlsb}]}}]}}], "
	)
	mount := func(fields string) string { return "containers: [{volumeMounts: [{" + fields + "}]}]" }
	for name, test := range map[string]struct{ pod, want string }{
		"envFrom":                         {"containers: [{envFrom: [{secretRef: {name: s}}]}]", "s:"},
		"a variable of an init container": {"initContainers: [{env: [{valueFrom: {configMapKeyRef: {name: c, key: a}}}]}]", "c:a"},
		"a mounted folder":                {whole + mount("name: v"), ""},
		"a mounted file":                  {whole + mount("name: v, subPath: a"), "c:a"},
		"a file with a dot in its path":   {whole + mount("name: v, subPath: ./a"), "c:a"},
		"a file of another volume":        {whole + mount("name: w, subPath: a"), ""},
		"an expression":                   {whole + mount("name: v, subPathExpr: $(POD)"), "c:"},
		"a file of items":                 {items + mount("name: v, subPath: tlsb"), "s:b"},
		"a folder of items":               {items + mount("name: v, subPath: tls"), "s:a"},
		"a key that items rename":         {items + mount("name: v, subPath: a"), ""},
	} {
		var reads []string
		workload := testinput.Object("Deployment.apps/shop/web", "spec: {template: {spec: {"+test.pod+"}}}")
		for _, read := range object.ConfigReadAtStart(workload) {
			reads = append(reads, read.Name+":"+strings.Join(read.Keys, ","))
		}
		if got := strings.Join(reads, " "); got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}
