package notice

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

var topicForeignKeys = &topic{
	title: "{n} {object|objects} of component {component} {has|have} keys of others in list items that change",
	closing: " Check that the changed items are right with the keys that stay. To set a key, add it to the manifest. " +
		"To remove it, add it with the value null. A null that was applied before removes nothing. " +
		"To leave it to others without this warning, add it to ignore_fields.",
}

// ForeignKeys names the keys of others that changed list items keep or lose. Their values can be secrets.
func ForeignKeys(s *session.Access, changes []*decide.Change) (notices []Notice) {
	for _, change := range changes {
		kept, removed := send.ForeignKeys(s, change)
		lines := phrase.Indented(fieldIndent+"removes ", removed)
		lines = append(lines, phrase.Indented(fieldIndent+"keeps ", kept)...)
		notices = append(notices, noticeOf(topicForeignKeys, blockOf(change.ID.String(), lines)...)...)
	}
	return notices
}
