package report

import (
	"maps"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// hideOwnSecrets extends c.Privacy to the fields that repeat a secret of the component's own Secrets, such as a
// password in a ConfigMap's URL. A saved plan has no data of Secrets, so only the attribute "details" says which fields
// do. Where it cannot, the report prints no values.
func (r resourceChange) hideOwnSecrets(c *overview.Change, details string) {
	// complete is false if "details" names a field that the objects lack.
	texts, complete := c.SecretTexts(details)
	lacksDetails := isMarked(r.Change.AfterUnknown, "details") && (containsSecretObject(c.Before) || containsSecretObject(c.After))
	unknown := !complete || lacksDetails
	// The details of a replacement are those of a create, and say nothing about the former objects.
	unknownBefore := actionOf(r.Change.Actions) == "replace" && containsSecretObject(c.Before)

	privacyOf := c.Privacy
	before := c.Before
	c.Privacy = func(id string) diff.Privacy {
		privacy := privacyOf(id)
		isSecret := privacy.IsSecret
		privacy.IsSecret = func(text string) bool { return texts[text] || isSecret(text) }
		privacy.NoValues = privacy.NoValues || unknown || (unknownBefore && before[id] != "")
		return privacy
	}
}

func containsSecretObject(objects map[string]string) bool {
	return slices.ContainsFunc(slices.Collect(maps.Keys(objects)), func(id string) bool {
		return strings.HasPrefix(id, "Secret/")
	})
}
