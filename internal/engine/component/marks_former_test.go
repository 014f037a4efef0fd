package component

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestFormerMarks(t *testing.T) {
	marks, web, other := OwnerLabels{Prefix: object.AnnotationPrefix}, NewOwner("c", "shop", "web"), NewOwner("c", "shop", "other")
	web.HasFormerLabels = true
	type seen struct {
		Owner, Digest string
		// Found counts the selectors of web that match. Left counts the marks after a release.
		Found, Left int
	}
	const ofWeb = "component shop/web (terraform-provider-component)"
	for name, c := range map[string]struct {
		owners map[OwnerLabels]Owner
		want   seen
	}{
		"former marks are ours":          {map[OwnerLabels]Owner{formerMarks: web}, seen{ofWeb, formerMarks.Prefix, 1, 0}},
		"current marks take precedence":  {map[OwnerLabels]Owner{formerMarks: web, marks: web}, seen{ofWeb, marks.Prefix, 1, 0}},
		"an adopted object is not ours":  {map[OwnerLabels]Owner{formerMarks: web, marks: other}, seen{"component shop/other (terraform-provider-component)", marks.Prefix, 0, 0}},
		"the marks of the operator stay": {map[OwnerLabels]Owner{formerMarks: {ID: "shop/web", Hash: "x"}}, seen{"component-operator (shop/web)", "", 0, 3}},
	} {
		live := &unstructured.Unstructured{Object: map[string]any{}}
		for m, owner := range c.owners {
			live = m.Put(&Want{Object: live, Digest: m.Prefix}, owner)
		}
		got := seen{Owner: marks.OwnerOf(live).String(), Digest: marks.DigestOf(live)}
		for _, text := range marks.Selectors(web) {
			if selector, err := labels.Parse(text); err != nil {
				t.Fatal(err)
			} else if selector.Matches(labels.Set(live.GetLabels())) {
				got.Found++
			}
		}
		marks.Remove(live)
		got.Left = len(live.GetLabels()) + len(live.GetAnnotations())
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
