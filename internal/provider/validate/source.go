package validate

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/provider/wording"
)

// Key accepts keys that verify signatures. what describes them in messages, which do not quote them. toVerify puts
// the text into the field for its kind of key, so that Check can parse it.
func Key(what string, toVerify func(text string) source.Verify) validator.String {
	return Text("The value contains "+what+".", func(text string) error {
		if text == "" {
			return fmt.Errorf("the value must contain %s", what)
		}
		return toVerify(text).Check()
	})
}

// SignedChart checks that a chart can have the kind of signature that its attribute verify asks for.
func SignedChart() validator.Object {
	const description = "verify requires a chart in a repository, and cosign_key requires an OCI registry."
	return Object(description, func(at path.Path, value types.Object, diags *diag.Diagnostics) {
		attributes := value.Attributes()
		verify, _ := attributes["verify"].(types.Object)
		repository, _ := attributes["repository"].(types.String)
		key := verify.Attributes()["cosign_key"]
		hasCosignKey := key != nil && !key.IsNull()
		url := repository.ValueString()
		isHelmRepository := strings.HasPrefix(url, "http") || source.IsBucketURL(url)

		switch {
		case verify.IsNull():
			// The user asks for no signature.
		case isSet(attributes["path"]):
			diags.AddAttributeError(at.AtName("verify"), "A local chart cannot be verified",
				"verify requires a chart in a repository. Remove verify, or set repository and name instead of path.")
		case hasCosignKey && isHelmRepository:
			diags.AddAttributeError(at.AtName("verify"), "cosign_key requires an OCI registry",
				"This chart is in a Helm repository, which has no cosign signatures. To verify its provenance file, set keyring instead.")
		}
	})
}

// NonSecretHeaders refuses each HTTP header whose name indicates a secret, because Terraform would store its value.
func NonSecretHeaders() validator.Map {
	const description = "No header contains a secret."
	return Map(description, func(at path.Path, value types.Map, diags *diag.Diagnostics) {
		for _, name := range slices.Sorted(maps.Keys(value.Elements())) {
			if secretHeaders.MatchString(name) {
				diags.AddAttributeError(at.AtMapKey(name), "The header contains a secret",
					fmt.Sprintf("Terraform would store the secret in the header %s in its state. Set the header in a registry block of "+
						"the provider.", name))
			}
		}
	})
}

var secretHeaders = regexp.MustCompile(`(?i)^(proxy-)?authorization$|cookie|token|secret|password|api-?key`)

// ChartLocation accepts a name, a path, or a URL that the provider can read. Messages do not quote the
// value, because it can contain a password.
func ChartLocation() validator.String {
	const must = "must be a name, a path, or a URL that begins with https://, http://, oci://, s3:// or gs://"
	return Text("The value "+must+".", func(text string) error {
		text = strings.TrimSpace(text)
		switch {
		case !strings.Contains(text, "://"), chartURL.MatchString(text):
			// A name, a path, or a valid URL.
			return nil
		case urlWithUser.MatchString(text):
			return errors.New("the URL must not contain a user name or password. Set credentials in a registry block of the provider")
		}
		return errors.New("the value " + must)
	})
}

var (
	chartURL    = regexp.MustCompile(`^(https?|oci|s3|gs)://[^/\s@]+(/\S*)?$`)
	urlWithUser = regexp.MustCompile(`^(https?|oci|s3|gs)://[^/]*@`)
)

// ChartVersion is like [VersionRange], but also accepts an empty text.
func ChartVersion() validator.String {
	return Text("The value is a version, a range of versions, or empty.", func(text string) error {
		text = strings.TrimSpace(text)
		if text == "" {
			// An empty version counts as none, so the provider chooses one.
			return nil
		}
		return checkVersionRange(text)
	})
}

// isSet reports whether a text is known and not empty.
func isSet(value attr.Value) bool {
	text, _ := value.(types.String)
	return text.ValueString() != ""
}

// OneChart accepts a chart with either a local path, or a name. It reports missing and contradicting attributes. An
// unknown attribute causes neither error, because it may turn out to be empty or not.
func OneChart() validator.Object {
	const description = "Either path or name is set."
	return Object(description, func(at path.Path, value types.Object, diags *diag.Diagnostics) {
		attributes := value.Attributes()
		localPath := attributes["path"]
		name := attributes["name"]
		isUnset := func(name string) bool { return !isSet(attributes[name]) }
		repositoryArguments := slices.DeleteFunc([]string{"repository", "name", "version"}, isUnset)
		const rule = "For a local chart, set path. For a chart in a repository, set repository and name."

		switch {
		case isSet(localPath) && len(repositoryArguments) > 0:
			diags.AddAttributeError(at, "The chart has two locations", "path and "+strings.Join(repositoryArguments, ", ")+" are both set. "+rule)
		case isSet(localPath), isSet(name), localPath.IsUnknown(), name.IsUnknown():
			// The chart has one location, or may have one at apply.
		case len(repositoryArguments) == 0:
			diags.AddAttributeError(at, "No chart", rule)
		default:
			// There is a repository or a version, but no name.
			diags.AddAttributeError(at, "Incomplete reference to a chart", "name is missing. It is what helm_release calls chart. "+rule)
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
