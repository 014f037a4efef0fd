package notice

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

var topicForeignKeys = &topic{
	title: "{n} {object|objects} of component {component} {has|have} keys of others in list items that change",
	closing: " Check that the changed items are right with the keys that stay. To set a key, add it to the manifest. " +
		"To remove it, add it with the value null. A null that was applied before removes nothing. " +
		"To leave it to others without this warning, add it to ignore_fields.",
}

// ForeignKeys names the keys of others that changed list items keep or lose. Their values can be secrets.
func ForeignKeys(f Findings) (notices []Notice) {
	for _, change := range f.Changes {
		kept, removed := send.ForeignKeys(f.Access, change)
		lines := phrase.Indented(fieldIndent+"removes ", removed)
		lines = append(lines, phrase.Indented(fieldIndent+"keeps ", kept)...)
		notices = append(notices, noticeOf(topicForeignKeys, blockOf(change.ID.String(), lines)...)...)
	}
	return notices
}
