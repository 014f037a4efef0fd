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

func TestAppliesSavedPlan(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]bool{
		"terraform apply saved ":                 true,
		"terraform -chdir=x apply -no-color p":   true,
		"terraform apply -input=false p":         true,
		"terraform apply -parallelism 2 p":       true,
		"terraform apply ":                       false,
		"terraform apply -auto-approve":          false,
		"terraform apply -var-file stage.tfvars": false,
		"terraform plan -out apply":              false,
		"terraform":                              false,
		"":                                       false,
	} {
		if got := appliesSavedPlan(strings.Split(line, " ")); got != want {
			t.Errorf("%q applies a saved plan: %v, want %v", line, got, want)
		}
	}
}
