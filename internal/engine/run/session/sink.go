package session

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
)

// Sink returns where a component reports its progress. The provider's log and terminal subscribe to it.
func (s *Access) Sink(id component.Identity) progress.Sink {
	name := s.Identity(id.Namespace, id.Name).String()
	sink := progress.NewSink(name, s.Secrets.Clean).WithTerminal(s.Options.Terminal)
	if s.Options.Progress == nil {
		return sink
	}
	return sink.With(progress.Log(s.Options.Progress))
}
