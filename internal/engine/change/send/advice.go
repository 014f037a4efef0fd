package send

import (
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// patchAdvice returns the configuration that gives an update policy to an object of a chart, whose user
// usually cannot edit the template. It is empty for other objects.
func patchAdvice(s *session.Access, change *decide.Change, policy string) string {
	if change.Origin.Folder != object.ChartTemplates {
		return ""
	}
	namespace := ""
	if change.Rendered.Namespace != "" {
		namespace = fmt.Sprintf("\n           namespace = %q", change.Rendered.Namespace)
	}
	return fmt.Sprintf(` If you cannot edit the chart, add this post_build patch to the resource:

   post_build {
     patch {
       patch = yamlencode({
         apiVersion = %q
         kind = %q
         metadata = {
           name = %q%s
           annotations = { %q = %q }
         }
       })
     }
   }`, change.Object.GetAPIVersion(), change.ID.Kind, change.ID.Name, namespace, s.Options.AnnotationPrefix+"/update-policy", policy)
}
