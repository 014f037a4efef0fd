package component

import "github.com/kubewave/terraform-provider-component/internal/redact"

// OwnSecrets finds what looks like a secret in the component's own Secrets, before and after an apply.
type OwnSecrets struct {
	// Texts finds the secrets whose values the plan knows.
	Texts *redact.Redactor
	// Fields are the texts of the fields in which the refresh has found a secret.
	Fields map[string]bool
}

// Finds reports whether a text contains a secret. With nil, none does.
func (o *OwnSecrets) Finds(text string) bool {
	return o != nil && (o.Fields[text] || o.Texts.Finds(text))
}
