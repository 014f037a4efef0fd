package session

import (
	"errors"
	"strings"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

func TestGrantAdvice(t *testing.T) {
	for refusal, want := range map[string]string{
		`User "u" cannot get resource "secrets" in API group "" in the namespace "shop"`: "" +
			"  kubectl -n shop create role get-secrets --verb=get --resource=secrets\n" +
			"  kubectl -n shop create rolebinding get-secrets --role=get-secrets --user='u'",
		`User "u" cannot list resource "widgets/status" in API group "a.example" at the cluster scope`: "" +
			"  kubectl create clusterrole list-widgets --verb=list --resource=widgets.a.example/status\n" +
			"  kubectl create clusterrolebinding list-widgets --clusterrole=list-widgets --user='u'",
		"attempting to grant RBAC permissions not currently held": "",
	} {
		if _, got, _ := strings.Cut(GrantAdvice(apierrors.NewForbidden(schema.GroupResource{}, "", errors.New(refusal))), "\n"); got != want {
			t.Errorf("%s: got %q, want %q", refusal, got, want)
		}
	}
}
