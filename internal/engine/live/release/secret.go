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

// secretType is the type of Secrets, which needs no discovery.
var secretType = object.Type{
	GVK:        corev1.SchemeGroupVersion.WithKind("Secret"),
	Resource:   corev1.SchemeGroupVersion.WithResource("secrets"),
	Namespaced: true,
}

// contentKey is the entry of Helm's Secrets with the revision: JSON, compressed with gzip and
// encoded as base64 (Helm 3, storage driver "secret").
const contentKey = "release"

// maxContent limits the decompressed size of a revision.
const maxContent = 256 << 20

// revisionSelector returns the label selector for the Secrets of a release, of which each revision has one.
func revisionSelector(name string) string { return "owner=helm,name=" + name }

// secretsOf returns the Secrets of all revisions of a release. There are none if the namespace does not exist.
func secretsOf(ctx context.Context, c *cluster.Cluster, namespace, name string) ([]unstructured.Unstructured, error) {
	list, err := c.List(ctx, secretType, namespace, revisionSelector(name))
	if reason := cluster.ReasonOf(err); err != nil && (reason == cluster.NotFound || reason == cluster.NamespaceMissing) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("reading the Helm release %s/%s: %w", namespace, name, err)
	}
	return list, nil
}

// storedRevision is the content of one of Helm's Secrets.
type storedRevision struct {
	helm.Release
	// ApplyMethod is set by Helm 4, and never by Helm 3.
	ApplyMethod string `json:"apply_method"`
}

// decode reads the revision in a Secret. Its errors do not quote the content.
func decode(secret *unstructured.Unstructured) (*storedRevision, error) {
	// The entry is encoded in base64 twice: by Helm, and by Kubernetes like all data of a Secret.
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

	found := &storedRevision{}
	if json.Unmarshal(content, found) != nil {
		// The parser's own error could quote a secret value.
		return nil, errors.New("its content is not in the format of Helm 3")
	}
	return found, nil
}

// encode puts a revision into its Secret, the reverse of [decode]. It sends no request.
func encode(secret *unstructured.Unstructured, revision *helm.Release) error {
	content, err := json.Marshal(revision)
	if err != nil {
		return err
	}

	// This is Helm's level. With a lower one, a large release could outgrow its Secret.
	var packed bytes.Buffer
	writer, err := gzip.NewWriterLevel(&packed, gzip.BestCompression)
	if err != nil {
		return err
	}
	if _, err := writer.Write(content); err != nil {
		return err
	}
	if err := writer.Close(); err != nil {
		return err
	}

	// Helm finds revisions by this label, so it must agree with the content.
	labels := secret.GetLabels()
	labels["status"] = revision.Info.Status.String()
	secret.SetLabels(labels)

	// Helm encodes the entry in base64, and Kubernetes does so again.
	once := base64.StdEncoding.EncodeToString(packed.Bytes())
	twice := base64.StdEncoding.EncodeToString([]byte(once))
	return unstructured.SetNestedField(secret.Object, twice, "data", contentKey)
}
