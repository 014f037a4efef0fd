package session

import "github.com/kubewave/terraform-provider-component/internal/engine/kube/fieldmanager"

// Managers says who the field managers of live objects are.
func (s *Access) Managers() fieldmanager.Roles {
	return fieldmanager.Roles{Own: s.Options.FieldManager, Adopted: s.Options.AdoptedFieldManagers, Reclaimed: s.Options.ReclaimedFieldManagers}
}
