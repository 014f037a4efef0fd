package send

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// replaceAdvice says how to write an object that only server-side apply refuses. It is empty for a patch,
// which must not replace the object of somebody else, and if the policy avoids server-side apply where it can.
func replaceAdvice(s *session.Access, change *decide.Change) string {
	switch {
	case change.IsPatch(), change.Policies.Update == component.UpdateRecreate:
		return ""
	case change.IsTask():
		// A replacement would lack the immutable fields that Kubernetes adds to Jobs and Pods.
		return " To create the object without server-side apply, and again after each change, annotate it with " + policyAdvice(s, change, "recreate")
	}
	return " To write the object without server-side apply, annotate it with " + policyAdvice(s, change, "replace")
}

// policyAdvice ends a sentence with the annotation for an update policy. The user of a chart usually cannot
// edit the template, and also gets a patch. That is a JSON patch, because a merge drops repeated list items.
func policyAdvice(s *session.Access, change *decide.Change, policy string) string {
	annotation := s.Options.AnnotationPrefix + "/update-policy"
	advice := annotation + ": " + policy + "."
	if change.Origin.Folder != object.ChartTemplates {
		return advice
	}
	return advice + fmt.Sprintf(` If you cannot edit the chart, add this post_build patch to the resource:

   post_build {
     patch {
       target {
         %s
       }
       patch = jsonencode([{
         op    = "add"
         path  = %q
         value = %q
       }])
     }
   }`, strings.Join(targetOf(change), "\n         "), "/metadata/annotations/"+jsonvalue.Escape(annotation), policy)
}

// targetOf returns the arguments of a target block that selects an object as its template renders it.
func targetOf(change *decide.Change) []string {
	id := change.Rendered
	arguments := []string{"kind = " + literalPattern(id.Kind), "name = " + literalPattern(id.Name)}
	if id.Namespace != "" && change.ID.Namespace != "" {
		arguments = append(arguments, "namespace = "+literalPattern(id.Namespace))
	}
	if !object.IsBuiltin(id.Group) {
		arguments = append(arguments, "group = "+literalPattern(id.Group))
	}
	return arguments
}

// literalPattern returns a string of HCL with the regular expression for exactly this text. Braces get a
// backslash, so they cannot begin an interpolation.
func literalPattern(text string) string { return strconv.Quote(regexp.QuoteMeta(text)) }
