package preview

import (
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/display"
	"github.com/kubewave/terraform-provider-component/internal/overview"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// Details returns what the attribute "details" says about the apply: which fields change, after an overview.
// With manifests, that includes the manifests of new objects. known is false if the text depends on variables
// or settings that are known only at apply. Terraform refuses a text that differs when it plans again.
func (p Preview) Details(manifests bool) (text string, known bool) {
	c := p.Change()
	text = display.Details(c, manifests)
	if own := p.Component.Hidden.Own; own != nil {
		text += display.Text(c.SecretLines(own.Finds))
	}
	updates := !p.Baseline.IsCreate()
	// Settings decide which objects stay, and what the overview says about pods.
	leaves := len(c.Deleted)+len(c.Staying)+len(p.Planned.Postponed) > 0
	if p.OpenSettings && (leaves || overview.Opens(text)) {
		c.Deleted, c.Staying, c.Entries = nil, nil, nil
		return display.Details(c, manifests), false
	}
	if len(p.Component.Unresolved) == 0 {
		return text, true
	}
	// An unknown object may bring images or permissions. Unknown variables may also turn out to be unchanged,
	// so that nothing runs again.
	// An unknown Secret may hide fields of other objects, and an unknown object may repeat a Secret.
	printsObjects := manifests || updates || len(p.secrets()) > 0
	open := len(p.Desired.Unresolved()) > 0 && printsObjects || updates && (len(c.Hooks) > 0 || overview.Opens(text))
	// Once a password is known, it hides every field that contains it.
	return text, !open && (text == "" || !slices.ContainsFunc(p.Component.Unresolved, redact.IsCredential))
}

// Change returns what the overview and the attribute "details" are made of. It depends on planned values,
// prior state and private state only.
func (p Preview) Change() overview.Change {
	c := overview.Change{
		Namespace: p.Component.Namespace, To: overview.Version{Source: p.Planned.Artifact.Revision, App: p.Planned.ChartInfo.AppVersion},
		After: p.Planned.Objects, Unknown: p.Planned.UnknownContent, Hooks: p.runningHooks(), Privacy: p.Component.Privacy,
	}
	prior := p.Baseline.Prior
	// A state without objects has moved from another resource or cluster, so all of them would seem new.
	if prior == nil || len(prior.Objects) == 0 {
		return c
	}
	c.From = overview.Version{Source: prior.Artifact.Revision, App: prior.ChartInfo.AppVersion}
	c.Before, c.Entries = prior.Objects, maps.Clone(p.Planned.Changes)
	maps.DeleteFunc(c.Entries, func(key, entry string) bool { return entry == prior.Changes[key] })
	if p.Planned.UnknownNames {
		// A generated name differs when Terraform plans again.
		c.After = maps.Clone(c.After)
		maps.DeleteFunc(c.After, func(key, _ string) bool { return c.Unknown[key] && c.Before[key] == "" })
	}
	if !p.Component.Suspend {
		d := describer{Component: p.Component, Baseline: p.Baseline, Rendered: p.Desired.Rendered, Planned: p.Planned}
		c.Deleted, c.Staying = d.leaving()
		c.Schemas = p.schemaChanges()
	}
	return c
}
