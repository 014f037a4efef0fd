package engine_test

import (
	"fmt"
	"os"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
)

// TestMain fails if a story has changed a schema in place, which all stories of this process share.
func TestMain(m *testing.M) {
	code := m.Run()
	if err := crd.CheckShared(); err != nil {
		fmt.Println(err)
		code = 1
	}
	os.Exit(code)
}
