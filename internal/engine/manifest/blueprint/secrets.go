package blueprint

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// SecretsInClear returns a warning if files seem to contain values of Secrets. Terraform shows the
// files of a blueprint in plans and keeps them in its state.
func SecretsInClear(b Blueprint) []fault.Warning {
	var lines []string
	for name, text := range b.Files {
		// The files may be templates, so they are searched instead of parsed. The patterns expect LF and no BOM.
		text = strings.ReplaceAll(strings.TrimPrefix(text, "\ufeff"), "\r\n", "\n")
		for document := range strings.SplitSeq(text, "\n---") {
			hasSecretValue := secretManifest.MatchString(document) && clearEntry.MatchString(document)
			if hasSecretValue && !encryptedFile.MatchString(document) {
				lines = append(lines, " "+name)
				break
			}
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

// Patterns for the manifest of a Secret with a value that no template fills in.
var (
	secretManifest = regexp.MustCompile(`(?m)^kind:[ \t]*["']?Secret["']?[ \t]*$`)
	clearEntry     = regexp.MustCompile(`(?m)^(?:data|stringData):[ \t]*(?:\{[^{}\n]*[^{}\s][^{}\n]*\}[ \t]*$|(?:\n[ \t]+.*)*\n[ \t]+[^\s:#]+:[ \t]*["']?[^\s"'{#|>])`)
	encryptedFile  = regexp.MustCompile(`(?m)^sops:[ \t]*$`)
)
