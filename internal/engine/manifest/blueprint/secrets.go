package blueprint

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// SecretsInClear returns a warning if files seem to contain values of Secrets. Terraform shows the
// files of a blueprint in plans and keeps them in its state.
func SecretsInClear(b Blueprint) []fault.Warning {
	var lines []string
	for name, text := range b.Files {
		if slices.ContainsFunc(object.Documents([]byte(text)), hasSecretInClear) {
			lines = append(lines, " "+name)
		}
	}
	if len(lines) == 0 {
		return nil
	}

	slices.Sort(lines)
	return []fault.Warning{{
		Title: fmt.Sprintf("%s of blueprint %s %s to contain an unencrypted Secret",
			phrase.Counted(len(lines), "file", "files"), b.Identity, phrase.Plural(len(lines), "seems", "seem")),
		Lines: append(lines, " Terraform shows the files of a blueprint in plans, and stores them in its state. Insert the values with a template (sensitive_values, values_wo, values_from), or encrypt the file with SOPS."),
	}}
}

// hasSecretInClear reports whether a document is a Secret with a value that is neither encrypted nor filled in later.
func hasSecretInClear(document object.Document) bool {
	if value, err := document.Value(); err == nil {
		return isSecretInClear(value)
	}

	// A template need not be valid YAML, so it is searched. The patterns expect LF.
	text := strings.ReplaceAll(string(document.Text), "\r\n", "\n")
	return secretManifest.MatchString(text) && clearEntry.MatchString(text) && !encryptedFile.MatchString(text)
}

// isSecretInClear is [hasSecretInClear] for a decoded document, or an item of a List.
func isSecretInClear(value any) bool {
	manifest, _ := value.(map[string]any)
	if manifest["sops"] != nil {
		return false
	}
	if manifest["kind"] != object.SecretKind.Kind {
		return slices.ContainsFunc(jsonvalue.Items(manifest["items"]), isSecretInClear)
	}

	for _, field := range []string{"data", "stringData"} {
		for _, entry := range jsonvalue.MapIn(manifest, field) {
			switch entry := entry.(type) {
			case string:
				if entry != "" && !strings.Contains(entry, "{{") && !strings.HasPrefix(entry, "${") {
					return true
				}
			case int64, float64:
				return true
			}
		}
	}
	return false
}

// Patterns for the manifest of a Secret with a value that no template fills in.
var (
	secretManifest = regexp.MustCompile(`(?m)^kind:[ \t]*["']?Secret["']?[ \t]*$`)
	clearEntry     = regexp.MustCompile(`(?m)^(?:data|stringData):[ \t]*(?:\{[^{}\n]*[^{}\s][^{}\n]*\}[ \t]*$|(?:\n[ \t]+.*)*\n[ \t]+[^\s:#]+:[ \t]*["']?[^\s"'{#|>])`)
	encryptedFile  = regexp.MustCompile(`(?m)^sops:[ \t]*$`)
)
