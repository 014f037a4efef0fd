package notice

import (
	"fmt"
	"strings"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/display"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

var topicFieldsReset = &topic{
	title: "{n} {object|objects} of component {component} will lose fields set by other tools",
	closing: ` To keep these fields, add them to the manifests. Unless they come from Helm or adopted_field_managers, ` +
		`you can also set update_policy = "SsaMerge" (or the annotation PREFIX/update-policy: ssa-merge).`,
}

// FieldsReset lists the fields of a live object that change because the component takes over the fields of
// other managers. left is the object without the leaving fields.
func FieldsReset(s *session.Access, rec *record.Record, change *decide.Change, leaving *fieldpath.Set, left *typed.TypedValue) []Notice {
	lines := display.ViewOf(s.Marks(), change).FieldDifferences(leaving, change.Live, display.ObjectOf(left))
	if len(lines) == 0 {
		return nil
	}
	head := fmt.Sprintf(" %s   set by %s, not in the manifest:", change.ID, strings.Join(send.ManagersToTakeOver(s, change), ", "))
	lines = append([]string{head}, lines...)
	if observe.BelongsToRelease(s, change.Live, rec) {
		lines = withoutMarks(lines)
	}
	return withPrefix(s.Options.AnnotationPrefix, noticeOf(topicFieldsReset, lines...))
}
