package session

import (
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestObjectsWithOneRemedyShareAnError(t *testing.T) {
	job := func(name, text, advice string, patches ...string) error {
		return &fault.ObjectError{ID: object.ID{Kind: "Job", Name: name}, Title: "Refused", Err: errors.New(text), Advice: advice, Patches: patches}
	}
	for name, test := range map[string]struct {
		problems []error
		want     []string
	}{
		"the words differ only in the name": {
			[]error{job("a", `Job "a" is invalid`, ""), job("b", `Job "b" is invalid`, ""), job("c", `Job "c" is invalid`, "")},
			[]string{`Job/a: Job "a" is invalid. The same is true of Job/b, Job/c.`},
		},
		"a value only looks like the name": {
			[]error{job("a", `no Secret "a"`, ""), job("b", `no Secret "b"`, "")}, []string{`Job/a: no Secret "a".`, `Job/b: no Secret "b".`},
		},
		"other words have the same advice": {
			[]error{job("a", "one", "Do."), job("b", "two", "Do."), job("c", "two", "Do.")},
			[]string{"Job/a: one.\n\nJob/b: two. The same is true of Job/c.\n\nDo."},
		},
		"the advice differs": {
			[]error{job("a", "one", "Do."), errors.New("other"), job("b", "one", "Undo.")}, []string{"Job/a: one.\n\nDo.", "other", "Job/b: one.\n\nUndo."},
		},
		"patches share a block": {
			[]error{job("a", "one", "Add:", "A"), job("b", "one", "Add:", "B")},
			[]string{"Job/a: one. The same is true of Job/b.\n\nAdd:\n\n   post_build {\n     A\n     B\n   }"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			err := errors.Join(test.problems...)
			before := err.Error()
			var got []string
			for _, problem := range ProblemsToReport(err) {
				text, _, _ := strings.Cut(problem.Error(), "\n\nA resource can have only one")
				got = append(got, text)
			}
			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Error(diff)
			}
			if err.Error() != before {
				t.Errorf("the original has changed: %v", err)
			}
		})
	}
}
