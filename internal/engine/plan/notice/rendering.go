package notice

import (
	"fmt"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/display"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/generated"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
)

// Source passes on what the rendering says about the source.
func Source(rendered *desired.Rendered) []Notice { return sourceNotices(rendered.Notes) }

// Unused names the files and annotations that have no effect. Without it, an empty plan would suggest that
// they have one.
func Unused(rendered *desired.Rendered) []Notice { return sourceNotices(rendered.Unused) }

func sourceNotices(notes []string) []Notice {
	var notices []Notice
	for _, note := range notes {
		notices = append(notices, noticeOf(topicSource, " "+note)...)
	}
	return notices
}

// Unstable names the objects that depend on values which do not exist yet.
func Unstable(set desired.Set, planned preview.Planned, rec *record.Record) []Notice {
	if values := set.Rendered.Generated; rec != nil && len(values) > 0 && len(generated.Without(values, rec.Generated)) == 0 {
		// An unfinished apply has stored these values, and the next one uses them again.
		return nil
	}
	var lines []string
	for _, want := range set.Rendered.Wants {
		if planned.UnknownContent[want.Key] && !set.UsesUnknown[want.Key] {
			lines = append(lines, fmt.Sprintf(" %s   %s", want.Key, display.FieldNames(want.UnstableFields)))
		}
	}
	slices.Sort(lines)
	return noticePerLine(topicUnstable, lines)
}

// LooseWarning returns a warning if the source of the component can change without a change of
// the configuration.
func LooseWarning(c component.Component) []fault.Warning {
	if !c.Loose || c.Pin == nil {
		return nil
	}
	return []fault.Warning{{
		Title: fmt.Sprintf("The source of component %s is not pinned", c),
		Lines: []string{
			fmt.Sprintf(" %s currently resolves to %s.", c.Pin.Reference, c.Pin.Revision),
			" If it moves before the apply, the apply fails and changes nothing. To avoid that, pin the source to a revision or a digest.",
		},
	}}
}

// Renewed names the certificates and other values that the apply replaces.
func Renewed(set desired.Set, rec *record.Record) []Notice {
	if set.Renewed == nil {
		return nil
	}
	var lines []string
	for id, after := range set.Rendered.Generated {
		before, known := rec.Generated[id]
		if known && string(before.Value) == string(after.Value) {
			continue
		}
		line := " " + after.Place
		if certificate := generated.Certificate(before); certificate != nil {
			line = fmt.Sprintf("%s   expires %s", line, certificate.NotAfter.UTC().Format("2006-01-02"))
		}
		lines = append(lines, line)
	}
	slices.Sort(lines)
	return noticePerLine(topicRenewed, slices.Compact(lines))
}

// GeneratedFields names the existing fields that lose their values to generated ones, or keep them.
func GeneratedFields(set desired.Set) []Notice {
	return append(noticePerLine(topicGeneratedOver, generatedLines(set.Replaced)),
		noticePerLine(topicGeneratedKept, generatedLines(set.Doubtful))...)
}

func generatedLines(fields []desired.Field) []string {
	var lines []string
	for _, field := range fields {
		lines = append(lines, fmt.Sprintf(" %s   %s", field.Object, display.FieldNames([]string{field.Pointer})))
	}
	slices.Sort(lines)
	return slices.Compact(lines)
}
