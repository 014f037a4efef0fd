package engine_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
	"github.com/kubewave/terraform-provider-component/test/support/backup"
)

// TestHistoriesOfRecovery draws what happens to a chart with a volume. Its checks know only the cluster.
func TestHistoriesOfRecovery(t *testing.T) {
	testneed.Slow(t)
	t.Parallel()
	for _, seed := range testneed.Seeds(50, 1, 2, 3, 4, 5, 6) {
		t.Run(strconv.FormatUint(seed, 10), func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewPCG(seed, 0))
			h := &recoveryHistory{random: random, chart: serverChart{
				version:       1,
				statefulSet:   oneOf(random, true, false),
				clusterRole:   oneOf(random, true, false),
				temporarySeed: oneOf(random, true, false),
			}}
			h.story = newRig(t).serverStory(h.chart)
			// If the record is new, or older than the objects, a plan can list existing objects as created or updated.
			h.unannounced = append(h.serverObjects(), h.place("Job.batch/NAMESPACE/migrate"))
			h.applyAndCheck()
			h.takeBackup()
			for range 2 {
				for range random.IntN(2) {
					h.change()
				}
				h.lose()
				h.change()
			}
			h.component.Stopped = false
			h.chart.version += random.IntN(2)
			h.applyAndCheck()
			h.mustDestroy()
			h.destroyNamespace(h.namespace)
		})
	}
}

// These annotations of the claim stand for the content of its volume, so a backup has them.
const (
	passwordOfVolume = "example.org/password"
	versionOfVolume  = "example.org/version"
)

type recoveryHistory struct {
	*story
	random *rand.Rand
	chart  serverChart
	saved  backup.Backup
}

func (h *recoveryHistory) takeBackup() {
	h.Log("take a backup")
	h.saved = backup.Take(h.T, h.others.Dynamic(), h.namespace)
}

// change applies something, and may take a backup if that succeeds.
func (h *recoveryHistory) change() {
	switch oneOf(h.random, "nothing", "upgrade", "stop or start", "fail") {
	case "upgrade":
		h.chart.version++
	case "stop or start":
		h.component.Stopped = !h.component.Stopped
	case "fail":
		h.chart.version += h.random.IntN(2)
		h.chart.failing = oneOf(h.random, "migrate", "verify")
	}
	if succeeded := h.applyAndCheck(); succeeded && h.random.IntN(2) == 0 {
		h.takeBackup()
	}
	h.chart.failing = ""
}

// lose deletes the record or the namespace. It always restores the latter.
func (h *recoveryHistory) lose() {
	lost := oneOf(h.random, "the record", "the namespace")
	restored := oneOf(h.random, "everything", "by label")
	if lost == "the record" {
		h.remove(serverRecord)
		restored = oneOf(h.random, restored, "nothing")
	} else {
		h.loseNamespace()
	}
	h.Logf("lose %s, and restore %s", lost, restored)
	switch restored {
	case "everything":
		h.saved.Restore(h.T, h.others.Dynamic(), nil)
	case "by label":
		h.saved.Restore(h.T, h.others.Dynamic(), serverLabels)
	}
	if h.random.IntN(3) == 0 {
		h.Log("store a refresh")
		h.refresh()
	}
}

// applyAndCheck applies the chart, lets its Jobs act on the volume, and checks the result.
func (h *recoveryHistory) applyAndCheck() (succeeded bool) {
	h.template(h.chart.template())
	var err error
	jobs := strings.Fields(h.createdDuring(func() { _, err = h.apply() }))
	h.Logf("apply %+v, stopped: %t; it runs %v, and fails: %t", h.chart, h.component.Stopped, jobs, err != nil)
	if err != nil && !slices.Contains(jobs, h.chart.failing) {
		h.Fatal(err)
	}
	if slices.Contains(jobs, "seed") {
		if h.readVolume(passwordOfVolume) != "" {
			h.Fatal("the install hook has run on a volume that it has filled")
		}
		h.writeVolume(passwordOfVolume, h.serverPassword())
		h.writeVolume(versionOfVolume, h.imageOf(h.chart.workload()))
	}
	if slices.Contains(jobs, "migrate") && h.field("Job.batch/migrate", "status.succeeded") == int64(1) {
		h.writeVolume(versionOfVolume, h.imageOf("Job.batch/migrate"))
	}
	if h.serverPassword() != h.readVolume(passwordOfVolume) {
		h.Fatal("the Secret does not have the password of the volume")
	}
	if err != nil {
		return false
	}
	if has := h.readVolume(versionOfVolume); !h.component.Stopped && has != h.chart.image() {
		h.Fatalf("the volume of %s has not had the migration of %s", has, h.chart.image())
	}
	h.wantNothingToDo()
	return true
}

func (h *recoveryHistory) imageOf(id string) string {
	image, _ := jsonvalue.ValueAt(h.mustLive(id).Object, "/spec/template/spec/containers/0/image")
	return fmt.Sprint(image)
}

func (h *recoveryHistory) readVolume(key string) string {
	return h.mustLive(h.chart.claim()).GetAnnotations()[key]
}

func (h *recoveryHistory) writeVolume(key, value string) {
	h.editAs("server", h.chart.claim(), fmt.Sprintf(`{"metadata": {"annotations": {%q: %q}}}`, key, value))
}
