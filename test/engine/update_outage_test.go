package engine_test

import (
	"io"
	"net/http"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
)

const liveAccount = "Deployment.apps/web spec.template.spec.serviceAccountName"

// removingTheAccount returns a story whose next update needs a PUT, because an apply cannot remove a service account.
func removingTheAccount(t *testing.T) *story {
	t.Parallel()
	s := newRig(t).story("c", everydayWeb)
	s.mustApply()
	s.write(strings.NewReplacer("serviceAccountName: default,", "", "web:1", "web:2").Replace(everydayWeb))
	return s
}

// failDryRunsOfPuts answers the dry runs of PUT requests with an error, as long as fails holds.
func (r *rig) failDryRunsOfPuts(code int, reason, message string, fails func() bool) {
	status := `{"kind": "Status", "apiVersion": "v1", "status": "Failure", "code": ` + strconv.Itoa(code) +
		`, "reason": "` + reason + `", "message": ` + strconv.Quote(message) + "}"
	r.wire.mu.Lock()
	defer r.wire.mu.Unlock()
	r.wire.after = func(req *http.Request, resp *http.Response) (*http.Response, error) {
		if req.Method != http.MethodPut || !req.URL.Query().Has("dryRun") || !fails() {
			return resp, nil
		}
		failure := &http.Response{
			StatusCode: code,
			Request:    req,
			Header:     http.Header{"Content-Type": {"application/json"}},
			Body:       io.NopCloser(strings.NewReader(status)),
		}
		return failure, resp.Body.Close()
	}
}

func TestAnUpdateRepeatsADryRunWithoutAnAnswer(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		code            int
		reason, message string
	}{
		"an outage":        {http.StatusServiceUnavailable, "ServiceUnavailable", "the server is shutting down"},
		"a silent webhook": {http.StatusInternalServerError, "InternalError", `Internal error occurred: failed calling webhook "a.example": timeout`},
	} {
		t.Run(name, func(t *testing.T) {
			s := removingTheAccount(t)
			// The outage lasts until the apply has noticed it, and so longer than the retries of a single request.
			var noticed atomic.Bool
			s.failDryRunsOfPuts(test.code, test.reason, test.message, func() bool { return !noticed.Load() })
			planned := s.mustPlan()
			s.wantSays(text(planned.Checked.Warnings), "Deployment.apps/NAMESPACE/web", test.message[len(test.message)-7:])

			var dryRunsOfApplies atomic.Int32
			s.wire.onceBefore(func(q request) bool {
				return q.method == http.MethodPatch && q.dryRun() && dryRunsOfApplies.Add(1) == 2
			}, func() { noticed.Store(true) })
			_, err := s.run(t.Context(), planned, nil)

			s.must(err)
			s.wantFields(map[string]any{liveAccount: nil})
			s.wantNothingToDo()
		})
	}
}

func TestAnUpdateGoesOnWithoutAPutThatIsRefused(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		code            int
		reason, message string
	}{
		"it is invalid":         {http.StatusUnprocessableEntity, "Invalid", "spec: Invalid value"},
		"it is forbidden":       {http.StatusForbidden, "Forbidden", `User "ci" cannot update resource "deployments"`},
		"there are no dry runs": {http.StatusBadRequest, "BadRequest", `admission webhook "a.example" does not support dry run`},
	} {
		t.Run(name, func(t *testing.T) {
			s := removingTheAccount(t)
			s.failDryRunsOfPuts(test.code, test.reason, test.message, func() bool { return true })

			_, err := s.apply()

			s.must(err)
			s.wantSays(canonical(s.field("Deployment.apps/web", "spec.template")), "web:2")
		})
	}
}

func TestAnOutageIsNoRefusalOfAnotherAlternative(t *testing.T) {
	t.Parallel()
	const web = `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 0, selector: {matchLabels: {a: b}},
  template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: app}], volumes: [{name: a SOURCE}]}}}}`
	s := newRig(t).story("c", strings.Replace(web, " SOURCE", "", 1))
	s.mustApply()
	s.write(strings.Replace(web, " SOURCE", ", configMap: {name: x}", 1))
	s.failDryRunsOfPuts(http.StatusServiceUnavailable, "ServiceUnavailable", "the server is shutting down", func() bool { return true })

	s.wantSays(s.planWarnings(), "Deployment.apps/NAMESPACE/web", "shutting down")
}
