package hint

import (
	"strings"
	"testing"
)

func TestDestroys(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]bool{
		"terraform destroy -auto-approve":   true,
		"terraform -chdir=x destroy":        true,
		"terraform plan -out=p -destroy":    true,
		"tofu apply --destroy=true":         true,
		"terraform plan -out destroy":       false,
		"terraform plan -destroy=false":     false,
		"terraform -chdir=destroy plan":     false,
		"terraform apply -var -x=destroy p": false,
		"terraform":                         false,
		"":                                  false,
	} {
		if got := destroys(strings.Split(line, " ")); got != want {
			t.Errorf("%q destroys: %v, want %v", line, got, want)
		}
	}
}
