package cluster

import (
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// staysHeadlessError is the refusal of a clusterIP: None that only the live Service has. The API server keeps that
// value in each update, so only a new Service can have the type NodePort or LoadBalancer.
type staysHeadlessError struct{ error }

func (e staysHeadlessError) Unwrap() error { return e.error }

// noteHeadless turns such a refusal into a [staysHeadlessError], for [IsImmutable]. It returns other errors, and nil,
// as they are.
func noteHeadless(sent *unstructured.Unstructured, err error) error {
	if err == nil || !strings.Contains(err.Error(), "may not be set to 'None'") {
		return err
	}

	// A manifest that itself says None gets the same words from the API server. But a recreation would delete the
	// Service, and then fail.
	for _, pointer := range []string{"/spec/clusterIP", "/spec/clusterIPs/0"} {
		if address, _ := jsonvalue.ValueAt(sent.Object, pointer); address == corev1.ClusterIPNone {
			return err
		}
	}
	return staysHeadlessError{err}
}
