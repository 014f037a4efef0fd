package observe

import (
	"context"
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// IsAllowed reports whether the user has a permission, or whether that is unknown. It remembers
// permissions that the user has, but not missing ones, because they may be granted later.
func IsAllowed(ctx context.Context, s *session.Access, access cluster.Permission) bool {
	if _, known := s.Known.Granted.Load(access); known {
		return true
	}
	allowed, err := s.Cluster.May(ctx, access)
	if err == nil && allowed {
		s.Known.Granted.Store(access, true)
	}
	return allowed || err != nil
}

// CheckImpersonation returns an error if the provider's user has no permission to impersonate the component's
// service account, if it has one. Every request would fail.
func CheckImpersonation(ctx context.Context, s *session.Access) error {
	impersonate := cluster.Permission{
		Verb:      "impersonate",
		Type:      cluster.ServiceAccountType,
		Namespace: s.Account.Namespace,
		Name:      s.Account.Name,
	}
	if s.Account.Name == "" || IsAllowed(ctx, s.AsProvider(), impersonate) {
		return nil
	}

	return session.MissingPermission(fmt.Errorf(
		"the provider's user has no permission to impersonate the service account %s in namespace %s. There, grant it a Role with "+
			"apiGroups: [\"\"], resources: [serviceaccounts], verbs: [impersonate], resourceNames: [%s]. Nothing was changed",
		s.Account.Name, s.Account.Namespace, s.Account.Name))
}
