// Package send makes the objects that are sent to the API server. Dry-runs and real writes share
// it, so a plan tries exactly what the apply does. It decides which fields are sent, which fields
// of other managers are taken over, and what a refusal means.
package send
