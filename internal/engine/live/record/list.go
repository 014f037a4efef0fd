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
	known := map[string]*unstructured.Unstructured{}
	for i := range secrets {
		known[secrets[i].GetNamespace()+"/"+secrets[i].GetName()] = &secrets[i]
	}
	var records []*Record
	for i := range secrets {
		name, isRecord := strings.CutPrefix(secrets[i].GetName(), SecretName(""))
		if !isRecord || secrets[i].GetAnnotations()[phaseAnnotation] == "" {
			// Further chunks and backups have no phase.
			continue
		}
		rec := &Record{}
		if err := NewStore(c, secrets[i].GetNamespace(), name).parse(ctx, &secrets[i], known, rec); err != nil {
			return nil, err
		}
		rec.moveTo(secrets[i].GetNamespace())
		records = append(records, rec)
	}
	slices.SortFunc(records, func(a, b *Record) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
	return records, nil
}

// parse reads a record from Secrets that are known. A chunk that is missing there is new.
func (s *Store) parse(
	ctx context.Context, secret *unstructured.Unstructured, known map[string]*unstructured.Unstructured, rec *Record,
) error {
	content, _, err := s.content(secret, func(chunk string) (*unstructured.Unstructured, error) {
		if part := known[s.namespace+"/"+chunk]; part != nil {
			return part, nil
		}
		return s.cluster.Get(ctx, SecretType, s.namespace, chunk)
	})
	if err != nil {
		return err
	}
	return s.decode(content, rec)
}
