package session

import (
	"errors"
	"io"
	"regexp"
	"testing"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
)

func TestConnectionError(t *testing.T) {
	for name, c := range map[string]struct {
		err  error
		want string
	}{
		"expired credentials": {apierrors.NewUnauthorized("no"), "The cluster edge rejected the credentials"},
		"a missing permission": {apierrors.NewForbidden(schema.GroupResource{Resource: "pods"}, "a",
			errors.New(`User "u" cannot get resource "pods"`)), "Missing permission"},
		"another answer":                        {apierrors.NewBadRequest("no"), "The API server returned an error"},
		"an error of an object keeps its title": {&fault.ObjectError{Err: apierrors.NewBadRequest("no")}, ""},
		"no error":                              {nil, ""},
	} {
		t.Run(name, func(t *testing.T) {
			err, title := New(Options{ClusterName: "edge"}).ConnectionError(c.err), ""
			if explained, ok := errors.AsType[*fault.ComponentError](err); ok {
				title = explained.Title
			}
			if title != c.want || !errors.Is(err, c.err) {
				t.Errorf("got %q: %v", title, err)
			}
		})
	}
}

func TestOwnerLabelsAreNeverIgnored(t *testing.T) {
	s := New(Options{IgnoreAnnotations: []*regexp.Regexp{regexp.MustCompile(".")}, IgnoreLabels: []*regexp.Regexp{regexp.MustCompile("^team$")}})
	obj := &unstructured.Unstructured{}
	obj.SetAnnotations(map[string]string{"example.org/a": "", s.OwnerLabels().Digest(): ""})
	obj.SetLabels(map[string]string{"team": "", "app": ""})
	if diff := cmp.Diff([]string{"/metadata/annotations/example.org~1a", "/metadata/labels/team"}, s.IgnoredMetadata(obj)); diff != "" {
		t.Error(diff)
	}
}

func TestMapKeepsTheFirstValueAndNoError(t *testing.T) {
	var m Map[string, int]
	if _, err := m.LoadOrMake("a", func() (int, error) { return 1, io.EOF }); !errors.Is(err, io.EOF) {
		t.Errorf("got %v", err)
	}
	got, err := m.LoadOrMake("a", func() (int, error) {
		m.Store("a", 2) // Another caller is faster.
		return 3, nil
	})
	if got != 2 || err != nil {
		t.Errorf("got %d, %v", got, err)
	}
}
