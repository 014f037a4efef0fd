package component

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestFormerOwnerLabels(t *testing.T) {
	ownerLabels, web, other := OwnerLabels{Prefix: object.AnnotationPrefix}, NewOwner("c", "shop", "web"), NewOwner("c", "shop", "other")
	web.HasFormerLabels = true
	type seen struct {
		Owner, Digest string
		// Found counts the selectors of web that match. Left counts the labels and annotations that remain after
		// Remove.
		Found, Left int
	}
	const ofWeb = "component shop/web (terraform-provider-component)"
	for name, c := range map[string]struct {
		owners map[OwnerLabels]Owner
		want   seen
	}{
		"former marks are ours":          {map[OwnerLabels]Owner{formerOwnerLabels: web}, seen{ofWeb, formerOwnerLabels.Prefix, 1, 0}},
		"current marks take precedence":  {map[OwnerLabels]Owner{formerOwnerLabels: web, ownerLabels: web}, seen{ofWeb, ownerLabels.Prefix, 1, 0}},
		"an adopted object is not ours":  {map[OwnerLabels]Owner{formerOwnerLabels: web, ownerLabels: other}, seen{"component shop/other (terraform-provider-component)", ownerLabels.Prefix, 0, 0}},
		"the marks of the operator stay": {map[OwnerLabels]Owner{formerOwnerLabels: {ID: "shop/web", Hash: "x"}}, seen{"component-operator (shop/web)", "", 0, 3}},
	} {
		live := &unstructured.Unstructured{Object: map[string]any{}}
		for m, owner := range c.owners {
			live = m.Put(&Want{Object: live, Digest: m.Prefix}, owner)
		}
		got := seen{Owner: ownerLabels.OwnerOf(live).String(), Digest: ownerLabels.DigestOf(live)}
		for _, text := range ownerLabels.Selectors(web) {
			if selector, err := labels.Parse(text); err != nil {
				t.Fatal(err)
			} else if selector.Matches(labels.Set(live.GetLabels())) {
				got.Found++
			}
		}
		ownerLabels.Remove(live)
		got.Left = len(live.GetLabels()) + len(live.GetAnnotations())
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
