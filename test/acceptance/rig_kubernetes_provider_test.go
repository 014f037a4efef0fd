package acceptance

import (
	"path/filepath"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// configureKubernetes adds the real hashicorp/kubernetes to the configuration.
func (s *story) configureKubernetes() {
	s.Helper()
	s.succeeds(s.dir.Override("hashicorp/kubernetes", filepath.Dir(testneed.Program(s.T, "terraform-provider-kubernetes"))))
	s.file("kubernetes.tf", `provider "kubernetes" { config_path = "KUBECONFIG" }`)
}
