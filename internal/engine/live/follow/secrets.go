package follow

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/live/health"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// NoteSecrets makes sure that no message contains a secret of a record or of its live objects.
func NoteSecrets(s *session.Access, rec *record.Record, live observe.LiveObjects) {
	noteNewSecrets(new(health.Masks), s, rec, live)
}

// noteNewSecrets is [NoteSecrets] with masks that remember the secrets of earlier calls.
func noteNewSecrets(masks *health.Masks, s *session.Access, rec *record.Record, live observe.LiveObjects) {
	// Messages print this word, so it must stay readable even if a Secret has it as a value.
	s.Secrets.Allow(string(Running))
	masks.Note(s.Secrets, rec, live)
}
