package examples_test

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"flag"
	"io"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

var writeFixtures = flag.Bool("write", false, "let the writer of each selected format write its fixture first")

// TestCurrentFormat continues from the fixture of the format that the provider writes.
func TestCurrentFormat(t *testing.T) {
	testneed.In(t, testneed.Smoke)
	continueFromFixture(t, newUpgrade(t), storedFormat{number: record.SchemaVersion})
}

// TestFormats continues from the fixtures of former formats.
func TestFormats(t *testing.T) {
	u := newUpgrade(t)
	for format := 1; format < record.SchemaVersion; format++ {
		t.Run(strconv.Itoa(format), func(t *testing.T) {
			if !slices.Contains(releasedFormats, format) && !*writeFixtures {
				testneed.Long(t)
			}
			continueFromFixture(t, u, storedFormat{number: format, writer: writers[format]})
		})
	}

	concise := storedFormat{number: 15, writer: conciseWriter, hasConcisePlans: true}
	t.Run(concise.String(), func(t *testing.T) { continueFromFixture(t, u, concise) })
}

// storedFormat says how a fixture was written.
type storedFormat struct {
	number int
	// writer is a commit, or empty for the current provider.
	writer string
	// hasConcisePlans means that the state has its entries in provider_data.
	hasConcisePlans bool
}

// String returns the name of the fixture.
func (f storedFormat) String() string {
	if f.hasConcisePlans {
		return strconv.Itoa(f.number) + "-concise"
	}
	return strconv.Itoa(f.number)
}

// continueFromFixture restores a fixture, and continues with the current provider. A fixture is what an
// apply of testdata/upgrade has left: the state, the objects, and the decompressed content of the
// provider's own Secrets.
func continueFromFixture(t *testing.T, u upgrade, format storedFormat) {
	t.Helper()
	t.Parallel()
	if *writeFixtures {
		newFixture(t, u, format).write()
	}
	f := newFixture(t, u, format)
	f.restore()
	f.expectOperable()
	f.continueWith(u.provider, f.components())
}

// Without a record, only the marks on the objects tell that they are of format 1.
func TestFormat1WithoutRecords(t *testing.T) {
	testneed.Long(t)
	u := newUpgrade(t)
	f := newFixture(t, u, storedFormat{number: 1})
	f.restore()
	components := f.components()
	for _, c := range components {
		must(t, f.cluster.Dynamic.Resource(secrets).Namespace(f.namespace).Delete(f.ctx, record.SecretName(c.Name), metav1.DeleteOptions{}))
	}
	before := f.marked(components)
	f.terraform(0, f.withVariables("apply", "-auto-approve", "-target=component.tools")...)
	f.expectKept(before, f.marked(components))
	f.terraform(0, f.withVariables("destroy", "-auto-approve")...)
	for id := range f.marked(components) {
		t.Errorf("destroy left %s", id)
	}
}

type fixture struct {
	*example
	format storedFormat
	folder string
}

// newFixture prepares an empty namespace. Its name is fixed, because digests and marks contain it.
func newFixture(t *testing.T, u upgrade, format storedFormat) fixture {
	t.Helper()
	e := newExample(t, "testdata/upgrade", u.terraform, u.provider, u.kubeconfig)
	e.namespace = "format-" + format.String()
	e.variables = append(e.variables, "-var=namespace="+e.namespace)
	e.changes = expectedChanges(t, filepath.Join(e.work, "change.tfvars"), e.namespace)
	e.removeNamespace()
	namespace := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": "Namespace"}}
	namespace.SetName(e.namespace)
	must(t, wait.PollUntilContextCancel(e.ctx, 200*time.Millisecond, true, func(ctx context.Context) (bool, error) {
		_, err := e.cluster.Dynamic.Resource(namespaces).Create(ctx, namespace, metav1.CreateOptions{})
		if apierrors.IsAlreadyExists(err) {
			return false, nil
		}
		return true, err
	}))
	return fixture{e, format, filepath.Join("testdata", "formats", format.String())}
}

// holder matches the name of the machine in a record.
var holder = regexp.MustCompile(`"holder":"[^"]*"`)

