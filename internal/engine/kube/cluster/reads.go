package cluster

import (
	"context"
	"sync"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// Reads are the answers to the GET and LIST requests of one step, for the step that follows at once. Terraform plans a
// component right after its refresh, and applies it right after the repeated plan. Both steps then see the same
// cluster, and the second one sends fewer requests. Each answer is used only once. The engine drops the Reads after
// two seconds, or when it writes the component.
type Reads struct {
	mu      sync.Mutex
	answers map[request]reply
}

// reply is what a request has found, or the error that its object does not exist.
type reply struct {
	objects []unstructured.Unstructured
	absence error
}

// request identifies a GET or LIST request. A LIST has no name.
type request struct {
	cluster                   *Cluster
	resource                  schema.GroupVersionResource
	namespace, name, selector string
}

// readsKey is the context key for a [readsUse].
type readsKey struct{}

// readsUse says what a context does with [Reads].
type readsUse struct {
	reads *Reads
	// keep is true in the first step, which stores its answers, and false in the second, which takes them.
	keep bool
	// withAbsence means that the answer "not found" is kept and reused, too. [BeforeCreate] sets it.
	withAbsence bool
}

// Keep returns a context whose requests leave their answers here.
func (r *Reads) Keep(ctx context.Context) context.Context {
	return context.WithValue(ctx, readsKey{}, readsUse{reads: r, keep: true})
}

// Use returns a context whose requests are answered from here as far as possible.
func (r *Reads) Use(ctx context.Context) context.Context {
	return context.WithValue(ctx, readsKey{}, readsUse{reads: r})
}

// BeforeCreate returns a context in which [Reads] also keep and repeat that an object does not exist. That is safe for
// an object that the next step creates, because the API server refuses the create if it has appeared. A context
// without Reads stays as it is.
func BeforeCreate(ctx context.Context) context.Context {
	use, ok := ctx.Value(readsKey{}).(readsUse)
	if !ok {
		return ctx
	}
	use.withAbsence = true
	return context.WithValue(ctx, readsKey{}, use)
}

// reuseOrSend answers a request from the [Reads] of a context, or sends it. Without Reads, it only sends.
func (r request) reuseOrSend(
	ctx context.Context, send func() ([]unstructured.Unstructured, error),
) ([]unstructured.Unstructured, error) {
	use, ok := ctx.Value(readsKey{}).(readsUse)
	if !ok {
		return send()
	}

	if !use.keep {
		// This is the second step. It asks again if the first has not asked, or has only found an absence that does
		// not count here.
		answer, ok := use.reads.take(r)
		reusable := answer.absence == nil || use.withAbsence
		if ok && reusable {
			return answer.objects, answer.absence
		}
		return send()
	}

	// This is the first step. It keeps no error, except perhaps "not found".
	answer, err := send()
	keepsAbsence := use.withAbsence && apierrors.IsNotFound(err)
	if err == nil || keepsAbsence {
		use.reads.put(r, answer, err)
	}
	return answer, err
}

// take returns the kept answer to a request, and forgets it.
func (r *Reads) take(question request) (reply, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	answer, ok := r.answers[question]
	delete(r.answers, question)
	return answer, ok
}

// put keeps a copy, because the first step may change its objects.
func (r *Reads) put(question request, answer []unstructured.Unstructured, absence error) {
	copied := make([]unstructured.Unstructured, len(answer))
	for i := range answer {
		answer[i].DeepCopyInto(&copied[i])
	}

	r.mu.Lock()
	defer r.mu.Unlock()
	if r.answers == nil {
		r.answers = map[request]reply{}
	}
	r.answers[question] = reply{copied, absence}
}
