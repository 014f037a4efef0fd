package wording

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestOnlySentencesLoseTheirIndentation(t *testing.T) {
	const sentences = `
 The apply resets these fields. If a controller manages them, add them to ignore_fields.
 Restored:
 The provider cannot read its current revision: connection refused
 1 CRD, APIService or namespace is still in use. The deletion would also delete these objects:
 ConfigMap/shop/given, referenced by values_from, does not exist.
 shop/web: unless this run deletes it, the apply fails.
 adoption_policy = "Always" allows the takeover.`
	const others = `
 PersistentVolumeClaim/shop/data
 Namespace/shop
 ConfigMap/shop/a   set by kubectl-edit:
     .data.a: "1" -> "2"
 Deployment.apps/shop/web: the webhook has denied the request.
 25 CRDs of traefik.io   the chart keeps its CRDs
 ~ ConfigMap/shop/a
 and 3 more objects
 "Queue.a.io/shop/a" = ["/spec/paused"]
  terraform import component.NAME shop/web
   Overview: 1 to update

Nothing was deleted.`
	if diff := cmp.Diff(strings.ReplaceAll(sentences, "\n ", "\n")+others, Wrappable(sentences+others)); diff != "" {
		t.Error(diff)
	}
}
