package inputs

import (
	"errors"
	"fmt"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

const lostArchiveAdvice = "Every plan needs the source, even without a change. To change other resources meanwhile, use -target. " +
	"You can also point source at a local copy of the same archive."

// AdviseOnLostArchive adds advice to the error of an installed chart that its server no longer delivers. That error
// also blocks the urgent changes of other resources. It changes err in place, and leaves other errors as they are.
func AdviseOnLostArchive(err error, c component.Component, base record.Baseline) {
	inputErr, ok := errors.AsType[*fault.InputError](err)
	if !ok || inputErr.Field != component.SourceInput {
		return
	}
	if isRemoteArchive(c.Source) && keepsInstalledSource(c, base) {
		inputErr.Err = fmt.Errorf("%w%s\n\n%s", inputErr.Err, fullStopAfter(inputErr.Err), lostArchiveAdvice)
	}
}

// fullStopAfter returns the full stop that the text of an error needs before a further sentence.
func fullStopAfter(err error) string {
	if strings.HasSuffix(err.Error(), ".") {
		return ""
	}
	return "."
}

// isRemoteArchive reports whether a source is a chart in a repository or an archive at a URL.
func isRemoteArchive(from component.Source) bool {
	switch from.(type) {
	case source.RepositoryChart, source.HTTP:
		return true
	}
	return false
}

// keepsInstalledSource reports whether the component is installed from the source that is configured now. After a
// change of the source, a typo is the likelier cause of an error than a lost archive.
func keepsInstalledSource(c component.Component, base record.Baseline) bool {
	if base.IsCreate() || !base.Prior.Private.Installed {
		return false
	}
	if !base.HasOwnRecord() || len(object.CredentialsIn(c.Inputs[component.SourceInput])) > 0 {
		// There is nothing to compare with: no record, or only a URL without its credentials. Assume no change.
		return true
	}

	// Both have come from JSON or from Terraform, so they can be encoded.
	applied, _ := object.EncodeCanonical(base.Record.Inputs[component.SourceInput])
	configured, _ := object.EncodeCanonical(c.Inputs[component.SourceInput])
	return applied == configured
}
