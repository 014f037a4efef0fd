package status

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func TestReadyWhen(t *testing.T) {
	object := func(status map[string]any) *unstructured.Unstructured {
		return &unstructured.Unstructured{Object: map[string]any{"apiVersion": "example.org/v1", "kind": "Broker",
			"metadata": map[string]any{"name": "x"}, "status": status}}
	}
	conditions := func(kind, value string) []any { return []any{map[string]any{"type": kind, "status": value}} }
	running := object(map[string]any{"phase": "Running", "replicas": int64(2)})
	unready := object(map[string]any{"phase": "Running", "conditions": conditions("Ready", "False")})
	failed := object(map[string]any{"phase": "Broken", "conditions": conditions("Stalled", "True")})
	backup := func(value string) *unstructured.Unstructured {
		return object(map[string]any{"conditions": conditions("BackupReady", value)})
	}
	const backupReady = "object.status.conditions.exists(c, c.type == 'BackupReady' && c.status == 'True')"
	for name, c := range map[string]struct {
		expression string
		object     *unstructured.Unstructured
		want       State
		says       string
	}{
		"the awaited condition is true":  {backupReady, backup("True"), Ready, ""},
		"the awaited condition is false": {backupReady, backup("False"), InProgress, "is not met yet"},
		"there are no conditions yet":    {backupReady, running, InProgress, "no such key: conditions"},
		"the expression holds":           {"object.status.phase == 'Running'", running, Ready, ""},
		"it does not hold": {"object.status.phase == 'Idle'", running, InProgress,
			"is not met yet: object.status.phase == 'Idle'"},
		"a field is not there yet":                   {"object.status.address != ''", running, InProgress, "no such key: address"},
		"an optional field is not there":             {"object.status.?terminatingReplicas.orValue(0) == 0", running, Ready, ""},
		"a number":                                   {"object.status.replicas >= 2", running, Ready, ""},
		"no truth value":                             {"object.status.phase", running, InProgress, "is not met yet"},
		"the usual rule must hold, too":              {"object.status.phase == 'Running'", unready, InProgress, ""},
		"unless the expression asks for it":          {"ready || object.status.phase == 'Running'", unready, Ready, ""},
		"nobody waits":                               {"true", unready, Ready, ""},
		"nobody waits for an object that has failed": {"true", failed, Ready, ""},
		"a failure ends the wait":                    {"ready && object.status.phase == 'Running'", failed, Failed, ""},
		"a costly expression": {"[1,2,3,4,5,6,7,8,9].all(a, [1,2,3,4,5,6,7,8,9].all(b, [1,2,3,4,5,6,7,8,9].all(c, [1,2,3,4,5,6,7,8,9].all(d, " +
			"[1,2,3,4,5,6,7,8,9].all(e, [1,2,3,4,5,6,7,8,9].all(f, object.status.replicas > a+b+c+d+e+f-99))))))", running, InProgress,
			"cost limit exceeded"},
	} {
		t.Run(name, func(t *testing.T) {
			got := Of(c.object, Hints{ReadyWhen: c.expression})
			if got.State != c.want || !strings.Contains(got.Message, c.says) {
				t.Errorf("the object is %s: %s", got.State, got.Message)
			}
		})
	}
}

func TestCheckReadyWhen(t *testing.T) {
	for text, want := range map[string]string{
		"object.status.phase == 'Running'": "",
		"status.readyReplicas > 0":         `Fields begin with "object."`,
		"objct.status.phase == 'Running'":  "column 1: undeclared reference to 'objct'",
		"object.status.phase = 'Running'":  "column 21: ",
		"size(object.metadata.name)":       "column 1: expected an expression of type bool, got int",
	} {
		err := CheckReadyWhen(text)
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: the error is %v, want %q", text, err, want)
		}
	}
}
