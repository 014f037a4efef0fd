package record

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// Blueprint is what the provider knows about a blueprint, except the files of its versions. A blueprint is a set
// of files in the cluster, which components can use as their source (modules.md).
type Blueprint struct {
	Schema    int    `json:"schema"`
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	// Instance identifies the resource instance that owns the blueprint.
	Instance string `json:"instance"`
	// Holder is the process that wrote the blueprint last.
	Holder  string    `json:"holder,omitempty"`
	Updated time.Time `json:"updated"`
	// Inputs are the attributes of the resource, without the files.
	Inputs Inputs `json:"inputs,omitempty"`
	// Versions are the stored versions, the current one first.
	Versions []BlueprintVersion `json:"versions"`

	ProviderVersion string `json:"providerVersion,omitempty"`
}

// BlueprintVersion is one content that a blueprint had.
type BlueprintVersion struct {
	Digest string `json:"digest"`
	// Since is when the version became the current one.
	Since time.Time `json:"since"`
}

// Current returns the digest of the current version; empty if there is no version.
func (b *Blueprint) Current() string {
	if len(b.Versions) == 0 {
		return ""
	}
	return b.Versions[0].Digest
}

// BlueprintStore reads and writes a blueprint. A write fails with a conflict if somebody else has
// written since the store last read or wrote. It is not safe for concurrent use.
type BlueprintStore struct {
	secretStore
	blueprint string
}

// NewBlueprintStore returns the store of a blueprint. It sends no request.
func NewBlueprintStore(access *session.Access, namespace, name string) *BlueprintStore {
	return &BlueprintStore{
		blueprint: name,
		secretStore: secretStore{
			cluster:      access.ProviderCluster(),
			namespace:    namespace,
			name:         BlueprintSecret(name),
			noun:         "record",
			webhooks:     webhookWait{grace: access.WebhookGrace},
			repairAdvice: "Restore it, or delete it and recreate the blueprint",
		},
	}
}

// Load reads the blueprint, without its files. It returns nil if there is none.
func (s *BlueprintStore) Load(ctx context.Context) (*Blueprint, error) {
	var blueprint Blueprint
	if found, err := s.load(ctx, &blueprint); err != nil || !found {
		return nil, err
	}
	return &blueprint, nil
}

// Save writes the blueprint, without its files.
func (s *BlueprintStore) Save(ctx context.Context, blueprint *Blueprint) error {
	blueprint.Schema = SchemaVersion
	return s.save(ctx, document{
		content: blueprint,
		labels:  map[string]string{managedByLabel: managedBy, instanceLabel: blueprint.Instance},
	})
}

// Delete deletes the blueprint, without its versions. It is not an error if the blueprint is gone.
func (s *BlueprintStore) Delete(ctx context.Context) error { return s.remove(ctx) }

// LoadVersion reads the files of a version. It returns nil if the version does not exist.
func (s *BlueprintStore) LoadVersion(ctx context.Context, digest string) (map[string]string, error) {
	version := s.versionStore(digest)
	var content versionContent
	found, err := version.load(ctx, &content)
	if err != nil || !found {
		return nil, err
	}

	// The name of the Secret has only the beginning of the digest.
	if content.Digest != digest {
		return nil, version.damagedError(fmt.Errorf("expected digest %s, got %s", digest, content.Digest))
	}
	return content.Files, nil
}

// SaveVersion writes the files of a version, unless they exist. A version is named after the digest of its files,
// so it exists if the blueprint returns to earlier files.
func (s *BlueprintStore) SaveVersion(
	ctx context.Context, blueprint *Blueprint, digest string, files map[string]string,
) error {
	if existing, err := s.LoadVersion(ctx, digest); err != nil || maps.Equal(existing, files) {
		return err
	}

	return s.versionStore(digest).save(ctx, document{
		content: versionContent{
			Schema:          SchemaVersion,
			Digest:          digest,
			Files:           files,
			ProviderVersion: blueprint.ProviderVersion,
		},
		labels: map[string]string{managedByLabel: managedBy, instanceLabel: blueprint.Instance},
	})
}

// DeleteVersion deletes a version. It is not an error if the version is gone.
func (s *BlueprintStore) DeleteVersion(ctx context.Context, digest string) error {
	return s.versionStore(digest).removeWithoutLoading(ctx)
}

// versionStore returns the store for the files of one version, which have a Secret of their own.
func (s *BlueprintStore) versionStore(digest string) *secretStore {
	return &secretStore{
		cluster:      s.cluster,
		namespace:    s.namespace,
		name:         blueprintPrefix + VersionName(s.blueprint, digest),
		noun:         "blueprint version",
		repairAdvice: "Delete it, and apply the blueprint again",
		immutable:    true,
		webhooks:     s.webhooks,
	}
}

// versionContent is the content of the Secret of a version.
type versionContent struct {
	Schema int               `json:"schema"`
	Digest string            `json:"digest"`
	Files  map[string]string `json:"files"`

	ProviderVersion string `json:"providerVersion,omitempty"`
}

// VersionName returns the name of a version of a blueprint: "web--0123…".
func VersionName(name, digest string) string {
	_, digits, _ := strings.Cut(digest, ":")
	return name + versionSeparator + digits[:min(len(digits), versionDigits)]
}

// BlueprintSecret returns the name of the Secret for a [Blueprint].
func BlueprintSecret(name string) string { return blueprintPrefix + name }

const (
	blueprintPrefix = "blueprint."
	// versionSeparator stands between the name of a blueprint and its version.
	versionSeparator = "--"
	// versionDigits is how many hexadecimal digits of its digest the name of a version has.
	versionDigits = 32
	// chunkSuffixLength is the length of what the further Secrets of a large version add to its name.
	chunkSuffixLength = len("--01234567-99")
)

// MaxBlueprintName is the maximum length of a blueprint's name. It leaves room for the version in
// the names of Secrets.
const MaxBlueprintName = 253 - len(blueprintPrefix) - len(versionSeparator) - versionDigits - chunkSuffixLength

// Blueprints lists the blueprints in one namespace or, if it is empty, in all, as "namespace/name".
func Blueprints(ctx context.Context, c *cluster.Cluster, namespace string) ([]string, error) {
	list, err := c.ListMetadata(ctx, SecretType, namespace, managedByLabel+"="+managedBy)
	var found []string
	for _, secret := range list {
		if name, ok := blueprintNameOf(secret); ok {
			found = append(found, secret.Namespace+"/"+name)
		}
	}
	slices.Sort(found)
	return found, err
}

// blueprintNameOf returns the name of the blueprint in one of the provider's Secrets. The result is false for
// the Secrets of components, and for those of a blueprint's versions, whose names contain the separator.
func blueprintNameOf(secret metav1.PartialObjectMetadata) (string, bool) {
	name, ok := strings.CutPrefix(secret.Name, blueprintPrefix)
	return name, ok && !strings.Contains(name, versionSeparator)
}

// UsersOfBlueprint returns the components that use a blueprint.
func UsersOfBlueprint(id component.Identity, headers []Header) []Header {
	return slices.DeleteFunc(slices.Clone(headers), func(h Header) bool {
		return h.Blueprint.Namespace != id.Namespace || h.Blueprint.Name != id.Name
	})
}
