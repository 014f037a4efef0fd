package overview

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/diff"
)

func TestWorkloadsWithTheSameImages(t *testing.T) {
	const primary, replicas = "StatefulSet.apps/shop/primary", "StatefulSet.apps/shop/replicas"
	database := func(version int, strategy string) string {
		return fmt.Sprintf("{spec: {updateStrategy: {type: %s}, template: {spec: {containers: "+
			"[{name: a, image: 'db:%d'}, {name: b, image: 'exporter:%[2]d'}]}}}}", strategy, version)
	}
	for name, test := range map[string]struct {
		strategy, entry string
		want            []string
		concern         string
	}{
		"equal numbers of pods": {"RollingUpdate", "updated (2); restarts 1 pod", []string{
			"  StatefulSet primary, replicas: db 1 -> 2; each restarts 1 pod",
			"  StatefulSet primary, replicas: exporter 1 -> 2",
		}, "db 1 -> 2 and 1 more"},
		"different numbers of pods": {"RollingUpdate", "updated (2); restarts 2 pods", []string{
			"  StatefulSet primary: db 1 -> 2; restarts 1 pod",
			"  StatefulSet replicas: db 1 -> 2; restarts 2 pods",
			"  StatefulSet primary, replicas: exporter 1 -> 2",
		}, "db 1 -> 2 and 1 more"},
		"some pods keep their images": {"OnDelete", "updated (2)", []string{
			"  StatefulSet primary: db 1 -> 2; restarts 1 pod",
			"  StatefulSet replicas: db 1 -> 2; pods keep the old image until you delete them (OnDelete)",
			"  StatefulSet primary, replicas: exporter 1 -> 2",
		}, "pods keep the old image: StatefulSet replicas"},
	} {
		t.Run(name, func(t *testing.T) {
			c := complete(t, Change{
				Before:  texts{primary: database(1, "RollingUpdate"), replicas: database(1, test.strategy)},
				After:   texts{primary: database(2, "RollingUpdate"), replicas: database(2, test.strategy)},
				Entries: EntriesSince(nil, texts{primary: "updated (2); restarts 1 pod", replicas: test.entry}),
			}, diff.Privacy{})
			if difference := cmp.Diff(append([]string{Title, "Images:"}, test.want...), Of(c, nil)); difference != "" {
				t.Error(difference)
			}
			if got := c.Concerns(); len(got) != 1 || got[0].Text != test.concern {
				t.Errorf("got %v, want %q", got, test.concern)
			}
		})
	}
}

func TestSharedImageLinesLoseNoName(t *testing.T) {
	withProxy := func(version int) string {
		return fmt.Sprintf("{spec: {containers: [{name: a, image: 'app:%d'}, {name: b, image: 'proxy:%[1]d'}]}}", version)
	}
	c := Change{Before: texts{}, After: texts{}, Entries: map[string]Entry{}}
	for pods := 2; pods < 8; pods++ {
		key := fmt.Sprintf("Deployment.apps/shop/a-worker-of-the-queue-for-orders-%d", pods)
		c.Before[key] = withProxy(1)
		c.After[key] = withProxy(2)
		c.Entries[key] = ParseEntry(fmt.Sprintf("updated (2); restarts %d pods", pods))
	}
	got := strings.Join(Of(complete(t, c, diff.Privacy{}), nil), "\n")
	for key := range c.After {
		if strings.Count(got, parseKey(key).name) != 2 {
			t.Errorf("%s is not named with both images:\n%s", key, got)
		}
	}
	if strings.Count(got, "proxy 1 -> 2") != 2 {
		t.Errorf("the proxy should take two lines:\n%s", got)
	}
}
