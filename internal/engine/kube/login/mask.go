// Package login says why a login to a cluster or a bucket has failed, without printing credentials.
package login

import (
	"regexp"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// Mask returns the message of a failed login without what looks like a credential.
func Mask(text string) string {
	// First mask what its form gives away, including the credentials in URLs.
	text = tokenLike.ReplaceAllLiteralString(object.StripCredentials(text), redact.Redacted)

	// Then mask the values whose names suggest a credential, as in password=abc.
	for _, assignment := range assignments {
		text = assignment.ReplaceAllStringFunc(text, func(found string) string {
			parts := assignment.FindStringSubmatch(found)
			name := parts[1]
			separator := parts[2]
			if redact.IsCredential(strings.TrimSpace(name)) {
				return name + separator + redact.Redacted
			}
			return found
		})
	}
	return text
}

var (
	// tokenLike matches PEM blocks, authorization headers, JSON web tokens, and long runs of base64.
	tokenLike = regexp.MustCompile(`-----BEGIN [A-Z ]+-----[^-]*(-----END [A-Z ]+-----)?` +
		`|\b(Bearer|Basic) [\w.~+/=-]{12,}|eyJ[\w.=-]{12,}|[\w+=-]{40,}`)
	// assignments match a name, a separator and a value, of which the first two are groups. The first pattern is
	// for name=value and "name": "value", and the second for a line of YAML.
	assignments = []*regexp.Regexp{
		regexp.MustCompile(`([\w.-]+)(=["']?|["']: ?["'])[^\s"'&?]+`),
		regexp.MustCompile(`(?m)^([ \t]*[\w.-]+)(: )\S+$`),
	}
)
