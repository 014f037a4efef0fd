package record

import (
	"context"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Annotations of the Secret, for those who look for records without reading
// their content.
const (
	phaseAnnotation        = "terraform-provider-component/phase"
	reasonAnnotation       = "terraform-provider-component/reason"
	appliesAnnotation      = "terraform-provider-component/applies"
	errorsAnnotation       = "terraform-provider-component/errors"
	dependenciesAnnotation = "terraform-provider-component/dependencies"
	blueprintAnnotation    = "terraform-provider-component/blueprint"
)

// Header is what the metadata of a record tells about a component.
//
// The metadata of a record contains the phase and the dependencies. So other components find them
// with one LIST, and need no permission to read more than that.
type Header struct {
	Namespace, Name string
	Phase           Phase
	Reason          string
	// Dependencies are "namespace/name".
	Dependencies []string
	// Blueprint is the version that the component uses; empty for none.
	Blueprint BlueprintUse
}

// String returns "namespace/name".
func (h Header) String() string { return h.Namespace + "/" + h.Name }

// annotations returns the annotations for the record's Secret: its [Header], and two counters for monitoring.
func (r *Record) annotations() map[string]string {
	annotations := map[string]string{
		phaseAnnotation:   string(r.Phase),
		reasonAnnotation:  r.Reason,
		appliesAnnotation: fmt.Sprint(r.Counts.Applies),
		errorsAnnotation:  fmt.Sprint(r.Counts.Errors),
	}
	if len(r.Dependencies) > 0 {
		annotations[dependenciesAnnotation] = strings.Join(r.Dependencies, ",")
	}
	if use := r.Blueprint; use != nil {
		annotations[blueprintAnnotation] = use.Namespace + "/" + use.Name + "@" + use.Digest
	}
	return annotations
}

// Headers lists the components with a record, in one namespace or, if it is empty, in all.
func Headers(ctx context.Context, c *cluster.Cluster, namespace string) ([]Header, error) {
	list, err := c.ListMetadata(ctx, SecretType, namespace, managedByLabel+"="+managedBy)
	return headersOf(list), err
}

// AwaitHeaders watches the headers that [Headers] returns until a condition on all of them holds.
// It fails if the context ends first.
func AwaitHeaders(ctx context.Context, c *cluster.Cluster, namespace string, holds func([]Header) bool) error {
	holdsForSecrets := func(list []metav1.PartialObjectMetadata) bool { return holds(headersOf(list)) }
	return c.AwaitMetadata(ctx, SecretType, namespace, managedByLabel+"="+managedBy, holdsForSecrets)
}

// headersOf returns the headers of the records among the provider's Secrets, sorted by namespace and name.
func headersOf(list []metav1.PartialObjectMetadata) []Header {
	var headers []Header
	for _, secret := range list {
		name, isRecord := strings.CutPrefix(secret.Name, SecretName(""))
		phase := secret.Annotations[phaseAnnotation]
		if !isRecord || phase == "" {
			// Backups and blueprints have other prefixes. The further Secrets of a large record have no phase.
			continue
		}

		header := Header{
			Namespace: secret.Namespace,
			Name:      name,
			Phase:     Phase(phase),
			Reason:    secret.Annotations[reasonAnnotation],
		}
		if text := secret.Annotations[dependenciesAnnotation]; text != "" {
			header.Dependencies = strings.Split(text, ",")
		}

		// The annotation is "namespace/name@digest". Without it, all three stay empty.
		blueprint, digest, _ := strings.Cut(secret.Annotations[blueprintAnnotation], "@")
		header.Blueprint.Digest = digest
		header.Blueprint.Namespace, header.Blueprint.Name, _ = strings.Cut(blueprint, "/")
		headers = append(headers, header)
	}

	slices.SortFunc(headers, func(a, b Header) int { return strings.Compare(a.String(), b.String()) })
	return headers
}

// PhaseList lists components with their phases for a message.
func PhaseList(headers []Header) string {
	var texts []string
	for _, header := range headers {
		texts = append(texts, fmt.Sprintf("%s (%s)", header, header.Phase))
	}
	return phrase.Listed(texts)
}
