package wait

import (
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhoseLogsAreReadDuringTheWait(t *testing.T) {
	const deadline = "spec: {activeDeadlineSeconds: 60}"
	for name, c := range map[string]struct {
		obj  *unstructured.Unstructured
		want bool
	}{
		"a Job with a deadline":        {testinput.Object(migration, deadline), true},
		"one that restarts in place":   {testinput.Object(migration, "spec: {template: {spec: {restartPolicy: OnFailure}}}"), true},
		"none whose failed pods stay":  {testinput.Object(migration, "spec: {template: {spec: {restartPolicy: Never}}}"), false},
		"no Pod, which keeps its logs": {testinput.Object("Pod/shop/migrate", deadline), false},
	} {
		if got := losesPods(c.obj); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestAWaitReadsNoOtherLogs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		targets := []*Target{targetOf(testchange.Of(decide.Update, web)), targetOf(testchange.Of(decide.Await, migration, testchange.Absent))}
		stop := offlineWaiter().keepJobLogs(t.Context(), targets)
		time.Sleep(2 * logsEvery) // The clock is simulated.
		stop()

		if targets[0].lastPods != nil || targets[1].lastPods != nil {
			t.Error("the targets have got logs")
		}
	})
}
