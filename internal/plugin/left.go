package plugin

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/follow"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/left"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// remains is what one component has left in the cluster.
type remains struct {
	labels component.OwnerLabels
	// name is empty if no object tells it.
	name, hash string
	objects    []left.Object
}

// printLeft prints what destroyed components have left. records are those of the listed components.
func (p *Plugin) printLeft(ctx context.Context, records []*record.Record) {
	all, unlisted := p.findRemains(ctx, records)
	all = withoutLiving(all, records)

	isDestroyed := true
	if len(all) > 0 && p.Namespace != "" {
		// A component can have its record in another namespace than its objects.
		everywhere, err := record.List(ctx, p.Access.ProviderCluster(), "")
		all = withoutLiving(all, everywhere)
		isDestroyed = err == nil
	}

	if len(all) > 0 {
		clusterID := p.clusterID(ctx, records)
		for _, r := range all {
			r.name = left.NameOfOwner(r.labels, clusterID, r.hash, r.objects)
		}
	}
	slices.SortFunc(all, func(a, b *remains) int { return cmp.Or(cmp.Compare(a.name, b.name), cmp.Compare(a.hash, b.hash)) })

	for _, r := range all {
		p.print(r.lines(isDestroyed || strings.HasPrefix(r.name, p.Namespace+"/"))...)
	}
	if len(unlisted) > 0 {
		p.print("", "Destroyed components may have left objects of kinds that could not be listed: "+phrase.Listed(unlisted)+".")
	}
}

// findRemains searches with the default prefix, and with each annotation_prefix of the records.
func (p *Plugin) findRemains(ctx context.Context, records []*record.Record) (all []*remains, unlisted []string) {
	byPrefix := map[component.OwnerLabels]*session.Access{p.Access.OwnerLabels(): p.Access}
	for _, rec := range records {
		access := follow.AccessFor(p.Access, rec)
		byPrefix[access.OwnerLabels()] = access
	}

	for labels, access := range byPrefix {
		found := left.In(ctx, access, p.Namespace)
		unlisted = append(unlisted, found.Unlisted...)

		byHash := map[string]*remains{}
		for _, o := range found.Labelled {
			hash := o.Metadata.Labels[labels.LeftBy()]
			byHash[hash] = cmp.Or(byHash[hash], &remains{labels: labels, hash: hash})
			byHash[hash].objects = append(byHash[hash].objects, o)
		}
		all = slices.AppendSeq(all, maps.Values(byHash))
	}
	return all, slices.Compact(slices.Sorted(slices.Values(unlisted)))
}

// withoutLiving drops what existing components have left. The plans of their destroys name that.
func withoutLiving(all []*remains, records []*record.Record) []*remains {
	living := map[string]bool{}
	for _, rec := range records {
		living[component.OwnerWithID(rec.OwnerID).Hash] = true
	}
	return slices.DeleteFunc(all, func(r *remains) bool { return living[r.hash] })
}

// clusterID returns the ID of the cluster in the IDs of owners; empty if the user cannot find out.
func (p *Plugin) clusterID(ctx context.Context, records []*record.Record) string {
	if len(records) > 0 {
		// That is also right if the provider's configuration sets cluster_id.
		id, _, _, _ := component.LiveOwner{ID: records[0].OwnerID}.ParseID()
		return id
	}
	owner, _, _ := record.FindOwner(ctx, p.Access, "any", "any")
	id, _, _, _ := component.LiveOwner{ID: owner.ID}.ParseID()
	return id
}

// lines returns the paragraph about one component. isDestroyed is false if the user may not look for its record.
func (r *remains) lines(isDestroyed bool) []string {
	subject := map[bool]string{true: "Component " + r.name, false: "A component of unknown name"}[r.name != ""]
	state := map[bool]string{true: "no longer exists", false: "has no record in this namespace"}[isDestroyed]
	lines := []string{"", fmt.Sprintf("%s %s, and has left %s:", subject, state, phrase.Counted(len(r.objects), "object", "objects"))}

	var names []string
	for _, o := range r.objects {
		names = append(names, o.ID.String())
	}
	for _, name := range phrase.FirstLines(names, 10) {
		lines = append(lines, "  "+name)
	}

	selector := r.labels.LeftSelector(component.Owner{Hash: r.hash})
	lines = append(lines, "To list what it has left, run:", "  "+left.Command(selector, left.IDs(r.objects)))
	for _, o := range r.objects {
		if advice := o.FinalizerAdvice(); advice != "" {
			lines = append(lines, strings.Split(advice, "\n")...)
		}
	}
	return lines
}
