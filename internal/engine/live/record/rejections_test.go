package record

import (
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestRejectionsIn(t *testing.T) {
	about := func(name string, err error, others ...string) error {
		return &fault.ObjectError{ID: object.ID{Kind: "ConfigMap", Namespace: "shop", Name: name}, Err: err, Others: others}
	}
	got := RejectionsIn(errors.Join(
		about("a", &fault.ServerError{Text: "masked", Cause: errors.New("not masked")}, "ConfigMap/shop/b"),
		about("long", &fault.ServerError{Text: strings.Repeat("ä", rejectionLength+1)}),
		about("owned", errors.New("it has another owner")),
		errors.New("the time is over"),
	))
	want := map[string]string{
		"ConfigMap/shop/a": "masked", "ConfigMap/shop/b": "masked", "ConfigMap/shop/long": strings.Repeat("ä", rejectionLength) + "…",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
