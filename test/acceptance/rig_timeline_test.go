package acceptance

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic/dynamicinformer"
	"k8s.io/client-go/tools/cache"
)

// timeline is what happened to the objects of some kinds in the namespace of a story, in the
// order in which the API server stored it.
type timeline struct {
	s    *story
	mu   sync.Mutex
	seen []moment
	told map[string]bool
}

type moment struct {
	version uint64
	text    string
}

// watch begins to watch kinds such as "Job.batch". It sees everything from now on.
func (s *story) watch(kinds ...string) *timeline {
	s.Helper()
	line := &timeline{s: s, told: map[string]bool{}}
	ctx, cancel := context.WithCancel(s.ctx)
	s.Cleanup(cancel)
	for _, kind := range kinds {
		informer := dynamicinformer.NewFilteredDynamicInformer(
			s.cluster.Dynamic, s.mapping(kind).Resource, s.namespace, 0, cache.Indexers{}, nil).Informer()
		_, err := informer.AddEventHandler(cache.ResourceEventHandlerFuncs{
			AddFunc:    func(object any) { line.changed(object) },
			UpdateFunc: func(_, object any) { line.changed(object) },
			DeleteFunc: func(object any) { line.deleted(object) },
		})
		if err != nil {
			s.Fatal(err)
		}
		go informer.RunWithContext(ctx)
		if !cache.WaitForCacheSync(ctx.Done(), informer.HasSynced) {
			s.Fatalf("%s cannot be watched", kind)
		}
	}
	return line
}

func (l *timeline) changed(seen any) {
	object, ok := seen.(*unstructured.Unstructured)
	if !ok {
		return
	}
	l.note(object, "created", true)
	conditions, _, _ := unstructured.NestedSlice(object.Object, "status", "conditions")
	for _, entry := range conditions {
		condition, _ := entry.(map[string]any)
		if condition["type"] == "Complete" && condition["status"] == "True" {
			l.note(object, "complete", true)
		}
	}
	if object.GetGeneration() > 1 {
		l.note(object, "updated "+strconv.FormatInt(object.GetGeneration(), 10), true)
	}
}

func (l *timeline) deleted(seen any) {
	if unknown, ok := seen.(cache.DeletedFinalStateUnknown); ok {
		seen = unknown.Obj
	}
	if object, ok := seen.(*unstructured.Unstructured); ok {
		l.note(object, "deleted", false)
	}
}

// note enters a moment, or with once only the first one of an object.
func (l *timeline) note(object *unstructured.Unstructured, what string, once bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	key := string(object.GetUID()) + what
	if once && l.told[key] {
		return
	}
	l.told[key] = true
	version, _ := strconv.ParseUint(object.GetResourceVersion(), 10, 64)
	l.seen = append(l.seen, moment{version, object.GetName() + " " + what})
}

// moments returns what was seen so far.
func (l *timeline) moments() []string {
	l.mu.Lock()
	defer l.mu.Unlock()
	slices.SortStableFunc(l.seen, func(a, b moment) int { return cmp.Compare(a.version, b.version) })
	var texts []string
	for _, m := range l.seen {
		texts = append(texts, m.text)
	}
	return texts
}

// expect waits until all moments were seen and fails when they came in another order. Others may
// come between them.
func (l *timeline) expect(want ...string) {
	l.s.Helper()
	l.s.eventually("all is seen", func() bool {
		seen := l.moments()
		return !slices.ContainsFunc(want, func(text string) bool { return !slices.Contains(seen, text) })
	})
	seen, at := l.moments(), 0
	for _, text := range want {
		next := slices.Index(seen[at:], text)
		if next < 0 {
			l.s.Errorf("%q came too early: %q", text, seen)
			return
		}
		at += next
	}
}

// expectNever fails when something was seen.
func (l *timeline) expectNever(texts ...string) {
	l.s.Helper()
	seen := l.moments()
	for _, text := range texts {
		if slices.Contains(seen, text) {
			l.s.Errorf("%q happened: %q", text, seen)
		}
	}
}

// createdAt is when the API server made an object.
func (s *story) createdAt(id string) metav1.Time {
	s.Helper()
	return s.get(id).GetCreationTimestamp()
}
