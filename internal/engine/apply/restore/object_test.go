package restore

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestThePatchThatRestoresAnObject(t *testing.T) {
	for name, c := range map[string]struct {
		former, live, want string
	}{
		"nothing has changed":             {"data: {a: b}", "data: {a: b}", ""},
		"only the API server has written": {"", "{metadata: {generation: 2}, status: {ready: true}}", ""},
		"the update has changed a field":  {"data: {a: b}", "data: {a: c}", "add /data"},
		"it has added a field":            {"", "metadata: {labels: {a: b}}", "remove /metadata/labels"},
		"it has removed a field":          {"data: {a: b}", "", "add /data"},
		"it has removed a null":           {"data: null", "", "add /data"},
	} {
		var got []string
		for _, operation := range operationsFor(testinput.Object(settings, c.live), writableContent(testinput.Object(settings, c.former))) {
			got = append(got, operation.Op+" "+operation.Path)
		}
		if strings.Join(got, ", ") != c.want {
			t.Errorf("%s: got %v, want %q", name, got, c.want)
		}
	}

	withoutNamespace := writableContent(testinput.Object("ConfigMap/settings"))
	if got := operationsFor(testinput.Object(settings), withoutNamespace); len(got) > 0 {
		t.Errorf("the patch changes which object it is: %v", got)
	}
}
