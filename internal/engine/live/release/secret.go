package release

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	helm "helm.sh/helm/v3/pkg/release"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// secrets is the type of Secrets, which needs no discovery.
var secrets = object.Type{
	GVK:        corev1.SchemeGroupVersion.WithKind("Secret"),
	Resource:   corev1.SchemeGroupVersion.WithResource("secrets"),
	Namespaced: true,
}

// contentKey is the entry of Helm's Secrets with the revision: JSON, compressed with gzip and
// encoded as base64 (Helm 3, storage driver "secret").
const contentKey = "release"

// maxContent limits the decompressed size of a revision.
const maxContent = 256 << 20

// revisions returns the label selector for the Secrets of a release.
func revisions(name string) string { return "owner=helm,name=" + name }

// secretsOf returns the Secrets of all revisions.
func secretsOf(ctx context.Context, c *cluster.Cluster, namespace, name string) ([]unstructured.Unstructured, error) {
	list, err := c.List(ctx, secrets, namespace, revisions(name))
	if reason := cluster.ReasonOf(err); err != nil && (reason == cluster.NotFound || reason == cluster.NamespaceMissing) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("reading the Helm release %s/%s: %w", namespace, name, err)
	}
	return list, nil
}

// stored is the content of a Secret.
type stored struct {
	helm.Release
	// ApplyMethod is set by Helm 4, and never by Helm 3.
	ApplyMethod string `json:"apply_method"`
}

// decode reads the revision in a Secret. Its errors do not quote the content.
func decode(secret *unstructured.Unstructured) (*stored, error) {
	text, _, _ := unstructured.NestedString(secret.Object, "data", contentKey)
	once, err := base64.StdEncoding.DecodeString(text)
	if err != nil || len(once) == 0 {
		return nil, fmt.Errorf("its Secret %s has no valid entry %q", secret.GetName(), contentKey)
	}
	packed, err := base64.StdEncoding.DecodeString(string(once))
	if err != nil {
		return nil, fmt.Errorf("its Secret %s: %w", secret.GetName(), err)
	}
	reader, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		return nil, fmt.Errorf("its Secret %s: %w", secret.GetName(), err)
	}
	content, err := io.ReadAll(io.LimitReader(reader, maxContent))
	if err != nil {
		return nil, fmt.Errorf("its Secret %s: %w", secret.GetName(), err)
	}
	found := &stored{}
	if json.Unmarshal(content, found) != nil {
		return nil, errors.New("its content is not in the format of Helm 3")
	}
	return found, nil
}

// encode writes a revision into its Secret.
func encode(secret *unstructured.Unstructured, revision *helm.Release) error {
	content, err := json.Marshal(revision)
	if err != nil {
		return err
	}
	var packed bytes.Buffer
	writer := gzip.NewWriter(&packed)
	if _, err := writer.Write(content); err != nil {
		return err
	}
	if err := writer.Close(); err != nil {
		return err
	}
	labels := secret.GetLabels()
	labels["status"] = revision.Info.Status.String()
	secret.SetLabels(labels)
	once := base64.StdEncoding.EncodeToString(packed.Bytes())
	twice := base64.StdEncoding.EncodeToString([]byte(once))
	return unstructured.SetNestedField(secret.Object, twice, "data", contentKey)
}
