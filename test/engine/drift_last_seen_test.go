package engine_test

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// longText makes an object so large that a refresh first asks for its metadata.
var longText = strings.Repeat("long ", 8000)

func seenVersions(kind string) string {
	return `[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object","description":"` + longText +
		`","properties":{"size":{"type":"` + kind + `"}}}}}]`
}

var seenObjects = `
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: widgets.GROUP, labels: {tier: a}},
  spec: {group: GROUP, scope: Namespaced, names: {kind: Widget, plural: widgets}, versions: ` + seenVersions("integer") + `}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: large, labels: {tier: a}}, data: {text: "` + longText + `", k: a}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: small, labels: {tier: a}}, data: {k: a}}
---
{apiVersion: v1, kind: Secret, metadata: {name: login, labels: {tier: a}}, data: {k: b25l}}
---
{apiVersion: v1, kind: Service, metadata: {name: web, labels: {tier: a}}, spec: {clusterIP: None, selector: {app: web}}}
`

// A seenField is a field of one of these objects, with its planned and another value in JSON.
type seenField struct{ id, path, planned, other string }

var seenFields = []seenField{
	{"CustomResourceDefinition.apiextensions.k8s.io/widgets.GROUP", "spec.versions", seenVersions("integer"), seenVersions("string")},
	{"ConfigMap/NAMESPACE/large", "data.text", `"` + longText + `"`, `"` + strings.ToUpper(longText) + `"`},
	{"ConfigMap/NAMESPACE/large", "data.k", `"a"`, `null`},
	{"ConfigMap/NAMESPACE/small", "data.k", `"a"`, `"b"`},
	{"Secret/NAMESPACE/login", "data.k", `"b25l"`, `"dHdv"`},
	// The selector is one field, so a further key is drift.
	{"Service/NAMESPACE/web", "spec.selector.extra", `null`, `"x"`},
}

// set changes a field by hand. The manager is not kubectl, whose objects a refresh always reads.
func (s *story) set(id, path, value string) {
	s.Helper()
	for _, name := range slices.Backward(strings.Split(path, ".")) {
		value = fmt.Sprintf("{%q:%s}", name, value)
	}
	s.editAs("somebody", id, value)
}

// restoreFrom replaces an object by a copy, as a restore from a backup does. The generation begins at 1 again.
func (s *story) restoreFrom(id string, backup *unstructured.Unstructured) {
	s.Helper()
	s.remove(id)
	s.eventually(id+" is gone", func() bool { return s.live(id) == nil })
	backup.SetResourceVersion("")
	if _, err := s.client(backup).Create(s.Context(), backup, metav1.CreateOptions{FieldManager: "somebody"}); err != nil {
		s.Fatal(err)
	}
}

// meddle changes, replaces or restores one object, and says what it did.
func (s *story) meddle(random *rand.Rand) string {
	s.Helper()
	field := seenFields[random.IntN(len(seenFields))]
	if random.IntN(4) == 0 {
		field.path, field.planned, field.other = "metadata.labels.tier", `"a"`, `"b"`
	}
	id, kind := s.place(field.id), random.IntN(6)
	switch kind {
	case 0, 1:
		s.set(id, field.path, field.other)
	case 2:
		s.set(id, field.path, field.planned)
	case 3:
		s.set(id, "metadata.annotations.note", strconv.Quote(fmt.Sprint(random.Int())))
	case 4:
		s.restoreFrom(id, s.mustLive(id))
	default:
		s.set(id, field.path, field.other)
		s.restoreFrom(id, s.mustLive(id))
	}
	return fmt.Sprint([]string{"change", "change", "reset", "annotate", "restore", "replace"}[kind], " ", field.path, " of ", id)
}

// refreshBothWays refreshes with the [record.LastSeen] of the state and without it, and requires the same result.
func (s *story) refreshBothWays() *engine.Refreshed {
	s.Helper()
	unseen := *s.prior
	unseen.Private.Inventory, unseen.Private.Schemas = slices.Clone(unseen.Private.Inventory), nil
	for i := range unseen.Private.Inventory {
		unseen.Private.Inventory[i].LastSeen = record.LastSeen{}
	}
	full, err := s.engine.Refresh(s.Context(), s.identity(), unseen)
	s.must(err)
	short, err := s.engine.Refresh(s.Context(), s.identity(), *s.prior)
	s.must(err)
	s.compare(full.State, short.State)
	s.compare(full.Private.Schemas, short.Private.Schemas)
	s.compare(full.Private.DataOwners, short.Private.DataOwners)
	s.compare(full.Private.SecretFields, short.Private.SecretFields)
	return short
}

// COMPONENT_TEST_SEED plays one history again.
func TestLastSeenHidesNoDrift(t *testing.T) {
	t.Parallel()
	for _, seed := range testneed.Seeds(20, 1, 2, 3) {
		t.Run(strconv.FormatUint(seed, 10), func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewPCG(seed, 0)) // it has to be repeatable, not secret
			s := newRig(t).story("c", seenObjects)
			s.mustApply()
			drifts := 0
			for step := 0; step < 20 || drifts == 0; step++ {
				t.Log(s.meddle(random))
				found := s.refreshBothWays()
				if strings.Contains(fmt.Sprint(found.Changes), "drifted") {
					drifts++
				}
				// A plan forgets its refresh. An apply stores it, and may repair the drift.
				switch random.IntN(3) {
				case 0:
					s.prior = &record.Prior{State: found.State, Private: stored(t, found.Private)}
				case 1:
					s.mustApply()
				}
			}
			s.mustApply()
			s.mustDestroy()
		})
	}
}

func TestARefreshReadsOnlyWhatHasChanged(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", seenObjects)
	_, err := s.apply()
	r.must(err)
	// reads returns the schemas and the large objects that the refresh of a new process reads in full.
	reads := func() (found []string) {
		var mu sync.Mutex
		process := r.newEngine(engine.Options{}, func(config *rest.Config) {
			config.Wrap(func(next http.RoundTripper) http.RoundTripper {
				return &tap{&wire{before: func(req *http.Request) {
					path, whole := req.URL.Path, !strings.Contains(req.Header.Get("Accept"), "PartialObjectMetadata")
					if strings.HasPrefix(path, "/openapi/v3/") || whole && (strings.HasSuffix(path, "definitions") || strings.HasSuffix(path, "configmaps")) {
						mu.Lock()
						defer mu.Unlock()
						found = append(found, path)
					}
				}}, next}
			})
		})
		process.Access().Options.CheckShortcuts = false
		_, err := process.Refresh(t.Context(), s.identity(), *s.prior)
		r.must(err)
		mu.Lock()
		defer mu.Unlock()
		return slices.Sorted(slices.Values(found))
	}
	configMaps := r.place("/api/v1/namespaces/NAMESPACE/configmaps")
	r.compare([]string(nil), reads())
	s.set(r.place("ConfigMap/NAMESPACE/large"), "metadata.annotations.note", `"of a controller"`)
	r.compare([]string{configMaps}, reads())
	s.set(r.place("ConfigMap/NAMESPACE/large"), "data.k", `"b"`)
	r.compare([]string{configMaps, "/openapi/v3/api/v1"}, reads())
	s.mustDestroy()
}
