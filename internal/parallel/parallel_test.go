package parallel

import (
	"context"
	"errors"
	"slices"
	"testing"
)

func TestResultsHaveTheOrderOfTheItems(t *testing.T) {
	second := make(chan struct{})
	got := Collect(t.Context(), 2, []int{1, 2}, func(item int) int {
		if item == 1 {
			<-second
		} else {
			close(second)
		}
		return item * 10
	})
	if !slices.Equal(got, []int{10, 20}) {
		t.Errorf("got %v", got)
	}
}

func TestTheFirstErrorEndsTheOtherCalls(t *testing.T) {
	refused := errors.New("refused")
	_, err := Map(t.Context(), 2, []error{nil, refused}, func(ctx context.Context, failure error) (int, error) {
		if failure != nil {
			return 0, failure
		}
		<-ctx.Done()
		return 0, ctx.Err()
	})
	if !errors.Is(err, refused) {
		t.Errorf("got %v", err)
	}
}
