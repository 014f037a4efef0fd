package engine_test

import (
	"context"
	"encoding/json"
	"net/http"
	"strings"
	"sync"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine"
)

// creations returns a function that lists the objects which hooks have created since its last call.
func (r *rig) creations() func() []string {
	var mu sync.Mutex
	var names []string
	r.wire.before = func(req *http.Request) {
		if q := (request{req.Method, req.URL.Path, req.URL.RawQuery}); !createsJob(q) &&
			(q.method != http.MethodPost || !writesTo("serviceaccounts/")(q)) {
			return
		}
		var created metav1.PartialObjectMetadata
		body, err := req.GetBody()
		if err == nil {
			err = json.NewDecoder(body).Decode(&created)
		}
		if err != nil {
			r.Error(err)
		}
		mu.Lock()
		defer mu.Unlock()
		names = append(names, created.Name)
	}
	return func() (since []string) {
		mu.Lock()
		defer mu.Unlock()
		since, names = names, nil
		return since
	}
}

func createsJob(q request) bool { return q.method == http.MethodPost && writesTo("jobs/")(q) }

func TestAKilledDeletionRunsEachHookOnce(t *testing.T) {
	t.Parallel()
	for _, event := range []string{"pre-delete", "post-delete"} {
		t.Run(event, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			s := r.chartStory("c",
				settings+hookJob("backup", event, `, helm.sh/hook-weight: "1"`)+hookJob("drain", event, `, helm.sh/hook-weight: "2"`))
			s.mustApply()
			created := r.creations()
			ctx, kill := context.WithCancel(t.Context())
			defer kill()
			r.wire.ended = kill
			r.wire.refuseAfter(nthRequest(2, createsJob))
			if _, err := s.runDeletion(ctx,
				engine.Deletion{Identity: s.identity(), Prior: *s.prior, Timeout: patience, Approved: s.planDelete()}); err == nil {
				t.Fatal("the deletion was not interrupted")
			}
			r.wire.refuseAfter(nil)
			r.compare([]string{"backup", "drain"}, created())
			r.remove("Job.batch/backup") // Only the record says that it has run.

			s.engine = r.newEngine(engine.Options{}, nil)
			s.mustDestroy()
			r.compare([]string(nil), created())
			if r.live("Job.batch/drain") != nil {
				t.Error("the hook is left")
			}
		})
	}
}

func TestAFailedDeleteHookRunsAgainWithWhatItNeeds(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	const temporary = ", helm.sh/hook-delete-policy: hook-succeeded"
	failing := strings.ReplaceAll(hookJob("drain", "pre-delete", `, helm.sh/hook-weight: "2"`), "template: {spec",
		"template: {metadata: {annotations: {cluster.test/fail: exit}}, spec")
	s := r.chartStory("c", "{apiVersion: v1, kind: ServiceAccount, metadata: {name: hooks, annotations: {helm.sh/hook: pre-delete"+
		temporary+"}}}"+
		hookJob("backup", "pre-delete", `, helm.sh/hook-weight: "1"`+temporary)+failing+"---\n"+settings)
	s.mustApply()
	created := r.creations()
	for _, want := range [][]string{{"hooks", "backup", "drain"}, {"hooks", "drain"}} {
		r.wantError(s.destroy(), "The pre-delete hooks of component", "Job.batch/NAMESPACE/drain")
		r.compare(want, created())
	}

	// After an apply, the backup is out of date.
	s.mustApply()
	r.wantError(s.destroy(), "The pre-delete hooks of component")
	r.compare([]string{"hooks", "backup", "drain"}, created())
}
