package fault

import "github.com/kubewave/terraform-provider-component/internal/threat"

// Warning is a message that does not stop anything. Title contains the name of the component,
// because Terraform groups warnings with the same title. Lines begin with a space, and commands
// and blocks with several. Only sentences with one space are wrapped.
type Warning struct {
	Title string
	Lines []string
	// Threat ranks the warning. It must be the one that the report infers from Title.
	Threat threat.Kind
}
