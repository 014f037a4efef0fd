package sandbox

import (
	"bytes"
	"context"
	"errors"
	"reflect"
	"slices"
	"sync"

	"github.com/kubewave/terraform-provider-component/internal/parallel"
)

// Call is a question that a rendering has asked through a function of its input, such as a lookup.
// Arguments can derive from secrets, and only the same build can read them.
type Call struct {
	// Function is the name of the field in [Input].
	Function  string `json:"function"`
	Arguments []byte `json:"arguments"`
	// Answer is a digest of the results. It is nil if the call could not be encoded, and then matches no later
	// answer.
	Answer []byte `json:"answer"`
}

// Journal collects the calls of renderings. It is safe for concurrent use.
type Journal struct {
	mu    sync.Mutex
	calls []Call
}

// Watch returns an input whose functions log their calls in the journal. It finds them by their type, so
// that a new function needs no code here.
func (j *Journal) Watch(in Input) Input {
	fields := reflect.ValueOf(&in).Elem()
	for _, field := range reflect.VisibleFields(fields.Type()) {
		fieldValue := fields.FieldByIndex(field.Index)
		if !field.IsExported() || field.Type.Kind() != reflect.Func || fieldValue.IsNil() {
			continue
		}

		function := reflect.ValueOf(fieldValue.Interface())
		fieldValue.Set(reflect.MakeFunc(field.Type, func(arguments []reflect.Value) []reflect.Value {
			results := function.Call(arguments)
			j.add(field.Name, arguments, results)
			return results
		}))
	}
	return in
}

// add logs a call with the digest of its results, unless the journal has an equal entry.
func (j *Journal) add(function string, arguments, results []reflect.Value) {
	call := Call{Function: function}
	question := &encoder{sorted: true}
	// If the arguments or results cannot be encoded, Answer stays nil, so that [Input.GetsSameAnswers] returns false.
	if err := question.encode(arguments...); err == nil {
		call.Arguments = question.text
		call.Answer, _ = digestOf(results...)
	}

	j.mu.Lock()
	defer j.mu.Unlock()
	if !slices.ContainsFunc(j.calls, func(known Call) bool { return reflect.DeepEqual(known, call) }) {
		j.calls = append(j.calls, call)
	}
}

// Calls returns the different calls so far.
func (j *Journal) Calls() []Call {
	j.mu.Lock()
	defer j.mu.Unlock()
	return slices.Clone(j.calls)
}

// maxRepeated is the number of calls that are repeated at the same time.
const maxRepeated = 16

var errOtherAnswer = errors.New("the call has another answer")

// GetsSameAnswers repeats calls with the functions of an input, and reports whether all get their former answers.
func (in Input) GetsSameAnswers(ctx context.Context, calls []Call) bool {
	errs := parallel.Collect(ctx, maxRepeated, calls, func(call Call) error { return in.repeat(ctx, call) })
	return errors.Join(errs...) == nil
}

// repeat makes a call again, and returns an error unless it gets the logged answer.
func (in Input) repeat(ctx context.Context, call Call) error {
	function := reflect.ValueOf(in).FieldByName(call.Function)
	if function.Kind() != reflect.Func || function.IsNil() {
		return errOtherAnswer // This input lacks the function that has answered before.
	}

	results, err := callWith(ctx, function, &decoder{text: call.Arguments})
	if err != nil {
		return err
	}
	answer, err := digestOf(results...)
	if err == nil && !bytes.Equal(answer, call.Answer) {
		return errOtherAnswer
	}
	return err
}
