package scripts_test

import (
	"encoding/json"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// fakeGH lists the comments of the file "comments", and saves a write in the files "request" and "body".
const fakeGH = `#!/bin/sh
case "$*" in
  "api --paginate repos/shop/infra/issues/7/comments --jq "*) jq -r "$5" comments ;;
  "api --silent --method "*" --field body=@-") echo "$4 $5" >request && cat >body ;;
  *) exit 2 ;;
esac
`

const (
	bot        = "github-actions[bot]"
	newComment = "POST repos/shop/infra/issues/7/comments"
)

type comment struct {
	ID   int    `json:"id"`
	User user   `json:"user"`
	Body string `json:"body"`
}

type user struct {
	Login string `json:"login"`
}

// job is a job of GitHub Actions, which plans a folder of its repository.
type job struct{ workflow, name, folder string }

func TestPipelineEditsOnlyItsOwnComment(t *testing.T) {
	plan := job{"deploy", "plan", "/staging"}
	bodyOf := func(j job) string {
		_, body := j.comment(t, "first report\n", nil)
		return body
	}
	own := bodyOf(plan)

	for name, test := range map[string]struct {
		comments []comment
		want     string
	}{
		"the first run":                {nil, newComment},
		"another tool has commented":   {[]comment{{1, user{bot}, "Coverage: 80%"}}, newComment},
		"another workflow has planned": {[]comment{{1, user{bot}, bodyOf(job{"other", plan.name, plan.folder})}}, newComment},
		"another job has planned":      {[]comment{{1, user{bot}, bodyOf(job{plan.workflow, "other", plan.folder})}}, newComment},
		"another folder has a report":  {[]comment{{1, user{bot}, bodyOf(job{plan.workflow, plan.name, "/other"})}}, newComment},
		"a person has copied it":       {[]comment{{1, user{"alice"}, own}}, newComment},
		"another tool has quoted it":   {[]comment{{1, user{bot}, "Summary:\n" + own}}, newComment},
		"its comment is not the last": {
			[]comment{{1, user{bot}, own}, {2, user{bot}, "Coverage: 80%"}},
			"PATCH repos/shop/infra/issues/comments/1",
		},
		"it has two comments": {
			[]comment{{1, user{bot}, own}, {2, user{bot}, own}},
			"PATCH repos/shop/infra/issues/comments/2",
		},
	} {
		t.Run(name, func(t *testing.T) {
			const report = "second report with $HOME, %s and \\n\n"
			request, body := plan.comment(t, report, test.comments)
			if request != test.want {
				t.Errorf("got the request %s, want %s", request, test.want)
			}
			if want := strings.Replace(own, "first report\n", report, 1); body != want {
				t.Errorf("got the comment %q, want %q", body, want)
			}
		})
	}
}

func TestTheLargestReportFitsIntoAComment(t *testing.T) {
	const limitOfGitHub, limitOfScript = 65536, 65400
	if !strings.Contains(read(t, root+"/examples/pull-request-report/plan.sh"), "room=$((65400 - ") {
		t.Fatal("plan.sh has another limit")
	}

	_, body := job{strings.Repeat("long name ", 25), "plan", ""}.comment(t, strings.Repeat("x", limitOfScript), nil)
	if len(body) > limitOfGitHub {
		t.Errorf("the comment has %d bytes", len(body))
	}
}

// comment runs the script on a new runner, for a pull request with some comments. It returns what the script writes.
func (j job) comment(t *testing.T, report string, comments []comment) (request, body string) {
	t.Helper()
	testneed.Unix(t, "the script needs a shell")
	testneed.Program(t, "jq")
	listed, err := json.Marshal(append([]comment{}, comments...))
	if err != nil {
		t.Fatal(err)
	}

	workspace := t.TempDir()
	folder := workspace + j.folder
	write(t, workspace+"/ci/comment.sh", read(t, root+"/examples/ci/comment.sh"))
	write(t, workspace+"/path/gh", fakeGH)
	write(t, folder+"/comments", string(listed))
	write(t, folder+"/report.md", report)

	cmd := exec.CommandContext(t.Context(), workspace+"/ci/comment.sh", "7")
	cmd.Dir = folder
	cmd.Env = []string{
		"PATH=" + workspace + "/path:" + os.Getenv("PATH"),
		"PWD=" + folder,
		"GITHUB_REPOSITORY=shop/infra",
		"GITHUB_WORKSPACE=" + workspace,
		"GITHUB_WORKFLOW=" + j.workflow,
		"GITHUB_JOB=" + j.name,
	}
	if said, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("comment.sh: %v\n%s", err, said)
	}
	return strings.TrimSpace(read(t, folder+"/request")), read(t, folder+"/body")
}
