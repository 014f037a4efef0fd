package engine_test

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"math"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// trace collects the writes of one apply or destroy. It travels in the context of that operation, so it
// gets none of another story on the same connection. Unlike the audit log, it has Leases and bodies.
type trace struct {
	mu     sync.Mutex
	clock  int
	writes []*sentRequest
}

type traceKey struct{}

func startTrace(ctx context.Context) (context.Context, *trace) {
	t := &trace{}
	return context.WithValue(ctx, traceKey{}, t), t
}

// tracing adds each write to the trace in its context.
type tracing struct{ next http.RoundTripper }

func (c tracing) RoundTrip(req *http.Request) (*http.Response, error) {
	t, ok := req.Context().Value(traceKey{}).(*trace)
	if !ok || req.Method == http.MethodGet {
		return c.next.RoundTrip(req)
	}

	w, err := sentRequestOf(req)
	if err != nil {
		return nil, err
	}
	t.mu.Lock()
	t.clock++
	w.sent = t.clock
	t.writes = append(t.writes, w)
	t.mu.Unlock()

	resp, err := c.next.RoundTrip(req)

	t.mu.Lock()
	defer t.mu.Unlock()
	t.clock++
	w.answered = t.clock
	if err == nil {
		w.code = resp.StatusCode
	}
	return resp, err
}

// sentRequest is a request with its object and its answer.
type sentRequest struct {
	request
	group, resource, namespace, name string
	body                             []byte
	// code is the status of the answer, or 0 without one.
	code int
	// sent and answered are times on the clock of the trace.
	sent, answered int
}

var objectPath = regexp.MustCompile(`/(?:api|apis/([^/]+))/[^/]+(?:/namespaces/([^/]+))?/([^/]+)(?:/([^/]+))?(?:/[^/]+)?$`)

func sentRequestOf(req *http.Request) (*sentRequest, error) {
	w := &sentRequest{request: request{req.Method, req.URL.Path, req.URL.RawQuery}, answered: math.MaxInt}
	if parts := objectPath.FindStringSubmatch(w.path); parts != nil {
		w.group, w.namespace, w.resource, w.name = parts[1], parts[2], parts[3], parts[4]
	}
	if req.GetBody == nil {
		return w, nil
	}

	body, err := req.GetBody()
	if err != nil {
		return w, err
	}
	defer body.Close()
	w.body, err = io.ReadAll(body)
	if err != nil || w.method != http.MethodPost {
		return w, err
	}

	// A create has the name only in its body.
	var created struct{ Metadata struct{ Name string } }
	err = json.Unmarshal(w.body, &created)
	w.name = created.Metadata.Name
	return w, err
}

func (w sentRequest) String() string {
	return fmt.Sprintf("%s %s %s/%s %d", w.method, w.resource, w.namespace, w.name, w.code)
}

func (w sentRequest) deletes() bool { return w.method == http.MethodDelete }

// mayHaveArrived reports whether the API server has accepted the write, or its answer is lost.
func (w sentRequest) mayHaveArrived() bool { return w.code < http.StatusMultipleChoices }

// mayChangeExisting reports whether the write can have changed or deleted an object.
func (w sentRequest) mayChangeExisting() bool {
	return w.mayHaveArrived() && w.code != http.StatusCreated
}

// endsBefore reports whether the write was over when another one was sent.
func (w sentRequest) endsBefore(other sentRequest) bool { return w.answered < other.sent }

// onlyScales reports whether the write is a JSON patch of the replicas.
func (w sentRequest) onlyScales() bool {
	return bytes.Contains(w.body, []byte(`{"op":"replace","path":"/spec/replicas"`))
}

// targetAmong returns the object that the write is for.
func (w sentRequest) targetAmong(ids []object.ID) (target object.ID, found bool) {
	// The namespace of an object is a guess until the cluster serves its kind.
	ids = slices.DeleteFunc(slices.Clone(ids), func(id object.ID) bool {
		inOtherNamespace := id.Namespace != w.namespace && id.Namespace != "" && w.namespace != ""
		return id.Name != w.name || id.Group != w.group || inOtherNamespace
	})
	// For the same reason, an inventory can have the object both with and without its namespace. The empty one sorts last.
	slices.SortStableFunc(ids, func(a, b object.ID) int { return strings.Compare(b.Namespace, a.Namespace) })
	if w.namespace == "" {
		slices.Reverse(ids)
	}
	for _, id := range ids {
		if plural, _ := meta.UnsafeGuessKindToResource(id.GroupKind().WithVersion("")); plural.Resource == w.resource {
			return id, true
		}
	}
	if len(ids) == 0 || object.IsBuiltin(w.group) {
		return object.ID{}, false
	}

	// A CRD can choose any plural, such as "gateways", for which the guess is "gatewaies".
	similar := slices.IndexFunc(ids, func(id object.ID) bool { return strings.HasPrefix(w.resource, strings.ToLower(id.Kind)) })
	return ids[max(similar, 0)], true
}

