package notice

import (
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestAnAdoptionLeadsWithWhatDiffers(t *testing.T) {
	var notices []Notice
	for i := range many {
		notices = append(notices, noticeAbout(topicAdopted, fmt.Sprint("A/", i), "no owner"+noDifference),
			noticeAbout(topicAdopted, fmt.Sprint("B/", i), ownedBy+"x"+noDifference))
	}
	notices = append(notices, noticeAbout(topicAdopted, "C/c", "no owner"+notComparable), noticeAbout(topicAdopted, "D/d", "no owner", "  .a"))
	want := []string{
		" D/d   no owner", "  .a", " B/0   owned by x; no difference", " B/1   owned by x; no difference", " B/2   owned by x; no difference",
		" C/c   no owner" + notComparable, " 3 objects   no owner; no difference",
	}
	got := Warnings("c", notices)[0]
	if diff := cmp.Diff(want, got.Lines) + cmp.Diff("8 existing objects will be adopted by component c", got.Title); diff != "" {
		t.Error(diff)
	}
	if got := Warnings("c", Adoptions(notices))[0].Lines; len(got) != len(notices)+1 {
		t.Errorf("the apply does not name each object: %q", got)
	}
}

func TestAFieldThatManyObjectsLoseIsPrintedOnce(t *testing.T) {
	var notices []Notice
	for i := range 30 {
		lines := []string{`     .metadata.labels.tool: "x" -> (removed)`, fmt.Sprintf(`     .metadata.annotations.id: "%d" -> (removed)`, i)}
		if i < many {
			lines = append(lines, "     .spec.paused: true -> (removed)", fmt.Sprintf("     .spec.size: %d -> (removed)", i/2))
		}
		notices = append(notices, noticeAbout(topicFieldsReset, fmt.Sprint("A/", i), "set by x:", lines...))
	}
	want := []string{
		" A/0   set by x:", "     .spec.size: 0 -> (removed)",
		" A/1   set by x:", "     .spec.size: 0 -> (removed)",
		" A/2   set by x:", "     .spec.size: 1 -> (removed)",
		" A/0 and 29 more   set by x:", `     .metadata.labels.tool: "x" -> (removed)`,
		"     .metadata.annotations.id: (different values) -> (removed)",
		" A/0, A/1, A/2   set by x:", "     .spec.paused: true -> (removed)",
	}
	got := Warnings("c", notices)[0].Lines
	if diff := cmp.Diff(want, got[:len(got)-1]); diff != "" {
		t.Error(diff)
	}
}

func TestAdviceEndsAnAdoptionThatListsOnlySomeObjects(t *testing.T) {
	var notices []Notice
	for i := range 200 {
		n := noticeAbout(topicAdopted, fmt.Sprint("A/", i), "no owner", "  .a")
		if i > 190 {
			n.advice = "Check."
		}
		notices = append(notices, n)
	}
	for name, given := range map[string][]Notice{"plan": notices, "apply": Adoptions(notices)} {
		if lines := Warnings("c", given)[0].Lines; slices.Index(lines, "Check.") != len(lines)-1 {
			t.Errorf("the %s does not give the advice once, at the end: %q", name, lines)
		}
	}
}
