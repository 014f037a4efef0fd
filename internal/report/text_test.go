package report

import (
	"strings"
	"testing"
	"unicode"

	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// Names, values and messages can neither control a terminal, nor make it wrap a line.
func TestTextFitsATerminal(t *testing.T) {
	long := []string{strings.Repeat("x", 500), strings.Repeat("word ", 99), strings.Repeat("名", 200), strings.Repeat(" ", 300) + "x"}
	for _, h := range append(append(long, "\x1b[2J\a\b\tx\u009b"), hostile...) {
		r := hostileReport(h)
		r.Others = append(r.Others, Resource{Address: h, Action: actionInvoke}, Resource{Address: h, Action: "delete"})
		for columns, widest := range map[int]int{0: 120, 1: 40, 80: 80, 100: 100, 200: 200} {
			r.Columns = columns
			for line := range strings.SplitSeq(r.Text(), "\n") {
				wide := strings.Count(line, "名")
				if len([]rune(line))+wide > widest || strings.ContainsFunc(line, func(r rune) bool { return !unicode.IsPrint(r) }) {
					t.Errorf("%.20q in %d columns: the line %q", h, columns, line)
				}
			}
		}
	}
}

func TestTextNamesOtherResources(t *testing.T) {
	r := &Report{Components: []Component{changed("web", "update", Object{ID: "A/a", Action: "update"})}, Others: []Resource{
		{Address: "aws_db_instance.shop", Action: "replace"}, {Address: "aws_s3_bucket.logs", Action: "delete"},
	}}
	expectInOrder(t, r.Text(), "LOOK AT", "\nOther resources:\n  replace aws_db_instance.shop\n  delete aws_s3_bucket.logs\n")
}

func TestANarrowRowKeepsWhatTheApplyTakesAway(t *testing.T) {
	c := changed(strings.Repeat("a", 30), "update", Object{ID: "A/a", Action: "update", Restarts: "3 pods"})
	c.Version = "0.16.1 -> 1.2.0"
	c = concerning(c, overview.RiskDeletion, "deletes RoleBinding external-secrets-leaderelection")
	c = concerning(c, overview.RiskUnserved, "external-secrets.io/v1beta1 is no longer served")
	c = concerning(concerning(c, overview.RiskRights, "new rights: namespaces: update"), overview.RiskExposure, "exposes Service web")
	text := strings.Join(strings.Fields((&Report{Components: []Component{c}}).Text()), " ")
	expectInOrder(t, text, c.Address, "0.16.1 -> 1.2.0 3 pods deletes RoleBinding", "v1beta1 is no longer served; 2 more")
}

func TestALongCommandStaysInOneLine(t *testing.T) {
	command := "  kubectl get " + strings.Repeat("secret ", commentColumns)
	if got := wrapLines(command, ""); got != command {
		t.Errorf("got %q", got)
	}
}
