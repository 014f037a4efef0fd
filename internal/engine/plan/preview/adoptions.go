package preview

import (
	"maps"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// IsCreation reports whether an entry of the attribute "changes" announces that an object is created.
func IsCreation(entry string) bool { return overview.ParseEntry(entry).Verb == overview.Created }

// WithAdoptions returns the planned values with the entries of the objects that are adopted, or that replace a
// leftover hook. approved are the known entries of the plan that is being applied, which stay as they are.
//
// Whether a new object is created or adopted is the one planned value that depends on live objects.
// Terraform passes nothing of the approved plan to the apply of a create, but it refuses the apply if
// the repeated plan has other values. So an object that appears in between is never overwritten.
func (p Planned) WithAdoptions(changes []*decide.Change, approved map[string]string) Planned {
	p.Changes = maps.Clone(p.Changes)
	p.CreateOrAdopt = map[string]bool{}

	for _, change := range changes {
		if !p.isNew(change.Key) {
			continue
		}
		// Terraform requires the approved entry in the state, whatever the apply finds now.
		if entry := approved[change.Key]; entry != "" {
			p.Changes[change.Key] = entry
			continue
		}

		// An object that is being deleted is not adopted. The apply waits until it is gone, and creates it.
		terminating := change.Live != nil && change.Live.GetDeletionTimestamp() != nil
		if change.Action() == decide.Adopt && !terminating {
			p.Changes[change.Key] = overview.Entry{Verb: overview.Adopted, Apply: p.Apply}.String()
		}
		// Helm has left a finished hook of the same name behind, which this one replaces.
		if change.ReplacesLeftover() && !terminating {
			p.Changes[change.Key] = overview.Entry{Verb: overview.RanAgain, Apply: p.Apply}.String()
		}
		p.CreateOrAdopt[change.Key] = change.AtPlan.Takeover.CreateOrAdopt
	}

	p.Summary = p.countsWith(nil).String()
	return p
}

// KnowsAdoptions reports whether the plan can tell for each new object if it is created or adopted.
func (p Planned) KnowsAdoptions() bool { return !anyOf(p.CreateOrAdopt) }

// countsWith returns the counts with the new objects divided into created, adopted and undecided ones. [Describe] has
// counted all of them as created. undecided has the keys of those that may be either.
func (p Planned) countsWith(undecided map[string]bool) counts {
	all := p.counts
	adopted := overview.Entry{Verb: overview.Adopted, Apply: p.Apply}.String()
	for key, entry := range p.Changes {
		switch {
		case undecided[key]:
			all.created--
			all.undecided++
		case entry == adopted:
			all.created--
			all.adopted++
		}
	}
	return all
}

// WithoutCluster returns the planned values of a plan that cannot look for existing objects. Each new object may then
// be created or adopted.
func (p Planned) WithoutCluster() Planned {
	p.CreateOrAdopt = map[string]bool{}
	for key := range p.Changes {
		p.CreateOrAdopt[key] = p.isNew(key)
	}
	return p
}

// isNew reports whether this apply adds an object to the component.
func (p Planned) isNew(key string) bool {
	return p.Changes[key] == overview.Entry{Verb: overview.Created, Apply: p.Apply}.String()
}

// KnownChanges returns the entries of the attribute "changes" that the plan is sure of.
func (p Planned) KnownChanges() map[string]string {
	known := maps.Clone(p.Changes)
	maps.DeleteFunc(known, func(key, _ string) bool { return p.UnknownChange[key] || p.CreateOrAdopt[key] })
	return known
}
