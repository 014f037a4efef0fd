package forecast

import (
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

func TestWaitingPlansContinueTogether(t *testing.T) {
	for other, want := range map[time.Duration]time.Duration{time.Second: time.Second + debounce, time.Minute: idleTimeout} {
		synctest.Test(t, func(t *testing.T) {
			var pace Pace
			var plans sync.WaitGroup
			start := time.Now()
			defer time.AfterFunc(other, pace.BeginPlan()).Stop()
			for range 3 {
				plans.Go(func() {
					defer pace.BeginPlan()()
					pace.WaitIdle(t.Context())
					if waited := time.Since(start); waited != want {
						t.Errorf("waited %s for a plan of %s", waited, other)
					}
				})
			}
			plans.Wait()
		})
	}
}

func TestAnApplyWithinTheGraceMeansARepeatedPlan(t *testing.T) {
	for after, want := range map[time.Duration]bool{time.Second: true, time.Minute: false} {
		synctest.Test(t, func(t *testing.T) {
			var pace Pace
			defer time.AfterFunc(after, pace.BeginApply).Stop()
			if got := pace.AppliesWithin(t.Context(), 2*time.Second); got != want {
				t.Errorf("an apply after %s: got %v", after, got)
			}
		})
	}
}

func TestAnApplyEndsTheWaitForOtherPlans(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var pace Pace
		defer pace.BeginPlan()()
		defer pace.BeginPlan()()
		start := time.Now()
		time.AfterFunc(time.Second, pace.BeginApply)
		for _, began := range []string{"before", "after"} {
			pace.WaitIdle(t.Context())
			if waited := time.Since(start); waited != time.Second {
				t.Errorf("a wait that began %s the apply ended after %s", began, waited)
			}
		}
	})
}

func TestARunWaitsOnlyOnceForAnApply(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var pace Pace
		start := time.Now()
		for range 8 {
			if pace.AppliesWithin(t.Context(), time.Second) {
				t.Error("no apply has begun")
			}
		}
		if waited := time.Since(start); waited > time.Second+debounce {
			t.Errorf("eight plans have waited %s", waited)
		}
		pace.BeginApply()
		if !pace.AppliesWithin(t.Context(), time.Second) {
			t.Error("a late apply does not count")
		}
	})
}
