package notice

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/display"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
	"github.com/kubewave/terraform-provider-component/internal/threat"
)

// Notice is something that a plan reports about one object, beyond the difference of its manifest.
type Notice struct {
	topic *topic
	// lines begin with the line that names the object. Lines about its fields may follow.
	lines []string
	// prefix is that of the provider's annotations. Only topics whose closing names an annotation need it.
	prefix string
	// title and threat are only set if the notice is a warning of its own.
	title  string
	threat threat.Kind
	// object and remark are the parts of the first line. Only topics that sum up their notices need them.
	object, remark string
	// group is the API group that can stand for an orphaned CRD in a sum.
	group string
	// advice ends the warning, once for all notices that have it, even if the warning does not list their objects.
	advice string
	// left is the object, if it gets the label of its former owner. selector finds it then; see [WithSelector].
	left     object.ID
	selector string
	// template stands for the object and other PVCs of a StatefulSet, with a name such as "data-db-*".
	template string
}

// onlyAddsToCommand reports whether another notice of the same topic has the line about the object.
func (n Notice) onlyAddsToCommand() bool { return len(n.lines) == 0 }

// fieldIndent begins the lines below the one that names an object.
const fieldIndent = "     "

// many is the number of objects from which a warning says only once what they have in common.
const many = 3

// noticeAbout returns a notice whose first line has a remark about an object.
func noticeAbout(about *topic, object, remark string, fields ...string) Notice {
	return Notice{
		topic:  about,
		object: object,
		remark: remark,
		lines:  append([]string{" " + object + "   " + remark}, fields...),
	}
}

// withPrefix sets the prefix of annotations in notices.
func withPrefix(prefix string, notices []Notice) []Notice {
	for i := range notices {
		notices[i].prefix = prefix
	}
	return notices
}

// noticeOf returns a notice with the given lines, or nothing if there are none.
func noticeOf(about *topic, lines ...string) []Notice {
	if len(lines) == 0 {
		return nil
	}
	return []Notice{{topic: about, lines: lines}}
}

// noticePerLine returns a notice for each line.
func noticePerLine(about *topic, lines []string) []Notice {
	notices := make([]Notice, len(lines))
	for i := range lines {
		notices[i] = Notice{topic: about, lines: lines[i : i+1]}
	}
	return notices
}

// wordedNotices returns notices for warnings that are already worded. The topic only gives them their place.
func wordedNotices(about *topic, warnings ...fault.Warning) (notices []Notice) {
	for _, warning := range warnings {
		notices = append(notices, Notice{topic: about, title: warning.Title, threat: warning.Threat, lines: warning.Lines})
	}
	return notices
}

// topic is the subject of a notice, and says how all notices about it become one warning.
type topic struct {
	// title can contain {component}, the number {n} of notices, and words in both numbers, such as {object|objects}.
	title string
	// foldableTitle, if set, is the title of a single notice. It names no component, because Terraform prints only the
	// first of several warnings with the same title.
	foldableTitle string
	// threat is that of the warning. Topics with the same title have the same threat.
	threat threat.Kind
	// closing is the last line, which explains the notices or says what to do. In it, PREFIX stands for
	// the prefix of annotations.
	closing string
	// replacesClosing drops the closing of the previous topic with the same title, so that their warning has only one.
	replacesClosing bool
	// complete lists every notice, however many there are.
	complete bool
	// sumUp separates what is special about single objects from what many have in common. It can be nil.
	sumUp func([]Notice) (single, common []Notice)
}

// singularOrPlural matches the alternatives in a title, such as {object|objects}.
var singularOrPlural = regexp.MustCompile(`\{([^{|}]*)\|([^{|}]*)\}`)

// linesOf joins the lines of notices. Unless the topic is complete, a long list ends with a count of the rest.
func (t *topic) linesOf(notices []Notice) []string {
	blocks := make([][]string, len(notices))
	for i, notice := range notices {
		blocks[i] = notice.lines
	}
	if t.complete {
		return slices.Concat(blocks...)
	}
	return display.Limit(blocks)
}

// body joins the notices of the topic.
func (t *topic) body(notices []Notice) []string {
	single := notices
	var common []Notice
	if t.sumUp != nil {
		single, common = t.sumUp(notices)
	}

	lines := append(t.linesOf(single), t.linesOf(common)...)
	for _, n := range notices {
		if n.advice != "" && !slices.Contains(lines, n.advice) {
			lines = append(lines, n.advice)
		}
	}

	if t.closing != "" {
		lines = append(lines, strings.ReplaceAll(t.closing, "PREFIX", notices[0].prefix))
	}
	return append(lines, selectorLines(notices)...)
}

// titleOf returns the title of a warning with n notices.
func (t *topic) titleOf(component string, n int) string {
	if t.foldableTitle != "" && n == 1 {
		return t.foldableTitle
	}
	title := singularOrPlural.ReplaceAllString(t.title, phrase.Plural(n, "$1", "$2"))
	return strings.NewReplacer("{component}", component, "{n}", strconv.Itoa(n)).Replace(title)
}
