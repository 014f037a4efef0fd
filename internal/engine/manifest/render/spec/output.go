package spec

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/hook"
)

// Output is the result of a rendering.
type Output struct {
	// Manifests are the objects to apply, in the order of their files. They include hooks, whose
	// annotations determine when they are applied.
	Manifests []object.Manifest
	// Hooks are the hooks of a deletion, and those that share their ID with one of the manifests.
	Hooks []hook.ForEvent
	// Tests are the test hooks of a chart, in the order in which they run.
	Tests []object.Manifest
	// Nondeterministic are the objects in Manifests that change when the same input is rendered again.
	// NondeterministicFields are the JSON pointers to their changing fields.
	Nondeterministic       map[object.ID]component.Instability
	NondeterministicFields map[object.ID][]string
	// Secrets are the JSON pointers to fields that derive from secret values, for each alternative
	// of the input. Package sensitive sets them, like LookedUp and Decrypted.
	Secrets []map[object.ID][]string
	// LookedUp are the JSON pointers to fields that derive from Secrets that templates have looked
	// up.
	LookedUp map[object.ID][]string
	// Decrypted are the JSON pointers to fields with texts of encrypted files.
	Decrypted map[object.ID][]string
	// Encrypted are the files that secret generators have read without decrypting them.
	Encrypted object.EncryptedFiles
	// Generated are the values of [Input.Generated], used or not, and those that are new
	// in this rendering. It may be nil if the source generates none.
	Generated component.Generated
	// Independent means that the objects would certainly be the same with other generated values.
	Independent bool
	// Notes are sentences for the user.
	Notes []string
	// Unused are notes about files that look like manifests, but are not deployed.
	Unused []string
	// UnusedValues are the keys of [Helm.Examine] that have no effect, in the order of their paths.
	UnusedValues []UnusedValue
	// Evaluation is the result of [Input.Early]; nil if it is of no use.
	Evaluation *Evaluation
	// DeclaresValues means that the defaults of a chart account for all keys of the values, so none needs to be examined.
	DeclaresValues bool
	// ChartName and ChartVersion are the name and the version of the Helm chart. They are empty for
	// other sources.
	ChartName, ChartVersion string
	ChartInfo               component.ChartInfo
}

// UnusedValue is a key of the values that has no effect.
type UnusedValue struct {
	Path []string
	// Nearest is the path of the key that was probably meant; nil if none is close.
	Nearest []string
}
