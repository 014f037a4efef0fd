package cluster

import (
	"context"
	"testing"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// The second step sees what the first one has read, each answer once, and nothing that the first
// step has done with it.
func TestReads(t *testing.T) {
	t.Parallel()
	p := newPlace(t)
	obj := p.create("{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: NAMESPACE, labels: {app: a}}, data: {text: before}}")
	served, err := p.Catalog.TypeFor(t.Context(), obj.GroupVersionKind())
	if err != nil {
		t.Fatal(err)
	}
	text := func(ctx context.Context) [2]string {
		t.Helper()
		got, err := p.Get(ctx, served, p.namespace, "a")
		if err != nil {
			t.Fatal(err)
		}
		list, err := p.List(ctx, served, p.namespace, "app=a")
		if err != nil || len(list) != 1 {
			t.Fatalf("%v, %d objects", err, len(list))
		}
		var texts [2]string
		for i, found := range []*unstructured.Unstructured{got, &list[0]} {
			texts[i], _, _ = unstructured.NestedString(found.Object, "data", "text")
			_ = unstructured.SetNestedField(found.Object, "changed in memory", "data", "text")
		}
		return texts
	}
	reads := &Reads{}
	first := text(reads.Keep(t.Context()))
	p.patch(obj, `{"data": {"text": "after"}}`)
	again := reads.Use(t.Context())
	got := [][2]string{first, text(again), text(again), text(t.Context())}
	want := [][2]string{{"before", "before"}, {"before", "before"}, {"after", "after"}, {"after", "after"}}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestReadsRepeatAnAbsenceOnlyBeforeACreate(t *testing.T) {
	t.Parallel()
	plain := func(ctx context.Context) context.Context { return ctx }
	for name, c := range map[string]struct {
		first, second func(context.Context) context.Context
		sent          int
	}{
		"both steps prepare a create":        {BeforeCreate, BeforeCreate, 1},
		"the first step has another reason":  {plain, BeforeCreate, 2},
		"the second step has another reason": {BeforeCreate, plain, 2},
	} {
		reads, sent := &Reads{}, 0
		for _, ctx := range []context.Context{c.first(reads.Keep(t.Context())), c.second(reads.Use(t.Context()))} {
			question := request{name: "a"}
			_, err := question.reuseOrSend(ctx, func() ([]unstructured.Unstructured, error) {
				sent++
				return nil, apierrors.NewNotFound(question.resource.GroupResource(), question.name)
			})
			if !apierrors.IsNotFound(err) {
				t.Errorf("%s: got %v", name, err)
			}
		}
		if sent != c.sent {
			t.Errorf("%s: %d requests, want %d", name, sent, c.sent)
		}
	}
}
