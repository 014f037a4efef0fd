package report

import (
	"maps"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// hideOwnSecrets hides the fields that repeat a secret of the component's own Secrets. Only the attribute
// "details" says which ones do. Where it cannot, the report prints no values.
func (r resourceChange) hideOwnSecrets(c *overview.Change, details string) {
	texts, complete := c.SecretTexts(details)
	lacksDetails := isMarked(r.Change.AfterUnknown, "details") && (hasSecret(c.Before) || hasSecret(c.After))
	unknown := !complete || lacksDetails
	// The details of a replacement are those of a create, and say nothing about the former objects.
	unknownBefore := actionOf(r.Change.Actions) == "replace" && hasSecret(c.Before)
	others := c.Privacy
	before := c.Before
	c.Privacy = func(id string) diff.Privacy {
		privacy := others(id)
		isSecret := privacy.IsSecret
		privacy.IsSecret = func(text string) bool { return texts[text] || isSecret(text) }
		privacy.NoValues = privacy.NoValues || unknown || (unknownBefore && before[id] != "")
		return privacy
	}
}

func hasSecret(objects map[string]string) bool {
	return slices.ContainsFunc(slices.Collect(maps.Keys(objects)), func(id string) bool {
		return strings.HasPrefix(id, "Secret/")
	})
}
