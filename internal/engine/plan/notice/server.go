package notice

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

var topicServer = &topic{
	title: "The API server warns about {n} {object|objects} of component {component}",
}

// Server passes on the warnings of the API server. If an object's namespace does not exist yet, its dry run uses
// "default", whose policies differ. Those warnings are stored under another ID, and so are left out.
func Server(s *session.Access, changes []*decide.Change, apiWarnings *cluster.Warnings) []Notice {
	var notices []Notice
	for _, change := range changes {
		var lines []string
		for _, text := range apiWarnings.About(change.ID) {
			lines = append(lines, " "+change.ID.String()+": "+s.Clean(text))
		}
		notices = append(notices, noticeOf(topicServer, lines...)...)
	}
	return notices
}
