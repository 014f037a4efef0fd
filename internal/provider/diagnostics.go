package provider

import (
	"errors"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/provider/wording"
)

// addError reports an error of the engine, with a diagnostic for each problem that has its own remedy.
func addError(diags *diag.Diagnostics, err error) {
	for _, problem := range session.ProblemsToReport(err) {
		addProblem(diags, problem)
	}
}

// addProblem reports one problem. The type of the error decides the title, and whether Terraform shows the
// attribute that has caused it.
func addProblem(diags *diag.Diagnostics, err error) {
	var input *fault.InputError
	var missing *fault.MissingInputError
	var source *fault.SourceError
	var ofObject *fault.ObjectError
	var component *fault.ComponentError
	var notReady *fault.NotReadyError

	// If a permission is missing, this has the kubectl commands that grant it.
	grant := ""
	if advice := session.GrantAdvice(err); advice != "" {
		grant = "\n\n" + advice
	}

	// The order matters, because one error can wrap another. Those that bring their own title come first. The
	// general errors of an attribute or of the source come last.
	switch {
	case errors.As(err, &notReady):
		diags.AddError(notReady.Title(), notReady.Error())
	case errors.As(err, &ofObject):
		diags.AddError(ofObject.Title, ofObject.Error())
	case errors.As(err, &component):
		diags.AddError(component.Title, wording.Sentence(component.Error())+grant)
	case errors.As(err, &missing) && missing.Absent != "":
		// For example, the Secret of values_from does not exist. In the next case, reading it may be forbidden.
		diags.AddError("An input does not exist", missing.Error())
	case errors.As(err, &missing):
		diags.AddError("An input cannot be read", missing.Error())
	case errors.As(err, &input):
		for _, problem := range object.Problems(input.Err) {
			diags.AddAttributeError(path.Root(input.Field), inputTitle(input.Field), wording.Sentence(problem.Error()))
		}
	case errors.As(err, &source):
		diags.AddError(sourceTitle(err), wording.Sentence(err.Error()))
	default:
		diags.AddError("Unexpected error", wording.Sentence(err.Error()))
	}
}

// inputTitle returns the title for problems of an attribute that only the engine finds.
func inputTitle(attribute string) string {
	switch attribute {
	case "source":
		return "The source cannot be loaded"
	case "source_revision":
		return "The source has a different revision"
	case "source_digest":
		return "The source has different files"
	case "dependencies":
		return "The component depends on itself"
	case "decryption":
		return "Invalid decryption keys"
	}
	return "Invalid " + attribute
}

// sourceTitle returns the title for a problem in the files of a source. The problem is in one manifest if the error
// knows the name of the object, or the number of its YAML document. Otherwise, it is in a template, a chart or a
// kustomization.
func sourceTitle(err error) string {
	var manifest *object.Error
	if errors.As(err, &manifest) && (manifest.ID.Name != "" || manifest.Origin.Document > 0) {
		return "Invalid manifest"
	}
	return "The source cannot be rendered"
}

// firstLine returns the cause of an error, without the advice.
func firstLine(err error) string {
	line, _, _ := strings.Cut(err.Error(), "\n")
	return wording.Sentence(line)
}

// notRefreshed returns the text of a warning about a resource whose cluster does not answer.
func notRefreshed(err error) string {
	return "The cluster does not answer, so the state may be out of date. Terraform continues because on_unreachable is set. " + firstLine(err)
}

// notPlanned is the text of a warning about a resource whose cluster does not answer.
const notPlanned = "The cluster does not answer, so the plan only shows changes of the configuration. Terraform continues because " +
	"on_unreachable is set."

// onlyForgotten returns the text of a warning about a resource that was removed from state without
// its cluster.
func onlyForgotten(err error) string {
	return "The cluster does not answer, and on_unreachable is \"forget\". Nothing was deleted in the cluster. " + firstLine(err)
}