func (w sentRequest) isFor(id object.ID) bool {
	_, found := w.targetAmong([]object.ID{id})
	return found
}

// saved is a write of a record or a backup, with its content.
type saved[T any] struct {
	sentRequest
	content *T
}

// lastBefore returns the last save before a write that may have arrived; nil if there is none.
func lastBefore[T any](saves []saved[T], w sentRequest) *saved[T] {
	for _, save := range slices.Backward(saves) {
		if save.mayHaveArrived() && save.endsBefore(w) {
			return &save
		}
	}
	return nil
}

// operation is what an apply or a destroy has sent, by subject. Each list is in the order of the requests.
type operation struct {
	identity component.Identity
	// objects are the writes to anything but the Lease, the record, the backup and events.
	objects, dryRuns, leases         []sentRequest
	records                          []saved[record.Record]
	backups                          []saved[record.Backup]
	recordDeletions, backupDeletions []sentRequest
}

var chunkSuffix = regexp.MustCompile(`--[0-9a-f]{8}-[0-9]+$`)

// operationOf sorts the writes of a trace.
func (r *rig) operationOf(t *trace, id component.Identity) operation {
	r.Helper()
	t.mu.Lock()
	defer t.mu.Unlock()

	op := operation{identity: id}
	recordName := record.SecretName(id.Name)
	backupName := record.BackupSecret(id.Name)
	chunks := map[string]sentRequest{}
	for _, sent := range t.writes {
		w := *sent
		is := func(resource, name string) bool {
			return w.resource == resource && w.namespace == id.Namespace && w.name == name
		}
		whole := chunkSuffix.ReplaceAllString(w.name, "")

		switch {
		case w.resource == "events", strings.HasPrefix(w.resource, "selfsubject"):
		case w.dryRun():
			op.dryRuns = append(op.dryRuns, w)
		case is("leases", recordName):
			op.leases = append(op.leases, w)
		case is("secrets", recordName) && w.deletes():
			op.recordDeletions = append(op.recordDeletions, w)
		case is("secrets", backupName) && w.deletes():
			op.backupDeletions = append(op.backupDeletions, w)
		case is("secrets", recordName):
			save := saved[record.Record]{w, &record.Record{}}
			r.noError(decodeSaved(w, chunks, save.content))
			op.records = append(op.records, save)
		case is("secrets", backupName):
			save := saved[record.Backup]{w, &record.Backup{}}
			r.noError(decodeSaved(w, chunks, save.content))
			op.backups = append(op.backups, save)
		case w.resource == "secrets" && (whole == recordName || whole == backupName):
			chunks[w.name] = w
		default:
			op.objects = append(op.objects, w)
		}
	}
	return op
}

// noError is [rig.must] for code that can run in a goroutine.
func (r *rig) noError(err error) {
	r.Helper()
	if err != nil {
		r.Error(err)
	}
}

// decodeSaved reads the document in the write of a Secret. A large one continues in chunks, which were written before.
func decodeSaved(w sentRequest, chunks map[string]sentRequest, into record.Document) error {
	type secret struct {
		Data struct{ Record, Chunks []byte }
	}
	var first secret
	if err := json.Unmarshal(w.body, &first); err != nil {
		return fmt.Errorf("%s: %w", w, err)
	}
	packed := first.Data.Record
	for name := range strings.FieldsFuncSeq(string(first.Data.Chunks), func(c rune) bool { return c == ',' }) {
		var chunk secret
		if err := json.Unmarshal(chunks[name].body, &chunk); err != nil {
			return fmt.Errorf("%s precedes its chunk %s: %w", w, name, err)
		}
		packed = append(packed, chunk.Data.Record...)
	}

	reader, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		return fmt.Errorf("%s: %w", w, err)
	}
	content, err := io.ReadAll(reader)
	if err != nil {
		return fmt.Errorf("%s: %w", w, err)
	}
	return record.Decode(content, into)
}

// String lists the writes, without dry runs.
func (op operation) String() string {
	all := slices.Concat(op.objects, op.leases, op.recordDeletions, op.backupDeletions)
	for _, save := range op.records {
		all = append(all, save.sentRequest)
	}
	for _, save := range op.backups {
		all = append(all, save.sentRequest)
	}
	slices.SortFunc(all, func(a, b sentRequest) int { return a.sent - b.sent })

	var out strings.Builder
	for _, w := range all {
		fmt.Fprintln(&out, " ", w)
	}
	return out.String()
}
