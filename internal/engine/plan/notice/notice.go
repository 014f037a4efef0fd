package notice

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/display"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Notice is something that a plan reports about one object, beyond the difference of its manifest.
type Notice struct {
	topic *topic
	// lines begin with the line that names the object. Lines about its fields may follow.
	lines []string
	// prefix is that of the provider's annotations. Only topics whose closing names an annotation need it.
	prefix string
	// title is only set if the notice is a warning of its own.
	title string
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

// whole returns notices for warnings that are already worded. The topic only gives them their place.
func whole(about *topic, warnings ...fault.Warning) (notices []Notice) {
	for _, warning := range warnings {
		notices = append(notices, Notice{topic: about, title: warning.Title, lines: warning.Lines})
	}
	return notices
}

// topic is the subject of a notice, and says how all notices about it become one warning.
type topic struct {
	// title can contain {component}, the number {n} of notices, and words in both numbers, such as {object|objects}.
	title string
	// closing is the last line, which explains the notices or says what to do. In it, PREFIX stands for
	// the prefix of annotations.
	closing string
	// complete lists every notice, however many there are.
	complete bool
}

var singularOrPlural = regexp.MustCompile(`\{([^{|}]*)\|([^{|}]*)\}`)

// warning joins the notices of the topic.
func (t *topic) warning(component string, notices []Notice) fault.Warning {
	blocks := make([][]string, len(notices))
	for i, notice := range notices {
		blocks[i] = notice.lines
	}
	lines := slices.Concat(blocks...)
	if !t.complete {
		lines = display.Limit(blocks)
	}
	if t.closing != "" {
		lines = append(lines, strings.ReplaceAll(t.closing, "PREFIX", notices[0].prefix))
	}
	title := singularOrPlural.ReplaceAllString(t.title, phrase.Plural(len(notices), "$1", "$2"))
	return fault.Warning{Title: strings.NewReplacer("{component}", component, "{n}", strconv.Itoa(len(notices))).Replace(title), Lines: lines}
}
