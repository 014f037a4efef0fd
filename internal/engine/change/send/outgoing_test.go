package send

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

func TestWhichDigestIsSent(t *testing.T) {
	const aGateway = "apiVersion: gateway.networking.k8s.io/v1, kind: Gateway"
	s := session.New(session.Options{})
	for name, c := range map[string]struct{ kind, live, want string }{
		"most objects get the new one":          {aDeployment, "old", "new"},
		"it stays if pods would restart":        {aGateway, "old", "old"},
		"such an object still gets a first one": {aGateway, "", "new"},
	} {
		change := updateOf(t, c.kind, "", "")
		s.OwnerLabels().SetDigest(change.Live, c.live)
		sent, err := Outgoing(t.Context(), s, Author{}, change)
		if err != nil {
			t.Fatal(err)
		}
		if got := s.OwnerLabels().DigestOf(sent); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestWhichIgnoredFieldsAreSent(t *testing.T) {
	for policy, want := range map[component.UpdatePolicy]string{component.UpdateSSAOverride: "ours", component.UpdateReplace: "ours theirs"} {
		change := updateOf(t, aDeployment, "", "")
		change.Policies.Update, change.Preserved.Fields = policy, specFields("ours theirs")
		change.Live.SetManagedFields([]metav1.ManagedFieldsEntry{managing(session.DefaultFieldManager, "ours compared"), managing("operator", "theirs")})
		kept, err := ignoredFieldsToSend(session.New(session.Options{}), change)
		if err != nil {
			t.Fatal(err)
		}
		wantFields(t, string(policy), kept, want)
	}
}
