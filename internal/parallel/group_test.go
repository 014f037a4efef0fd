package parallel

import (
	"errors"
	"strings"
	"testing"
)

// panicOfCall returns the panic of a call, or nil.
func panicOfCall(call func()) (caught *Panic) {
	defer func() {
		if reason := recover(); reason != nil {
			caught = PanicOf(reason)
		}
	}()
	call()
	return nil
}

func readMissingItem(items []int) int { return items[0] }

func TestWaitRepeatsThePanicOfAGoroutine(t *testing.T) {
	group, ctx := WithContext(t.Context())
	finished := false
	group.Go(func() error {
		<-ctx.Done()
		finished = true
		return nil
	})
	group.Go(func() error {
		readMissingItem(nil)
		return nil
	})

	caught := panicOfCall(func() { _ = group.Wait() })
	if caught == nil || !finished {
		t.Fatalf("the panic is %v, and the other goroutine has finished: %v", caught, finished)
	}
	if !strings.Contains(caught.Reason, "index out of range") {
		t.Errorf("the reason is %q", caught.Reason)
	}
	if stack := caught.Error(); !strings.Contains(stack, "parallel.readMissingItem (group_test.go:") || strings.Contains(stack, "parallel.PanicOf") {
		t.Errorf("the stack does not begin where the goroutine has panicked:\n%s", stack)
	}
}

func TestAnEarlierErrorDoesNotHideAPanic(t *testing.T) {
	var group Group
	group.SetLimit(1)
	group.Go(func() error { return errors.New("refused") })
	group.Go(func() error { panic("later") })
	if panicOfCall(func() { _ = group.Wait() }) == nil {
		t.Error("Wait has returned")
	}
}

func TestAPanicQuotesNothingOfTheProgram(t *testing.T) {
	for want, call := range map[string]func(){
		"a panic of the type string":              func() { panic("the password is S3cr3t") },
		"a panic of the type *errors.errorString": func() { panic(errors.New("the password is S3cr3t")) },
	} {
		var calls WaitGroup
		calls.Go(call)
		caught := panicOfCall(calls.Wait)
		if caught == nil || caught.Reason != want || strings.Contains(caught.Error(), "S3cr3t") {
			t.Errorf("got %v, want %s", caught, want)
		}
	}
}
