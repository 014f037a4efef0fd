package cluster

import (
	"context"
	"encoding/base64"
	"errors"
	"regexp"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// policyDenial is a webhook's denial of a Secret, with the name of a policy that is safe to print.
type policyDenial struct {
	error
	policy string
}

func (d policyDenial) Unwrap() error { return d.error }

const (
	webhookDenial = `^admission webhook "[\w.-]+" denied the request: `
	policyName    = `([a-z0-9][a-z0-9.-]{0,252})`
)

// policyForms match the name of the first policy, which an engine writes before any words of the policy's author.
var policyForms = []*regexp.Regexp{
	// Gatekeeper
	regexp.MustCompile(webhookDenial + `\[` + policyName + `\] `),
	// Kyverno's ClusterPolicy and Policy
	regexp.MustCompile(webhookDenial + `\s*resource Secret/\S+ was blocked due to the following policies\s*\n` +
		policyName + `:\n`),
	// Kyverno's ValidatingPolicy
	regexp.MustCompile(webhookDenial + `Policy ` + policyName + ` failed: `),
}

// notePolicy adds the name of the policy to the error of a request that a policy engine has denied, for [Message].
// It returns all errors about other objects than Secrets as they are. sent is the decoded JSON of the request's values.
func (c *Cluster) notePolicy(ctx context.Context, t object.Type, namespace, name string, sent any, err error) error {
	if err == nil || t.GVK.GroupKind() != object.SecretKind {
		return err
	}

	// What looks like the name of a policy may be a value of the Secret. Another webhook may answer "[hunter2] is
	// weak", which looks like a message of Gatekeeper.
	policy := policyIn(err)
	if policy == "" || occursIn(sent, policy) {
		return err
	}

	// The webhook also sees the values that the request does not send, such as the former password.
	live, readErr := readAgain(ctx, c, t, namespace, name)
	if readErr != nil && !IsGone(readErr) {
		// Without the live values, the name is not known to be safe.
		return err
	}
	if readErr == nil && occursIn(valuesOfSecret(live), policy) {
		return err
	}

	return policyDenial{error: err, policy: policy}
}

// policyIn returns what stands in the place of the first policy's name in a denial; empty for other errors.
func policyIn(err error) string {
	var status apierrors.APIStatus
	if !errors.As(err, &status) {
		return ""
	}

	for _, form := range policyForms {
		if match := form.FindStringSubmatch(status.Status().Message); match != nil {
			return match[1]
		}
	}
	return ""
}

// valuesOfSecret returns the fields of a Secret that have its values.
func valuesOfSecret(secret *unstructured.Unstructured) any {
	return []any{secret.Object["data"], secret.Object["stringData"]}
}

// occursIn reports whether any text in decoded JSON contains a name, in any letter case, also after decoding base64.
func occursIn(values any, name string) bool {
	return jsonvalue.ContainsText(values, func(text string) bool {
		decoded, _ := base64.StdEncoding.DecodeString(text) // A text of stringData is not encoded.
		return strings.Contains(strings.ToLower(text), name) || strings.Contains(strings.ToLower(string(decoded)), name)
	})
}
