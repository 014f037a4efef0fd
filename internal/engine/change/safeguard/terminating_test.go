package safeguard

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func terminatingScan(root, id string) scanResult {
	scan := scanOf(rootOf(root), derived, id)
	scan.byOutcome[derived][0].DeletionTimestamp = new(metav1.Now())
	return scan
}

func TestWhichObjectsARefusalWaitsFor(t *testing.T) {
	for name, c := range map[string]struct {
		scan scanResult
		want bool
	}{
		"an instance whose owner is being deleted":     {scanOf(rootOf(databaseCRD), awaited, database), true},
		"a terminating custom resource in a Namespace": {terminatingScan(shop, database), true},
		"no terminating Secret":                        {terminatingScan(shop, login), false},
		"no custom resource that nobody has deleted":   {scanOf(rootOf(shop), blocks, database), false},
	} {
		if got := terminatingIn([]scanResult{c.scan}); (len(got) > 0) != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestARefusalOutwaitsFinalizers(t *testing.T) {
	blocked := scanOf(rootOf(shop), blocks, login)
	for name, c := range map[string]struct {
		// surveys are the findings of each survey. The last one repeats.
		surveys   string
		want      string
		completed int
	}{
		"nothing blocks":                            {"clear", "<nil>", 1},
		"nothing could remove what blocks":          {"blocked", "still in use", 1},
		"a finalizer removes it":                    {"finalizing clear", "<nil>", 2},
		"it does so between two lists":              {"finalizing blocked clear", "<nil>", 3},
		"the finalizer leaves it":                   {"finalizing blocked", "still in use", 3},
		"the finalizer never ends":                  {"finalizing", "has not finished the deletion", 5},
		"a list fails during the wait":              {"finalizing failed", "no answer", 2},
		"Ctrl-C ends a list during the wait":        {"finalizing cancelled", "has not finished the deletion", 2},
		"Ctrl-C ends the first list":                {"cancelled", "no answer", 1},
		"Ctrl-C comes when nothing blocks any more": {"finalizing late", "<nil>", 2},
	} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			g := offlineSafeguard()
			g.timeout = time.Second
			surveys := strings.Fields(c.surveys)
			completed := 0

			err := g.refuseOnceSettled(ctx, func() ([]scanResult, error) {
				finding := surveys[min(completed, len(surveys)-1)]
				completed++
				if finding == "cancelled" || finding == "late" {
					cancel()
				}
				switch finding {
				case "finalizing":
					return []scanResult{blocked, terminatingScan(shop, database)}, nil
				case "blocked":
					return []scanResult{blocked}, nil
				case "failed", "cancelled":
					return nil, errors.New("no answer")
				}
				return nil, nil
			}, g.refuse)
			if !strings.Contains(fmt.Sprint(err), c.want) || completed != c.completed {
				t.Errorf("%s: got %v after %d surveys, want %q after %d", name, err, completed, c.want, c.completed)
			}
		})
	}
}
