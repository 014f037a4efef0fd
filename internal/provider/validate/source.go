package validate

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/provider/wording"
)

// Key accepts keys that verify signatures. Messages do not quote them.
func Key(what string, as func(text string) source.Verify) validator.String {
	return Text("The value contains "+what+".", func(text string) error {
		if text == "" {
			return fmt.Errorf("the value must contain %s", what)
		}
		return as(text).Check()
	})
}

// SignedChart accepts the attribute verify if the chart can have such a signature.
// It reports a kind of signature that the chart cannot have.
func SignedChart() validator.Object {
	const description = "verify requires a chart in a repository, and cosign_key requires an OCI registry."
	return Object(description, func(at path.Path, value types.Object, diags *diag.Diagnostics) {
		attributes := value.Attributes()
		verify, _ := attributes["verify"].(types.Object)
		repository, _ := attributes["repository"].(types.String)
		key := verify.Attributes()["cosign_key"]
		switch {
		case verify.IsNull():
		case !attributes["path"].IsNull():
			diags.AddAttributeError(at.AtName("verify"), "A local chart cannot be verified",
				"verify requires a chart in a repository. Remove verify, or set repository, name and version instead of path.")
		case key != nil && !key.IsNull() && strings.HasPrefix(repository.ValueString(), "http"):
			diags.AddAttributeError(at.AtName("verify"), "cosign_key requires an OCI registry",
				"This chart is in a Helm repository, which has no signatures of cosign. To verify its provenance file, set keyring instead.")
		}
	})
}

// OpenHeaders accepts headers whose names do not indicate a secret.
// It reports each header that probably contains a secret.
func OpenHeaders() validator.Map {
	const description = "No header contains a secret."
	return Map(description, func(at path.Path, value types.Map, diags *diag.Diagnostics) {
		for _, name := range slices.Sorted(maps.Keys(value.Elements())) {
			if secretHeaders.MatchString(name) {
				diags.AddAttributeError(at.AtMapKey(name), "The header contains a secret",
					fmt.Sprintf("Terraform would store the secret in the header %s in its state. Set the header in a block registry of "+
						"the provider.", name))
			}
		}
	})
}

var secretHeaders = regexp.MustCompile(`(?i)^(proxy-)?authorization$|cookie|token|secret|password|api-?key`)

// OneChart accepts either the path of a chart, or a complete reference to a chart in a repository.
// It reports missing and contradicting attributes. Unknown attributes count as set.
func OneChart() validator.Object {
	const description = "Either path is set, or repository, name and version."
	return Object(description, func(at path.Path, value types.Object, diags *diag.Diagnostics) {
		attributes := value.Attributes()
		isSet := func(name string) bool { return !attributes[name].IsNull() }
		var missing []string
		for _, name := range []string{"repository", "name", "version"} {
			if !isSet(name) {
				missing = append(missing, name)
			}
		}
		const rule = "For a local chart, set path. For a chart in a repository, set repository, name and version."
		switch {
		case isSet("path") && len(missing) < 3:
			set := slices.DeleteFunc([]string{"repository", "name", "version"}, func(name string) bool { return !isSet(name) })
			diags.AddAttributeError(at, "The chart has two locations", "path and "+strings.Join(set, ", ")+" are both set. "+rule)
		case isSet("path"):
		case len(missing) == 3:
			diags.AddAttributeError(at, "No chart", rule)
		case len(missing) > 0:
			diags.AddAttributeError(at, "Incomplete reference to a chart", "Missing: "+strings.Join(missing, ", ")+". "+rule)
		case isSet("dependency_update"):
			diags.AddAttributeError(at, "dependency_update requires a local chart",
				"A chart in a repository already contains its dependencies. Remove dependency_update.")
		}
	})
}

// SomeFiles accepts a map with at least one file. The names are relative paths inside the source.
// It reports each invalid file.
func SomeFiles() validator.Map {
	const description = "The map contains at least one file. The names are relative paths inside the source."
	return Map(description, func(at path.Path, value types.Map, diags *diag.Diagnostics) {
		if len(value.Elements()) == 0 {
			diags.AddAttributeError(at, "No files", "The map of files is empty. Add at least one file.")
		}
		for name, content := range value.Elements() {
			if content.IsNull() {
				diags.AddAttributeError(at.AtMapKey(name), "Invalid file",
					fmt.Sprintf("The content of %q is null. For an empty file, set it to \"\".", name))
			}
		}
		for _, problem := range source.NameProblems(slices.Sorted(maps.Keys(value.Elements()))) {
			diags.AddAttributeError(at.AtMapKey(problem.Name), "Invalid file", wording.Sentence(problem.Error()))
		}
	})
}
