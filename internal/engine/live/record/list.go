package record

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
)

// List reads the records of a namespace or, if it is empty, of the whole cluster, with one LIST. They
// are in the order of their names.
func List(ctx context.Context, c *cluster.Cluster, namespace string) ([]*Record, error) {
	secrets, err := c.List(ctx, SecretType, namespace, managedByLabel+"="+managedBy+","+ownerLabel)
	if err != nil {
		return nil, err
	}

	// A large record continues in further Secrets, its chunks. The LIST has returned them, too.
	listed := map[string]*unstructured.Unstructured{}
	for i := range secrets {
		listed[secrets[i].GetNamespace()+"/"+secrets[i].GetName()] = &secrets[i]
	}

	var records []*Record
	for i := range secrets {
		name, isRecord := strings.CutPrefix(secrets[i].GetName(), SecretName(""))
		if !isRecord || secrets[i].GetAnnotations()[phaseAnnotation] == "" {
			// A backup has another prefix, and a chunk has no phase.
			continue
		}

		rec := &Record{}
		if err := NewStore(c, secrets[i].GetNamespace(), name).decodeListed(ctx, &secrets[i], listed, rec); err != nil {
			return nil, err
		}
		// A restore may have copied the record from another namespace.
		rec.moveTo(secrets[i].GetNamespace())
		records = append(records, rec)
	}

	slices.SortFunc(records, func(a, b *Record) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
	return records, nil
}

// decodeListed reads the record in a Secret into rec. It takes the chunks from the Secrets of the same LIST, which
// listed has by "namespace/name".
func (s *Store) decodeListed(
	ctx context.Context, secret *unstructured.Unstructured, listed map[string]*unstructured.Unstructured, rec *Record,
) error {
	content, _, err := s.joinChunks(secret, func(chunk string) (*unstructured.Unstructured, error) {
		if part := listed[s.namespace+"/"+chunk]; part != nil {
			return part, nil
		}
		// The LIST lacks the chunk, so ask for it before the record counts as damaged.
		return s.cluster.Get(ctx, SecretType, s.namespace, chunk)
	})
	if err != nil {
		return err
	}
	return s.decode(content, rec)
}