// write applies the configuration with the provider that writes the format, and stores the result.
func (f fixture) write() {
	if f.format.writer != "" {
		_, writer := buildCommit(f.t, f.format.writer)
		must(f.t, f.dir.Override("kubewave/component", writer))
	}
	if f.format.number > 1 {
		f.followUpgradeGuide()
	}
	if f.format.hasConcisePlans {
		option := []byte(`provider "component" { concise_plans = true }`)
		must(f.t, os.WriteFile(filepath.Join(f.work, "override.tf"), option, 0o600))
	}
	marked, objects := f.marked(f.apply()), f.documents()
	must(f.t, errors.Join(os.RemoveAll(f.folder), os.MkdirAll(f.folder, 0o755)))
	for _, secret := range objects {
		encoded, _, _ := unstructured.NestedString(secret.Object, "data", "record")
		reader, err := gzip.NewReader(base64.NewDecoder(base64.StdEncoding, bytes.NewBufferString(encoded)))
		must(f.t, err)
		text, err := io.ReadAll(reader)
		must(f.t, err)
		f.save(secret.GetName(), holder.ReplaceAll(text, []byte(`"holder":"host, process 1"`)))
		delete(secret.Object, "data")
	}
	for _, id := range slices.Sorted(maps.Keys(marked)) {
		objects = append(objects, marked[id])
	}
	text, err := json.Marshal(objects)
	must(f.t, err)
	f.save("objects", text)
	var state json.RawMessage
	f.readState(&state)
	f.save("state", state)
}

// restore puts the state into the working directory, and the objects into the cluster.
func (f fixture) restore() {
	f.followUpgradeGuide()
	must(f.t, os.WriteFile(filepath.Join(f.work, "terraform.tfstate"), f.load("state"), 0o600))
	var objects []*unstructured.Unstructured
	f.decode(&objects, string(f.load("objects")))
	for _, object := range objects {
		if record.IsRecord(object) {
			var compressed bytes.Buffer
			writer := gzip.NewWriter(&compressed)
			_, err := writer.Write(f.load(object.GetName()))
			must(f.t, errors.Join(err, writer.Close()))
			object.Object["data"] = map[string]any{"record": base64.StdEncoding.EncodeToString(compressed.Bytes())}
		}
		f.create(object)
	}
}

// create creates a stored object with its field managers.
func (f fixture) create(object *unstructured.Unstructured) {
	object.SetResourceVersion("")
	object.SetUID("")
	if object.GetKind() == "Job" {
		// The API server derives these from the UID.
		unstructured.RemoveNestedField(object.Object, "spec", "selector")
		unstructured.RemoveNestedField(object.Object, "spec", "template", "metadata", "labels")
	}
	resource, _ := meta.UnsafeGuessKindToResource(object.GroupVersionKind())
	client := f.cluster.Dynamic.Resource(resource).Namespace(f.namespace)
	_, err := client.Create(f.ctx, object, metav1.CreateOptions{})
	must(f.t, err)
	managers, err := json.Marshal(map[string]any{"metadata": map[string]any{"managedFields": object.GetManagedFields()}})
	must(f.t, err)
	_, err = client.Patch(f.ctx, object.GetName(), types.MergePatchType, managers, metav1.PatchOptions{})
	must(f.t, err)
}

func (f fixture) save(name string, text []byte) {
	must(f.t, os.WriteFile(filepath.Join(f.folder, name+".json"), append(text, '\n'), 0o644))
}

func (f fixture) load(name string) []byte {
	text, err := os.ReadFile(filepath.Join(f.folder, name+".json"))
	must(f.t, err)
	return text
}

var secrets = schema.GroupVersionResource{Version: "v1", Resource: "secrets"}

// documents returns the Secrets with records and blueprints in the namespace of the example.
func (e *example) documents() []unstructured.Unstructured {
	e.t.Helper()
	records := metav1.ListOptions{FieldSelector: "type=" + manager + "/record"}
	list, err := e.cluster.Dynamic.Resource(secrets).Namespace(e.namespace).List(e.ctx, records)
	must(e.t, err)
	return list.Items
}
