package notice

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/parallel"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// A pipeline that plans as a reader gets this warning for every changed component. It only needs a look if [Untried]
// adds to it.
var topicReadOnly = &topic{
	title:         "Component {component} was planned without permission to write",
	foldableTitle: "A component was planned without permission to write",
	closing:       " To apply as this user, grant the permission first. If another resource in this run grants it, add that resource to depends_on.",
}

var topicRightMissing = &topic{
	title: "Component {component} may lack {n} {permission|permissions}",
	closing: " The provider's user, or the service account of the component, does not have these permissions yet. " +
		"If another resource in this run grants them, add that resource to depends_on. Otherwise, the apply fails.",
	complete: true,
}

// neededPermission is a permission that the apply requires and that no dry-run tests.
type neededPermission struct {
	cluster.Permission
	// names are the objects that need the permission. A role may be limited to them.
	names   []string
	purpose string
}

// MissingRights returns a notice for each permission that the apply needs and that the user does not
// have yet. Another resource of the run may grant it. If the API server does not answer such questions
// for the user, there is no notice, and the apply fails instead.
func MissingRights(ctx context.Context, s *session.Access, set decide.ChangeSet) []Notice {
	lines := parallel.Collect(ctx, s.Options.Workers, neededToDelete(ctx, s, set), func(n neededPermission) string {
		if missing := describeIfMissing(ctx, s, n); missing != "" {
			return fmt.Sprintf(" %s   needed to %s", missing, n.purpose)
		}
		return ""
	})
	return noticePerLine(topicRightMissing, slices.DeleteFunc(lines, func(line string) bool { return line == "" }))
}

// describeIfMissing describes the permission that the user does not have. The result is empty if the user has it.
// Permissions for all named objects count as the permission for their type.
func describeIfMissing(ctx context.Context, s *session.Access, n neededPermission) string {
	if observe.IsAllowed(ctx, s, n.Permission) {
		return ""
	}

	// A role with resourceNames denies the question about the type, so ask about each object.
	for _, name := range n.names {
		one := n.Permission
		one.Name = name
		if !observe.IsAllowed(ctx, s, one) {
			return describeAccess(n.Permission)
		}
	}

	// Without names, as for a create, only the permission for the type counts.
	if len(n.names) == 0 {
		return describeAccess(n.Permission)
	}
	return ""
}

// describeAccess returns a permission in words, such as "delete configmaps in namespace x".
func describeAccess(access cluster.Permission) string {
	text := access.Verb + " " + access.Type.Resource.GroupResource().String()
	if access.Namespace != "" {
		text += " in namespace " + access.Namespace
	}
	return text
}

// neededToDelete returns the permissions to delete the objects that leave the component or are recreated, each of
// them once.
func neededToDelete(ctx context.Context, s *session.Access, set decide.ChangeSet) []neededPermission {
	// Group the objects by the permission that their deletion needs.
	ids := map[cluster.Permission][]object.ID{}
	for _, change := range set.Changes {
		if change.Action() == decide.Recreate {
			access := cluster.Permission{Verb: "delete", Type: change.Type, Namespace: change.ID.Namespace}
			ids[access] = append(ids[access], change.ID)
		}
	}

	for _, removal := range set.Removals {
		item := removal.Item
		served, err := s.Cluster.Catalog.AnyTypeFor(ctx, schema.FromAPIVersionAndKind(item.APIVersion, item.ID.Kind))
		// An orphan is not deleted. Without a served type, there is no resource to ask about.
		if removal.Stays() || err != nil {
			continue
		}

		access := cluster.Permission{Verb: "delete", Type: served, Namespace: item.ID.Namespace}
		ids[access] = append(ids[access], item.ID)
	}

	var needs []neededPermission
	for access, objects := range ids {
		n := neededPermission{Permission: access}
		var keys []string
		for _, id := range objects {
			n.names = append(n.names, id.Name)
			keys = append(keys, id.String())
		}

		slices.Sort(keys)
		n.purpose = "delete " + phrase.Listed(keys)
		needs = append(needs, n)
	}

	slices.SortFunc(needs, func(a, b neededPermission) int { return strings.Compare(a.purpose, b.purpose) })
	return needs
}

// ReadOnly returns a notice if the provider's user may not write the record, and so could not apply anything. Many
// pipelines plan with such a user. The notice replaces all others about permissions to write.
func ReadOnly(ctx context.Context, s *session.Access, id component.Identity, rec *record.Record) []Notice {
	n := neededPermission{Permission: cluster.Permission{Verb: "create", Type: record.SecretType, Namespace: id.Namespace}}
	if rec != nil {
		// A role may grant access to an existing record by its name.
		n.Verb = "update"
		n.names = []string{record.SecretName(id.Name)}
	}

	// The provider's own user writes the record, even if the component has a service account.
	missing := describeIfMissing(ctx, s.AsProvider(), n)
	if missing == "" {
		return nil
	}
	return noticeOf(topicReadOnly,
		" The API server has not checked these changes, except those that this user may make. This is expected if another account applies the plan.",
		" The provider's user may not "+missing+", which the record of component "+id.Name+" requires.")
}

// Untried completes the notice of [ReadOnly] with what only the refused dry runs could have told.
func Untried(s *session.Access, p preview.Preview, changes []*decide.Change) []Notice {
	var recreated, losing, lines []string
	for _, change := range changes {
		// Forbidden is set if the API server has refused the dry run, because the user may not write the object.
		// A write that the plan does not announce only repeats a manifest, as after a lost record. It recreates nothing.
		if change.AtPlan.Unchecked.Forbidden != nil && mayBeRecreated(s, change) && p.AnnouncesWrite(change.Key) {
			recreated = append(recreated, change.ID.String())
		}
		if change.AtPlan.Unchecked.Forbidden != nil && change.AtPlan.Unchecked.MayLoseFields {
			losing = append(losing, change.ID.String())
		}
	}

	slices.Sort(recreated)
	slices.Sort(losing)
	if len(recreated) > 0 {
		lines = append(lines,
			" If an immutable field changes, the apply deletes and recreates "+strings.Join(recreated, ", ")+".")
	}

	if len(losing) > 0 {
		lines = append(lines, " Whether fields set by other tools are lost is unknown for "+phrase.FirstOf(losing, 3)+".")
	}
	return noticePerLine(topicReadOnly, lines)
}

// mayBeRecreated reports whether a dry run can turn an update into a recreation. Larger volumeClaimTemplates need no
// policy for that.
func mayBeRecreated(s *session.Access, change *decide.Change) bool {
	if change.Action() != decide.Update {
		return false
	}

	// A StatefulSet with a larger PVC template is recreated around its running pods.
	grows := send.KeepsPods(change) && send.WithoutGrowth(s, change) != nil
	return grows || change.MayBeRecreated(s.Options.FieldManager)
}
