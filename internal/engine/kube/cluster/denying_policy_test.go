package cluster

import (
	"encoding/base64"
	"encoding/json"
	"net/http"
	"testing"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// The server is a stand-in, because the test also checks when the live Secret is read.
func TestADeniedSecretNamesItsPolicy(t *testing.T) {
	t.Parallel()
	const (
		webhook = `admission webhook "engine.example.com" denied the request`
		blocked = "\n\nresource Secret/n/x was blocked due to the following policies \n\n"
		named   = " (policy needs-team)"
		omitted = "; the server's message is omitted, because it may contain secret values"
	)
	secrets := object.Type{
		GVK:        object.SecretKind.WithVersion("v1"),
		Resource:   schema.GroupVersionResource{Version: "v1", Resource: "secrets"},
		Namespaced: true,
	}
	secretWith := func(password string) *unstructured.Unstructured {
		secret := testObject()
		secret.SetGroupVersionKind(secrets.GVK)
		secret.Object["data"] = map[string]any{"password": base64.StdEncoding.EncodeToString([]byte(password))}
		return secret
	}
	sent := secretWith("user:Hunter2")
	exists := func(w http.ResponseWriter) {
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(secretWith("former").Object) // the client would see it
	}
	missing := func(w http.ResponseWriter) {
		status := apierrors.NewNotFound(secrets.Resource.GroupResource(), "x").ErrStatus
		status.TypeMeta = metav1.TypeMeta{Kind: "Status", APIVersion: "v1"}
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(http.StatusNotFound)
		_ = json.NewEncoder(w).Encode(status) // the client would see it
	}
	forbidden := failed(403, metav1.StatusReasonForbidden, `User "x" cannot get`)

	writes := map[string]func(*Cluster) (*unstructured.Unstructured, error){
		"apply": func(c *Cluster) (*unstructured.Unstructured, error) {
			return c.Apply(t.Context(), secrets, sent, Persist)
		},
		"create": func(c *Cluster) (*unstructured.Unstructured, error) {
			return c.Create(t.Context(), secrets, sent, Persist)
		},
		"replace": func(c *Cluster) (*unstructured.Unstructured, error) {
			return c.Put(t.Context(), secrets, sent, Persist)
		},
		"merge": func(c *Cluster) (*unstructured.Unstructured, error) {
			return c.Merge(t.Context(), secrets, secretWith(""), map[string]any{"data": sent.Object["data"]}, Persist)
		},
	}

	for name, test := range map[string]struct {
		message string
		// read answers the request for the live Secret; nil if there must be none.
		read func(http.ResponseWriter)
		want string
	}{
		"Gatekeeper":                 {"[needs-team] hunter2 is weak\n[second] no", missing, named},
		"Kyverno's ClusterPolicy":    {blocked + "needs-team:\n  rule: hunter2\nsecond:\n", exists, named},
		"Kyverno's ValidatingPolicy": {"Policy needs-team failed: hunter2 is weak", exists, named},
		"a sent value":               {"[hunter2] is weak", nil, ""},
		"a live value":               {"[former] must not change", exists, ""},
		"unreadable live values":     {"[former] must not change", forbidden, ""},
		"no name of an object":       {"[Pa55 word!] is weak", nil, ""},
		"a form in the middle":       {"weak: [first] Policy second failed: " + blocked + "third:\n", nil, ""},
		"another form":               {"needs-team: hunter2 is weak", nil, ""},
	} {
		for verb, write := range writes {
			t.Run(name+", "+verb, func(t *testing.T) {
				t.Parallel()
				server := &answers{steps: []func(http.ResponseWriter){failed(400, "", webhook+": "+test.message)}}
				if test.read != nil {
					server.steps = append(server.steps, test.read)
				}

				_, err := write(server.connect(t))

				if diff := cmp.Diff("Denied (400); "+webhook+test.want+omitted, Message(err, true)); diff != "" {
					t.Error(diff)
				}
				if got := int(server.requests.Load()); got != len(server.steps) {
					t.Errorf("made %d requests, want %d", got, len(server.steps))
				}
			})
		}
	}

	t.Run("a deletion", func(t *testing.T) {
		t.Parallel()
		server := &answers{steps: []func(http.ResponseWriter){failed(400, "", webhook+": [protected] no"), exists}}

		err := server.connect(t).Delete(t.Context(), secrets, "n", "x", "")

		if diff := cmp.Diff("Denied (400); "+webhook+" (policy protected)"+omitted, Message(err, true)); diff != "" {
			t.Error(diff)
		}
	})
}
