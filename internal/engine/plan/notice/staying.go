package notice

import (
	"cmp"
	"strings"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/display"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

var topicValuesStay = &topic{
	title:   "{n} {object|objects} of component {component} will keep values that are not in {its manifest|their manifests}",
	closing: " The cluster or another tool keeps the values on the left. The values on the right, from the manifests, are not applied.",
}

// ValuesThatStay lists the fields that keep their live values although the manifest has dropped them. It also
// says if a volume is larger than its manifest.
func ValuesThatStay(s *session.Access, change *decide.Change, found send.Prediction) []Notice {
	staying := cmp.Or(found.Staying, fieldpath.NewSet())
	if change.Recorded != nil && !staying.Empty() {
		// With nodePort: 0, say, the API server has chosen the value. It is no surprise that it stays.
		former, _ := change.Recorded.Sent() // An object that was never applied has no text.
		staying = fields.Filter(staying, func(path fieldpath.Path) bool { return !asksForDefault(former, path) })
	}

	// Filled are the fields in which the update keeps the cluster's value. One of them is the size of a PVC that has
	// grown, because a volume cannot shrink.
	for _, pointer := range change.Preserved.Filled {
		if !strings.HasSuffix(pointer, "/storage") {
			continue
		}

		asked, _ := jsonvalue.ValueAt(change.Object.Object, pointer)
		size, _ := jsonvalue.ValueAt(change.Live.Object, pointer)
		if object.CompareSizes(size, asked) > 0 {
			staying = staying.Union(fieldpath.NewSet(fields.PathOf(pointer)))
		}
	}

	afterApply := cmp.Or(found.Written, change.Live)
	lines := display.ViewOf(s.OwnerLabels(), change).FieldDifferences(staying, afterApply, change.Object)
	return noticeOf(topicValuesStay, blockOf(change.ID.String(), lines)...)
}
