package record

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// fixture returns the one file that matches a pattern among those that a provider has written in a
// format. TestCurrentFormat in test/examples writes them.
func fixture(t *testing.T, format int, pattern string) []byte {
	t.Helper()
	files, _ := filepath.Glob(fmt.Sprintf("../../../../test/examples/testdata/formats/%d/%s.json", format, pattern))
	if len(files) != 1 {
		t.Fatalf("format %d has %d fixtures %s: see CONTRIBUTING.md", format, len(files), pattern)
	}
	text, err := os.ReadFile(files[0])
	if err != nil {
		t.Fatal(err)
	}
	return text
}

// leavesOf returns the values of a JSON document by path, without zero values.
func leavesOf(t *testing.T, text []byte) map[string]any {
	t.Helper()
	var document any
	if err := json.Unmarshal(text, &document); err != nil {
		t.Fatal(err)
	}
	leaves := map[string]any{}
	var walk func(path string, value any)
	walk = func(path string, value any) {
		switch value := value.(type) {
		case map[string]any:
			for key, child := range value {
				walk(path+"/"+key, child)
			}
		case []any:
			for i, child := range value {
				walk(fmt.Sprint(path, "/", i), child)
			}
		default:
			if value != false && value != "" {
				leaves[path] = value
			}
		}
	}
	walk("", document)
	return leaves
}

func TestEveryFormatOpensWhole(t *testing.T) {
	for format := 1; format <= SchemaVersion; format++ {
		for name, document := range map[string]Document{
			"component.shop": &Record{}, "component.tools": &Record{}, "blueprint.tools": &Blueprint{}, "blueprint.tools--*": &versionContent{},
		} {
			stored := fixture(t, format, name)
			if err := Decode(stored, document); err != nil {
				t.Fatalf("format %d, %s: %v", format, name, err)
			}
			written, err := json.Marshal(document)
			if err != nil {
				t.Fatal(err)
			}
			want, got := leavesOf(t, stored), leavesOf(t, written)
			if want["/schema"] != float64(format) {
				t.Errorf("the fixture %d of %s has format %v", format, name, want["/schema"])
			}
			want["/schema"] = float64(SchemaVersion)
			for path, value := range want {
				if format == 1 && strings.HasPrefix(path, "/inventory/") && strings.HasSuffix(path, "/digest") && value != CreateOnceDigest {
					value = StampWith(document.(*Record).Key, value.(string))
				}
				if got[path] != value {
					t.Errorf("format %d, %s: %s is %v, want %v", format, name, path, got[path], value)
				}
			}
		}
	}
}

func TestChartOptionsMoveBesideSource(t *testing.T) {
	const moved = `"source":{"helm_chart":{"path":"a"}}`
	for name, c := range map[string]struct{ stored, want string }{
		"both are in the chart": {
			`"source":{"helm_chart":{"path":"a","skip_crds":true,"dependency_update":false}}`,
			`"dependency_update":false,"skip_crds":true,` + moved,
		},
		"only the chart turns one on":  {`"skip_crds":false,"source":{"helm_chart":{"path":"a","skip_crds":true}}`, `"skip_crds":true,` + moved},
		"only the chart turns one off": {`"skip_crds":true,"source":{"helm_chart":{"path":"a","skip_crds":false}}`, `"skip_crds":true,` + moved},
		"none is set":                  {moved, moved},
		"the record lacks its files":   {`"skip_crds":true`, `"skip_crds":true`},
	} {
		var rec Record
		if err := Decode([]byte(`{"schema":15,"inputs":{`+c.stored+`}}`), &rec); err != nil {
			t.Fatal(name, err)
		}
		if got, err := json.Marshal(rec.Inputs); err != nil || string(got) != "{"+c.want+"}" {
			t.Errorf("%s: got %s, %v", name, got, err)
		}
	}
}

func TestBackupMigratesItsRecord(t *testing.T) {
	stored := fixture(t, 4, "component.shop")
	var rec Record
	var backup Backup
	if err := errors.Join(Decode(stored, &rec), Decode(fmt.Appendf(nil, `{"schema": 4, "record": %s}`, stored), &backup)); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(&rec, backup.Record); diff != "" {
		t.Error(diff)
	}
}

func TestPatchesOfFormat8MoveToTheBackup(t *testing.T) {
	const content = `{"data":{"login":"secret"}}`
	const stored = `{"schema": 8, "inventory": [{"key": "ConfigMap/a/b", "undo": {"uid": "u", "content": ` + content + `,
"fields": [{"path": ["f:data", "f:login"], "existed": 2, "value": "former"}]}}]}`
	var rec Record
	var backup Backup
	if err := errors.Join(Decode([]byte(stored), &rec), Decode([]byte(`{"schema": 8, "record": `+stored+`}`), &backup)); err != nil {
		t.Fatal(err)
	}
	if text, err := json.Marshal(rec); err != nil || strings.Contains(string(text), `"secret"`) || !strings.Contains(string(text), `"former"`) {
		t.Errorf("want only the former value in the record; got %s, %v", text, err)
	}
	if got := string(backup.Patches["ConfigMap/a/b"]); got != content {
		t.Errorf("the backup has the patch %s", got)
	}
}

func TestNewerFormatIsRefused(t *testing.T) {
	text := fmt.Appendf(nil, `{"schema": %d, "inventory": "of another type"}`, SchemaVersion+1)
	for name, err := range map[string]error{
		"record": Decode(text, &Record{}), "backup": Decode(text, &Backup{}), "blueprint": Decode(text, &Blueprint{}),
		"private state": json.Unmarshal(text, &Private{}),
	} {
		if _, newer := errors.AsType[*NewerError](err); !newer {
			t.Errorf("%s: %v", name, err)
		}
	}
}
