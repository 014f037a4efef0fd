package session

import (
	"time"
)

// Timing holds the clock, and says how long the engine waits.
type Timing struct {
	// Now returns the current time.
	Now func() time.Time
	// Leases says how often the Lease of a component is renewed.
	Leases LeasePace
	// Outage is how long an apply or a deletion waits for an API server that stops answering.
	Outage time.Duration
	// TypesGrace is how long an apply waits for a type that no component of the run can provide.
	TypesGrace time.Duration
	// WebhookGrace is how long an apply repeats a write whose webhook does not answer, if no
	// component of the run can provide the webhook.
	WebhookGrace time.Duration
	// RecheckGrace is how long an apply repeats a dry run whose refusal another component of the run may end.
	RecheckGrace time.Duration
	// ApplyGrace is the time in which Terraform applies a component after it has repeated its plan.
	ApplyGrace time.Duration
	// OperatorGrace is how long an apply waits for the first condition of a new custom resource, or for
	// a new status after an update.
	OperatorGrace time.Duration
	// ReadTimeout is how long the objects of a custom type may take to be read. After that, the type counts
	// as unreadable. A plan waits as long for the answers about new pods.
	ReadTimeout time.Duration
}

// LeasePace says how a Lease is kept. It expires Duration after its last renewal, and the holder renews it every
// Renewal. A process that waits for the Lease reads it again after each PollInterval.
type LeasePace struct{ Duration, Renewal, PollInterval time.Duration }

var defaultTiming = Timing{
	Now:          time.Now,
	Leases:       LeasePace{Duration: 15 * time.Second, Renewal: 5 * time.Second, PollInterval: time.Second},
	Outage:       2 * time.Minute,  // The restart of an API server takes about a minute.
	TypesGrace:   30 * time.Second, // Some operators create their types after they are ready.
	WebhookGrace: 2 * time.Minute,  // This covers the restart of a webhook's pods.
	ReadTimeout:  10 * time.Second, // The API server itself waits 30 seconds for a conversion webhook.

	RecheckGrace:  45 * time.Second, // The controller of quotas pauses for up to 30 seconds.
	ApplyGrace:    2 * time.Second,
	OperatorGrace: 10 * time.Second,
}
