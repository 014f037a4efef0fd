package cluster

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/connect"
)

// fakeFeed has objects that a test sets. Each is written as NAME@VERSION.
type fakeFeed struct {
	// opens answers a watch request; nil for a watch that stays silent.
	opens func(context.Context) (watch.Interface, error)

	mu      sync.Mutex
	objects string
	err     error
	lists   int
}

func (f *fakeFeed) set(objects string, err error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.objects, f.err = objects, err
}

func (f *fakeFeed) listCount() int {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.lists
}

func (f *fakeFeed) list(context.Context) (all []metav1.Object, version string, err error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.lists++
	for text := range strings.FieldsSeq(f.objects) {
		all = append(all, versioned(text))
	}
	return all, "1", f.err
}

func (f *fakeFeed) watch(ctx context.Context, _ string) (watch.Interface, error) {
	if f.opens == nil {
		return watch.NewFake(), nil
	}
	return f.opens(ctx)
}

func versioned(text string) *unstructured.Unstructured {
	name, version, _ := strings.Cut(text, "@")
	return &unstructured.Unstructured{Object: map[string]any{"metadata": map[string]any{"name": name, "resourceVersion": version}}}
}

// wantEvents reads as many events as it expects. "-x" is the deletion of x, and "end" the end of the watch.
func wantEvents(t *testing.T, events <-chan Event, want ...string) {
	t.Helper()
	var got []string
	for range want {
		select {
		case e, open := <-events:
			switch {
			case !open:
				got = append(got, "end")
			case e.Type == Changed:
				got = append(got, e.ID.Name)
			default:
				got = append(got, map[WatchEventType]string{Deleted: "-" + e.ID.Name, Synced: "synced", Refused: "refused"}[e.Type])
			}
		case <-time.After(waitTimeout):
		}
	}
	if !slices.Equal(got, want) {
		t.Errorf("got the events %q, want %q", got, want)
	}
}

// drained returns events whose rest is read at the end of the test.
func drained(t *testing.T, events <-chan Event) <-chan Event {
	t.Cleanup(func() {
		for range events { // reading is all that is wanted
		}
	})
	return events
}

var errForbidden = apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("no"))

func TestABrokenWatchIsReplacedByLists(t *testing.T) {
	for name, c := range map[string]struct {
		opens  func(context.Context) (watch.Interface, error)
		within time.Duration
	}{
		"silent":  {nil, longestSilence},
		"refused": {func(context.Context) (watch.Interface, error) { return nil, errForbidden }, longestPause},
		"closed":  {func(context.Context) (watch.Interface, error) { return watch.NewEmptyWatch(), nil }, longestPause},
		"unanswered": {func(ctx context.Context) (watch.Interface, error) {
			<-ctx.Done()
			return nil, ctx.Err()
		}, longestSilence},
		"expired": {func(context.Context) (watch.Interface, error) {
			stream := watch.NewRaceFreeFake()
			stream.Error(&apierrors.NewResourceExpired("too old").ErrStatus)
			return stream, nil
		}, longestPause},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				f := &fakeFeed{opens: c.opens, objects: "same@1 changed@1 deleted@1"}
				events := drained(t, runInformers(t.Context(), []feed{f}))
				wantEvents(t, events, "same", "changed", "deleted", "synced")
				time.Sleep(time.Minute + time.Millisecond)
				if lists, most := f.listCount(), int(time.Minute/c.within)+4; lists > most {
					t.Errorf("%d lists in a minute, want at most %d", lists, most)
				}
				f.set("same@1 changed@2 new@2", nil)
				began := time.Now()
				wantEvents(t, events, "changed", "new", "-deleted")
				if took := time.Since(began); took > c.within {
					t.Errorf("the changes arrived after %s, want at most %s", took, c.within)
				}
			})
		})
	}
}

func TestAWorkingWatchNeedsOneList(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		stream := watch.NewRaceFreeFake()
		f := &fakeFeed{opens: func(context.Context) (watch.Interface, error) { return stream, nil }}
		events := drained(t, runInformers(t.Context(), []feed{f}))
		wantEvents(t, events, "synced")
		for version := range 10 {
			time.Sleep(longestSilence - time.Second)
			stream.Modify(versioned(fmt.Sprint("x@", version)))
			wantEvents(t, events, "x")
		}
		stream.Delete(versioned("x@10"))
		wantEvents(t, events, "-x")
		if lists := f.listCount(); lists != 1 {
			t.Errorf("%d lists, want 1", lists)
		}
	})
}

func TestOnlyATimeoutIsFollowedByALastRead(t *testing.T) {
	for cause, want := range map[error][]string{context.DeadlineExceeded: {"-x", "end"}, context.Canceled: {"end"}} {
		synctest.Test(t, func(t *testing.T) {
			ctx, end := context.WithCancelCause(t.Context())
			f := &fakeFeed{objects: "x@1"}
			events := drained(t, runInformers(ctx, []feed{f}))
			wantEvents(t, events, "x", "synced")
			f.set("", nil)
			end(cause)
			wantEvents(t, events, want...)
		})
	}
}

