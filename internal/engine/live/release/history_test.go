package release

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func TestWhichRevisionsMayHaveObjects(t *testing.T) {
	details := map[string]string{
		"failure":   `, "description": "Release \"web\" failed: timeout"`,
		"pending":   `, "description": "Initial install underway"`,
		"uninstall": `, "deleted": "2025-01-01T00:00:00Z"`,
		"takeover":  `, "description": "superseded by component shop/web"`,
		"damage":    `,`,
	}
	for name, test := range map[string]struct {
		// revisions are the statuses, the oldest first. What has happened before follows a colon.
		revisions   string
		earlier     []int
		wasDeployed bool
	}{
		"an upgrade has succeeded":                   {"superseded deployed", nil, true},
		"two upgrades have failed":                   {"superseded deployed failed failed", []int{3, 2}, true},
		"an upgrade is pending":                      {"deployed pending-upgrade", []int{1}, true},
		"an upgrade was killed before its last step": {"superseded superseded pending-upgrade", []int{2}, true},
		"a rollback is pending":                      {"deployed failed pending-rollback", []int{2, 1}, true},
		"a rollback has succeeded":                   {"superseded failed deployed", []int{2}, true},
		"a rollback has failed":                      {"superseded superseded failed", []int{2}, true},
		"an upgrade and its rollback have failed":    {"deployed superseded failed", []int{2, 1}, true},
		"the newest revision was deleted":            {"superseded superseded", nil, true},
		"the status is unknown":                      {"deployed unknown", []int{1}, true},
		"the deployed revision is damaged":           {"deployed:damage failed", []int{1}, true},
		"a takeover has begun":                       {"uninstalled:takeover uninstalled:takeover", []int{1}, true},
		"the installation is pending":                {"pending-install", nil, false},
		"nothing has ever succeeded":                 {"failed failed", []int{1}, false},
		"a failed installation was superseded":       {"superseded:failure failed", []int{1}, false},
		"a pending installation was superseded":      {"superseded:pending failed", []int{1}, false},
		"a second installation has failed":           {"superseded superseded:uninstall failed", nil, false},
		"the release was uninstalled before":         {"deployed uninstalled pending-rollback", nil, false},
		"an uninstall had begun before":              {"superseded uninstalling failed", nil, false},
	} {
		var list []unstructured.Unstructured
		for i, revision := range strings.Fields(test.revisions) {
			status, before, _ := strings.Cut(revision, ":")
			secret := secretWith(packed(t, fmt.Sprintf(`{"version": %d, "info": {"status": %q%s}}`, i+1, status, details[before])))
			secret.SetLabels(map[string]string{"status": status, "version": strconv.Itoa(i + 1)})
			list = append(list, *secret)
		}
		got, err := historyOf(list)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		var earlier []int
		for _, r := range got.Earlier {
			earlier = append(earlier, r.Revision)
		}
		if diff := cmp.Diff(test.earlier, earlier); diff != "" || got.WasDeployed != test.wasDeployed || got.Revision != len(list) {
			t.Errorf("%s: revision %d, was deployed: %v\n%s", name, got.Revision, got.WasDeployed, diff)
		}
	}
}
