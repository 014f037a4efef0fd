package session

import "github.com/kubewave/terraform-provider-component/internal/engine/kube/fieldmanager"

// Managers returns the provider's settings about field managers: its own name, and those whose fields it takes over.
func (s *Access) Managers() fieldmanager.Roles {
	return fieldmanager.Roles{
		Own:       s.Options.FieldManager,
		Adopted:   s.Options.AdoptedFieldManagers,
		Reclaimed: s.Options.ReclaimedFieldManagers,
	}
}
