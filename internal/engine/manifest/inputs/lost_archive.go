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
// also blocks the urgent changes of other resources.
func AdviseOnLostArchive(err error, c component.Component, base record.Baseline) {
	unloaded, ok := errors.AsType[*fault.InputError](err)
	if !ok || unloaded.Field != component.SourceInput {
		return
	}
	if isRemoteArchive(c.Source) && keepsInstalledSource(c, base) {
		unloaded.Err = fmt.Errorf("%w%s\n\n%s", unloaded.Err, fullStopAfter(unloaded.Err), lostArchiveAdvice)
	}
}

func fullStopAfter(err error) string {
	if strings.HasSuffix(err.Error(), ".") {
		return ""
	}
	return "."
}

func isRemoteArchive(from component.Source) bool {
	switch from.(type) {
	case source.RepositoryChart, source.HTTP:
		return true
	}
	return false
}

// keepsInstalledSource is false after a change of the source, where a typo is the likely cause.
func keepsInstalledSource(c component.Component, base record.Baseline) bool {
	if base.IsCreate() || !base.Prior.Private.Installed {
		return false
	}
	if !base.HasOwnRecord() || len(object.CredentialsIn(c.Inputs[component.SourceInput])) > 0 {
		return true // No record has the former source as it was written.
	}
	// Both have come from JSON or from Terraform, so they can be encoded.
	applied, _ := object.EncodeCanonical(base.Record.Inputs[component.SourceInput])
	configured, _ := object.EncodeCanonical(c.Inputs[component.SourceInput])
	return applied == configured
}