func TestAwaitReadsOnceMoreAtTheDeadline(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		f := &fakeFeed{}
		if err := await(ctx, f, func([]metav1.PartialObjectMetadata) bool { return ctx.Err() != nil }); err != nil || f.listCount() != 2 {
			t.Errorf("got %v after %d lists, want success after 2", err, f.listCount())
		}
	})
}

func TestAWatchIsSyncedWhenAllListsHaveSucceeded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		late := &fakeFeed{err: apierrors.NewServiceUnavailable("restarting")}
		events := drained(t, runInformers(t.Context(), []feed{&fakeFeed{objects: "early@1"}, late}))
		wantEvents(t, events, "early")
		time.Sleep(time.Minute)
		late.set("late@1", nil)
		wantEvents(t, events, "late", "synced")
	})
}

func TestALostLoginEndsEveryWait(t *testing.T) {
	for name, lost := range map[string]error{
		"the token has expired": apierrors.NewUnauthorized("expired"), "the plugin fails": &connect.LoginError{Cause: "exit code 1"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				f, began := &fakeFeed{objects: "x@1"}, time.Now()
				events := drained(t, runInformers(t.Context(), []feed{f}))
				wantEvents(t, events, "x", "synced")
				ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
				defer cancel()
				err := await(ctx, f, func([]metav1.PartialObjectMetadata) bool {
					f.set("", lost)
					return false
				})
				wantEvents(t, events, "refused")
				if took := time.Since(began); !errors.Is(err, lost) || took > longestSilence {
					t.Errorf("got %v after %s", err, took)
				}
			})
		})
	}
}

func TestWatchFailsWithoutPermission(t *testing.T) {
	t.Parallel()
	p := newPlace(t)
	nobody, err := p.Impersonate("nobody")
	if err != nil {
		t.Fatal(err)
	}
	selected := Selection{Type: configMaps, Namespace: p.namespace}
	if e := <-drained(t, Watch(t.Context(), nobody, []Selection{selected})); e.Type != Refused || ReasonOf(e.Err) != Forbidden {
		t.Errorf("the watch reports %+v", e)
	}
	if _, err := nobody.Mirror(t.Context(), selected, func() {}); ReasonOf(err) != Forbidden {
		t.Errorf("the mirror returns %v", err)
	}
}

func TestWatchSurvivesATypeThatAppearsAndDisappears(t *testing.T) {
	t.Parallel()
	p := newPlace(t)
	selected := Selection{Namespace: p.namespace}
	selected.Type.GVK = schema.GroupVersionKind{Group: p.namespace + ".example", Version: "v1", Kind: "Gate"}
	// The watch has its own connection, so nobody else renews its discovery.
	events := drained(t, Watch(t.Context(), connectTo(t, restConfig(t)), []Selection{selected}))
	wantEvents(t, events, "synced")
	for range 2 {
		const manifest = `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: gates.NAMESPACE.example},
spec: {group: NAMESPACE.example, scope: Namespaced, names: {kind: Gate, plural: gates},
versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}`
		definitions, _ := p.object(manifest)
		definition := p.create(manifest)
		ctx, cancel := context.WithTimeout(t.Context(), waitTimeout)
		defer cancel()
		gate := versioned("x")
		gate.SetGroupVersionKind(selected.Type.GVK)
		gate.SetNamespace(p.namespace)
		_, err := Eventually(ctx, func() (*unstructured.Unstructured, error) {
			p.Catalog.ForgetTypes(ctx)
			served, err := p.Catalog.TypeFor(ctx, selected.Type.GVK)
			if err != nil {
				return nil, err
			}
			return p.Create(ctx, served, gate, Persist)
		}, NotServed)
		if err != nil {
			t.Fatal(err)
		}
		wantEvents(t, events, "x")
		if err := p.resource(definitions, "").Delete(ctx, definition.GetName(), metav1.DeleteOptions{}); err != nil {
			t.Fatal(err)
		}
		wantEvents(t, events, "-x")
		if err := p.AwaitGone(ctx, definitions, "", definition.GetName(), definition.GetUID()); err != nil {
			t.Fatal(err)
		}
	}
}

// misrouting is a proxy that has lost its route to the API server.
type misrouting struct{}

func (misrouting) RoundTrip(req *http.Request) (*http.Response, error) {
	body := io.NopCloser(strings.NewReader("404 page not found"))
	return &http.Response{StatusCode: http.StatusNotFound, Header: http.Header{}, Body: body, Request: req}, nil
}

func TestThe404OfAProxyDeletesNothing(t *testing.T) {
	t.Parallel()
	c := connectTo(t, &rest.Config{Host: "http://127.0.0.1:1", Transport: misrouting{}})
	gates := namespaced(schema.GroupVersion{Group: "example.org", Version: "v1"}, "Gate", "gates")
	// Even the read after the deadline finds no proof that the object is gone.
	expired, cancel := context.WithTimeout(t.Context(), 0)
	defer cancel()
	if err := c.AwaitGone(expired, gates, "shop", "x", "uid"); err == nil {
		t.Error("the object counts as gone")
	}
	for e := range Watch(expired, c, []Selection{{Type: gates, Namespace: "shop"}}) {
		t.Errorf("the watch reports %+v", e)
	}
}
