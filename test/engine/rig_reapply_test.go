package engine_test

import "time"

// passedInterval is the reapply interval of stories. Real applies are hours apart, so it has passed at each one.
const passedInterval = time.Nanosecond

// withinReapplyInterval is for a story in which an update must leave the fields that people have added.
func (s *story) withinReapplyInterval() *story {
	s.component.Defaults.ReapplyInterval = time.Hour
	return s
}
