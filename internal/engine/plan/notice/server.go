package notice

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

var topicServer = &topic{
	title: "The API server warns about {n} {object|objects} of component {component}",
}

// Server passes on the warnings of the API server. It leaves out those about objects that were tried
// in another namespace, whose policies differ.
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
