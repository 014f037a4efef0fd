package cluster

import (
	"context"
	"sync"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// Reads are the answers to the GET and LIST requests of one step, for the step that follows at once. Terraform
// plans a component right after its refresh, and applies it right after the repeated plan. Both steps then see the
// same cluster, and the second one sends fewer requests. An answer counts for two seconds and for one use, and is
// forgotten when the component is written.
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

type readsKey struct{}

// readsUse says what a context does with [Reads].
type readsUse struct {
	reads *Reads
	keep  bool
	// withAbsence is set by [BeforeCreate].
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

// BeforeCreate returns a context in which [Reads] also keep and repeat that an object does not exist. That is
// safe for an object that the next step creates, because the API server refuses the create if it has appeared.
func BeforeCreate(ctx context.Context) context.Context {
	use, ok := ctx.Value(readsKey{}).(readsUse)
	if !ok {
		return ctx
	}
	use.withAbsence = true
	return context.WithValue(ctx, readsKey{}, use)
}

// once answers a request from the [Reads] of a context, or sends it.
func (r request) once(ctx context.Context, send func() ([]unstructured.Unstructured, error)) ([]unstructured.Unstructured, error) {
	use, ok := ctx.Value(readsKey{}).(readsUse)
	if !ok {
		return send()
	}
	if !use.keep {
		answer, ok := use.reads.take(r)
		reusable := answer.absence == nil || use.withAbsence
		if ok && reusable {
			return answer.objects, answer.absence
		}
		return send()
	}
	answer, err := send()
	keepsAbsence := use.withAbsence && apierrors.IsNotFound(err)
	if err == nil || keepsAbsence {
		use.reads.put(r, answer, err)
	}
	return answer, err
}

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
