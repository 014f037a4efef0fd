package cluster

import (
	"context"
	"slices"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Warnings are the warnings of the API server about writes and their dry runs.
type Warnings struct {
	mu    sync.Mutex
	texts map[object.ID][]string
}

// The keys under which a context has its [Warnings], and the object of a request.
type (
	warningsKey struct{}
	subjectKey  struct{}
)

// CollectWarnings returns a context whose requests add their warnings to the result.
func CollectWarnings(ctx context.Context) (context.Context, *Warnings) {
	w := &Warnings{texts: map[object.ID][]string{}}
	return context.WithValue(ctx, warningsKey{}, w), w
}

// About returns the warnings about an object, without duplicates.
func (w *Warnings) About(id object.ID) []string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Clone(w.texts[id])
}

// WasWarned reports whether a context has collected a warning about an object.
func WasWarned(ctx context.Context, id object.ID) bool {
	w, collects := ctx.Value(warningsKey{}).(*Warnings)
	return collects && len(w.About(id)) > 0
}

// withWarningSubject returns the context for a request that writes an object.
func withWarningSubject(ctx context.Context, obj *unstructured.Unstructured) context.Context {
	return context.WithValue(ctx, subjectKey{}, object.IDOf(obj))
}

// warningHandler replaces that of client-go, which prints to stderr, where Terraform shows nothing.
type warningHandler struct{}

// HandleWarningHeaderWithContext adds a warning to the [Warnings] of the context. It drops the warning if the context
// collects none, or names no object, as for a read.
func (warningHandler) HandleWarningHeaderWithContext(ctx context.Context, code int, _, text string) {
	// Kubernetes sends its warnings with this code. Other codes come from HTTP caches and proxies.
	const kubernetesCode = 299
	w, collects := ctx.Value(warningsKey{}).(*Warnings)
	id, writes := ctx.Value(subjectKey{}).(object.ID)
	isWarning := code == kubernetesCode && text != ""
	if !collects || !writes || !isWarning {
		return
	}

	if id.Kind == "CustomResourceDefinition" && strings.Contains(text, "unrecognized format") {
		return // Generators of CRDs write formats such as int64. The API server only skips their validation.
	}
	if id.GroupKind() == object.SecretKind {
		text = "the server's message is omitted, because it may contain secret values"
	}

	w.mu.Lock()
	defer w.mu.Unlock()
	if !slices.Contains(w.texts[id], text) {
		w.texts[id] = append(w.texts[id], text)
	}
}
