package migrate

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// wiring lists what components need to reach the same cluster as their releases. It follows the
// configuration of the Helm provider from each release up through the calls of its module.
type wiring struct {
	uses      []use
	handovers []handover
	// providers are the blocks provider "helm" at which the search has ended.
	providers []block
}

// A use says that a module needs a configuration of the provider.
type use struct {
	at    block // the release, or the call that leads to it
	alias string
	// inherited is true if the configuration is not in the module itself.
	inherited bool
}

// A handover is an entry for the Helm provider in the argument providers of a module call, such as
// helm.inner = helm.outer.
type handover struct {
	call         block
	item         hclsyntax.ObjectConsItem
	inner, outer string // the aliases in the called and in the calling module
}

// findProviders fills the wiring of the release.
func (r *release) findProviders() {
	alias := ""
	ok := true
	if e := argument(r.Body, "provider"); e != nil {
		alias, ok = helmAlias(e)
	}
	// Otherwise, the conversion of the argument provider has already refused the release.
	if ok {
		r.findProviderFrom(r.block, alias)
	}
}

// findProviderFrom finds the configuration of the Helm provider that a block gets under an alias, in its own module or
// in the callers. It adds each step to the wiring, and refuses the release if a step cannot be converted.
func (r *release) findProviderFrom(from block, alias string) {
	m := from.module
	if slices.ContainsFunc(r.wiring.uses, func(u use) bool { return u.at.module == m && u.alias == alias }) {
		return // Another call has already led to this module.
	}
	r.checkRequirements(m)

	// In a called module, a block without options only declares that the caller passes the configuration.
	blocks := slices.DeleteFunc(m.providers(helmProvider, alias), func(b block) bool {
		return len(m.callers) > 0 && !hasOptions(b)
	})
	r.wiring.uses = append(r.wiring.uses, use{at: from, alias: alias, inherited: len(blocks) == 0})

	switch {
	case len(blocks) > 1:
		r.refuse(blocks[1].DefRange(), "Several blocks configure its provider, as with an override file. Merge them first.")
	case len(blocks) == 1:
		// Convert the block only to find obstacles. Its code and notes are added later, once for all releases.
		trial := report{subject: r.subject}
		convertProvider(blocks[0], &trial)
		r.obstacles = append(r.obstacles, trial.obstacles...)
		r.wiring.providers = append(r.wiring.providers, blocks[0])
	default:
		for _, call := range m.callers {
			r.findProviderInCaller(call, alias)
		}
	}
}

// findProviderInCaller continues the search in a module that calls the current one. alias is that in the called module.
func (r *release) findProviderInCaller(call block, alias string) {
	if passed, ok := argument(call.Body, "providers").(*hclsyntax.ObjectConsExpr); ok {
		for _, item := range passed.Items {
			inner, isHelm := helmAlias(item.KeyExpr)
			if !isHelm || inner != alias {
				continue
			}

			outer, ok := helmAlias(item.ValueExpr)
			if !ok {
				r.refuse(item.ValueExpr.Range(), "Its provider is neither helm nor helm.ALIAS. Convert this release by hand.")
				return
			}
			r.wiring.handovers = append(r.wiring.handovers, handover{call, item, alias, outer})
			r.findProviderFrom(call, outer)
			return
		}
	}

	// Without an entry in providers, the module inherits from its caller, so continue with the same alias.
	r.findProviderFrom(call, alias)
}

func (w *wiring) merge(other wiring) {
	w.uses = union(w.uses, other.uses)
	w.handovers = union(w.handovers, other.handovers)
	w.providers = union(w.providers, other.providers)
}

func union[T comparable](all, more []T) []T {
	for _, item := range more {
		if !slices.Contains(all, item) {
			all = append(all, item)
		}
	}
	return all
}

// addToFiles edits the files so that the provider "component" is configured, passed and required wherever the Helm
// provider is for the converted releases.
func (w *wiring) addToFiles() []Note {
	r := report{subject: "provider"}
	for _, helm := range w.providers {
		alias, _ := constantText(argument(helm.Body, "alias"))
		if existing := helm.module.providers(componentType, alias); len(existing) > 0 {
			r.note(existing[0].DefRange(), "The new components use this block. Check that it names the same cluster as %s.",
				providerName(helmProvider, alias))
			continue
		}
		helm.file.insertAfter(helm.Range().End.Byte, convertProvider(helm, &r))
	}

	for _, h := range w.handovers {
		h.add()
	}

	var first []block                   // one for each module that needs the provider
	inherited := map[*module][]string{} // the aliases that each module gets from its callers
	for _, u := range w.uses {
		m := u.at.module
		if !slices.ContainsFunc(first, func(b block) bool { return b.module == m }) {
			first = append(first, u.at)
		}

		// Skip a configuration that the module has itself, and one that another release has already noted.
		if !u.inherited || slices.Contains(inherited[m], u.alias) {
			continue
		}
		inherited[m] = append(inherited[m], u.alias)
		if len(m.callers) == 0 && len(m.providers(componentType, u.alias)) == 0 {
			// The search has ended at the top of the directory, without a provider block.
			r.note(u.at.DefRange(), "No block configures %s in this directory. Give %s the same connection, in the module that calls this one "+
				"or with KUBE_ variables.", providerName(helmProvider, u.alias), providerName(componentType, u.alias))
		}
	}

	// The configuration without an alias is not listed in configuration_aliases.
	for _, b := range first {
		addRequirement(b, slices.DeleteFunc(inherited[b.module], func(alias string) bool { return alias == "" }))
	}
	return r.notes
}

// add passes this provider to the module in the same way as the Helm provider.
func (h handover) add() {
	passed, _ := argument(h.call.Body, "providers").(*hclsyntax.ObjectConsExpr)
	f := h.call.file
	key := providerName(componentType, h.inner)
	for _, item := range passed.Items {
		if strings.TrimSpace(f.text(spanOf(item.KeyExpr.Range()))) == key {
			return // The call already passes it.
		}
	}

	// The new entry stands before that of Helm: on its own line if that has one, and otherwise in the same line.
	entry := key + " = " + providerName(componentType, h.outer)
	at := h.item.KeyExpr.Range().Start.Byte
	if isBlank(f.source[f.lineStart(at):at]) {
		f.insert(f.leadingStart(at), entry+"\n"+f.indentation(at))
	} else {
		f.insert(at, entry+", ")
	}
}
