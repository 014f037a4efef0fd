package notice

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/report"
	"github.com/kubewave/terraform-provider-component/internal/threat"
)

func TestEachTopicBecomesOneWarningInOrder(t *testing.T) {
	var distinct []*topic
	for _, about := range topics {
		if about.title == "" || !slices.ContainsFunc(distinct, func(other *topic) bool { return other.title == about.title }) {
			distinct = append(distinct, about)
		}
	}
	var notices []Notice
	for i, about := range slices.Backward(distinct) {
		if lines := []string{strconv.Itoa(i), "second"}; about.title == "" {
			notices = append(notices, wordedNotices(about, fault.Warning{Title: "Component shop/web", Lines: lines})...)
		} else {
			notices = append(notices, noticePerLine(about, lines)...)
		}
	}
	warnings := Warnings("shop/web", notices)
	if len(warnings) != len(distinct) {
		t.Fatalf("got %d warnings for %d topics", len(warnings), len(distinct))
	}
	for i, warning := range warnings {
		if !strings.Contains(warning.Title, "shop/web") || strings.ContainsAny(warning.Title, "{|}") ||
			!slices.Equal(warning.Lines[:2], []string{strconv.Itoa(i), "second"}) {
			t.Errorf("warning %d is %v", i, warning)
		}
	}
}

func TestEachTopicHasTheThreatThatTheReportInfers(t *testing.T) {
	for _, about := range topics {
		for _, lines := range [][]string{{" one"}, {" one", " two"}} {
			warning := Warnings("shop/web", noticePerLine(about, lines))[0]
			if inferred := report.ThreatOf(warning.Title); warning.Threat != inferred {
				t.Errorf("%q has the threat %q, but the report infers %q", warning.Title, warning.Threat, inferred)
			}
		}
	}
}

func TestAWordedWarningKeepsItsThreat(t *testing.T) {
	want := []fault.Warning{{Title: "Component shop/web may lose data", Threat: threat.PossibleDeletion}}
	if diff := cmp.Diff(want, Warnings("shop/web", wordedNotices(topicStays, want...))); diff != "" {
		t.Error(diff)
	}
}

func TestLossesOfDataShareOneWarning(t *testing.T) {
	got := Warnings("shop/web", withPrefix("PREFIX", slices.Concat(noticeOf(topicDataReclaimed, " scaled"), noticeOf(topicDataDeleted, " pruned"))))
	want := []fault.Warning{{
		Title:  "2 objects of component shop/web will be deleted with their data",
		Lines:  []string{" pruned", " scaled", topicDataReclaimed.closing},
		Threat: threat.Deletion,
	}}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestEditsShareOneWarningAndOnePieceOfAdvice(t *testing.T) {
	changed := noticeOf(topicEditsReset, " A   changed")
	removed := noticeOf(topicAdditionsRemoved, " A   removed")
	kept := noticeOf(topicAddedByHand, " B   kept")
	for name, c := range map[string]struct {
		notices []Notice
		want    []string
	}{
		"only a changed field":   {changed, []string{" A   changed", topicEditsReset.closing}},
		"only added fields":      {slices.Concat(kept, removed), []string{" A   removed", " B   kept", adviceWithAdditions}},
		"a changed and an added": {slices.Concat(kept, changed), []string{" A   changed", " B   kept", adviceWithAdditions}},
	} {
		t.Run(name, func(t *testing.T) {
			want := []fault.Warning{{Title: topicEditsReset.titleOf("shop/web", len(c.notices)), Lines: c.want}}
			if diff := cmp.Diff(want, Warnings("shop/web", withPrefix("PREFIX", c.notices))); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestLongWarnings(t *testing.T) {
	for name, c := range map[string]struct {
		about *topic
		want  bool
	}{
		"adoptions are shortened":         {topicAdopted, false},
		"every deletion of data is named": {topicDataDeleted, true},
		"every recreated object is named": {topicRecreated, true},
	} {
		t.Run(name, func(t *testing.T) {
			lines := append(slices.Repeat([]string{" object"}, 500), " last")
			if diff := cmp.Diff(c.want, slices.Contains(Warnings("c", noticePerLine(c.about, lines))[0].Lines, " last")); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestTitlesMatchTheNumberOfNotices(t *testing.T) {
	for n, want := range map[int]string{
		1: "1 object of component shop/web was modified outside Terraform",
		2: "2 objects of component shop/web were modified outside Terraform",
	} {
		if got := Warnings("shop/web", noticePerLine(topicAddedByHand, slices.Repeat([]string{" object"}, n)))[0].Title; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestTerraformFoldsOnlyTheUsualWarningOfAReader(t *testing.T) {
	usual := noticeOf(topicReadOnly, " This is expected.", " The user may not write.")
	for want, notices := range map[string][]Notice{
		"A component was planned without permission to write":        usual,
		"Component shop/web was planned without permission to write": slices.Concat(usual, noticeOf(topicReadOnly, " It may recreate a Job.")),
	} {
		if got := Warnings("shop/web", notices); len(got) != 1 || got[0].Title != want {
			t.Errorf("got %q, want the title %q", got, want)
		}
	}
}

// A topic without a place would never be printed. An error would let a notice refuse a plan.
func TestEveryTopicHasAPlaceAndNoNoticeRefuses(t *testing.T) {
	names, err := filepath.Glob("*.go")
	if err != nil {
		t.Fatal(err)
	}
	declared := 0
	for _, name := range slices.DeleteFunc(names, func(name string) bool { return strings.HasSuffix(name, "_test.go") }) {
		source, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		declared += strings.Count(string(source), "= &topic{")
		if returnsError := regexp.MustCompile(`(?m)^(func |\) ).*\berror\)? \{$`).Find(source); returnsError != nil {
			t.Errorf("%s: move this to package check: %s", name, returnsError)
		}
	}
	if listed := sets.New(topics...).Len(); listed != declared {
		t.Errorf("the package declares %d topics, but the list in warnings.go has %d", declared, listed)
	}
}
