package blueprint

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// objectStore keeps a blueprint in an object of component-operator. The object has only the current
// version; previous ones are in the cache of this machine.
type objectStore struct {
	cache  *source.Cache
	access *session.Access
	id     component.Identity
	live   *unstructured.Unstructured
	// next are the files that the next call of Save writes.
	next map[string]string
}

const (
	// recordAnnotation is the annotation with the record of the blueprint.
	recordAnnotation = "terraform-provider-component/record"
	// MaxObjectSize limits the files in an object. etcd accepts 1.5 MiB for the whole object.
	MaxObjectSize = 1 << 20
	// deletionLimit is how long the deletion of an object may take. component-operator checks every
	// ten seconds whether the object is still used.
	deletionLimit = time.Minute
)

var objectKind = OperatorVersion.WithKind("Blueprint")

// Load reads the object, and returns the record in its annotation; nil if the object does not exist. If somebody else
// has created the object, there is no annotation. Then the record's Instance, the ID of the Terraform resource that
// owns the blueprint, is empty.
func (s *objectStore) Load(ctx context.Context) (*record.Blueprint, error) {
	live, _, err := s.read(ctx)
	s.live = live
	if err != nil || live == nil {
		return nil, err
	}

	files := filesOf(live)
	digest, err := source.BlueprintDigest(ctx, files)
	if err != nil {
		return nil, fmt.Errorf("%s cannot be used: %w", s.objectID(), err)
	}
	s.remember(digest, files)

	blueprint := &record.Blueprint{Inputs: record.Inputs{"storage": string(InObject)}}
	if text := live.GetAnnotations()[recordAnnotation]; text != "" {
		err := record.Decode([]byte(text), blueprint)
		if _, newer := errors.AsType[*record.NewerError](err); newer {
			// A newer version of the provider has written the annotation, so the advice below would be wrong.
			return nil, fmt.Errorf("%s %w", s.objectID(), err)
		}
		if err != nil {
			return nil, fmt.Errorf("%s cannot be used, because this provider did not write its annotation %s. Remove the annotation. "+
				"If a component_blueprint manages the object, then remove it from state with terraform state rm, and import it again",
				s.objectID(), recordAnnotation)
		}
	}

	// These come from the object itself, whose files anybody may have changed since the annotation was written.
	blueprint.Namespace = s.id.Namespace
	blueprint.Name = s.id.Name
	blueprint.Versions = []record.BlueprintVersion{{Digest: digest, Since: blueprint.Updated}}
	return blueprint, nil
}

// Save writes the files and the record into the object. It keeps everything else.
func (s *objectStore) Save(ctx context.Context, blueprint *record.Blueprint) error {
	served, err := s.access.Cluster.Catalog.TypeFor(ctx, objectKind)
	if err != nil && cluster.ReasonOf(err) == cluster.NotServed {
		// This run may just have installed component-operator.
		s.access.Cluster.Catalog.ForgetTypes(ctx)
		served, err = s.access.Cluster.Catalog.TypeFor(ctx, objectKind)
	}
	if err != nil {
		return s.explainMissingOperator(err)
	}

	obj, err := s.objectToWrite(blueprint)
	if err != nil {
		return err
	}

	write := s.access.Cluster.Create
	if s.live != nil {
		// Load has found the object. Its resourceVersion guards against a concurrent change.
		write = s.access.Cluster.Put
	}
	written, err := write(ctx, served, obj, cluster.Persist)
	if err != nil {
		return fmt.Errorf("writing %s: %w", s.objectID(), err)
	}
	s.live = written
	s.next = nil
	return nil
}

// objectToWrite returns the object as Save writes it: the live one, if any, with the record in an annotation.
func (s *objectStore) objectToWrite(blueprint *record.Blueprint) (*unstructured.Unstructured, error) {
	obj := &unstructured.Unstructured{Object: map[string]any{}}
	if s.live != nil {
		obj = s.live.DeepCopy()
	}
	obj.SetGroupVersionKind(objectKind)
	obj.SetNamespace(s.id.Namespace)
	obj.SetName(s.id.Name)

	// The versions are not stored, because Load derives the only one from the files.
	stored := *blueprint
	stored.Schema = record.SchemaVersion
	stored.Versions = nil
	text, err := json.Marshal(stored)
	if err != nil {
		return nil, err
	}

	annotations := map[string]string{recordAnnotation: string(text)}
	for key, value := range obj.GetAnnotations() {
		if key != recordAnnotation {
			annotations[key] = value
		}
	}
	obj.SetAnnotations(annotations)

	if s.next == nil {
		return obj, nil // SaveVersion has passed no files, so those of the live object stay.
	}
	return obj, unstructured.SetNestedStringMap(obj.Object, s.next, "spec", "files")
}

// SaveVersion keeps the files for the next call of Save, because the object is its version.
func (s *objectStore) SaveVersion(_ context.Context, _ *record.Blueprint, _ string, files map[string]string) error {
	s.next = files
	return nil
}

// LoadVersion returns the files with a digest, from the cache or from the object. It returns nil if neither has them,
// as when the object has changed and this machine has never read that version.
func (s *objectStore) LoadVersion(ctx context.Context, digest string) (map[string]string, error) {
	var files map[string]string
	if text, ok := s.cache.Get(versionKey(digest)); ok && json.Unmarshal(text, &files) == nil {
		return files, nil
	}

	blueprint, err := s.Load(ctx)
	if err != nil || blueprint == nil || blueprint.Current() != digest {
		return nil, err
	}
	return filesOf(s.live), nil
}

// DeleteVersion does nothing, because the object has only one version.
func (s *objectStore) DeleteVersion(context.Context, string) error { return nil }

// Delete deletes the object and waits until it no longer exists. component-operator keeps the
// object while its own components use it.
func (s *objectStore) Delete(ctx context.Context) error {
	live, served, err := s.read(ctx)
	if err != nil || live == nil {
		return err
	}
	err = s.access.Cluster.Delete(ctx, served, s.id.Namespace, s.id.Name, live.GetUID())
	if err != nil && cluster.ReasonOf(err) != cluster.NotFound {
		return err
	}

	wait, cancel := context.WithTimeout(ctx, deletionLimit)
	defer cancel()
	isGone := func(all []metav1.PartialObjectMetadata) bool {
		return !slices.ContainsFunc(all, func(one metav1.PartialObjectMetadata) bool { return one.UID == live.GetUID() })
	}
	err = s.access.Cluster.AwaitMetadata(wait, served, s.id.Namespace, "", isGone)
	if err == nil || ctx.Err() != nil || cluster.IsLoggedOut(err) {
		// The object is gone, the run was interrupted, or the login has expired. Anything else is the timeout.
		return s.access.ConnectionError(err)
	}
	return fault.ComponentErrorf("The blueprint is still in use",
		"%s is being deleted, but still exists after %s, because it has the finalizers %s. "+
			"component-operator removes its finalizer when no Component uses the blueprint. Delete these Components first.",
		s.objectID(), phrase.ShortDuration(deletionLimit), strings.Join(live.GetFinalizers(), ", "))
}

// read returns the object; nil if the object or its type does not exist.
func (s *objectStore) read(ctx context.Context) (*unstructured.Unstructured, object.Type, error) {
	served, err := s.access.Cluster.Catalog.TypeFor(ctx, objectKind)
	if err != nil {
		if cluster.ReasonOf(err) == cluster.NotServed {
			err = nil
		}
		return nil, served, err
	}
	live, err := s.access.Get(ctx, served, s.objectID())
	return live, served, err
}

func (s *objectStore) objectID() object.ID {
	return object.ID{Group: OperatorGroup, Kind: objectKind.Kind, Namespace: s.id.Namespace, Name: s.id.Name}
}

// remember caches the files, for plans and applies that still use them after the object has
// changed.
func (s *objectStore) remember(digest string, files map[string]string) {
	if _, known := s.cache.Get(versionKey(digest)); known {
		return
	}
	if text, err := json.Marshal(files); err == nil {
		s.cache.Put(versionKey(digest), text)
	}
}

func versionKey(digest string) string { return "blueprint " + digest }

func filesOf(live *unstructured.Unstructured) map[string]string {
	files, _, _ := unstructured.NestedStringMap(live.Object, "spec", "files")
	return files
}

// explainMissingOperator replaces the error that the cluster does not serve the kind Blueprint with advice.
// It returns other errors as they are.
func (s *objectStore) explainMissingOperator(err error) error {
	if cluster.ReasonOf(err) != cluster.NotServed {
		return err
	}
	return fault.ComponentErrorf(OperatorMissing,
		"Blueprint %s has storage = %q, but %w. Install component-operator, or add the resource that installs it to depends_on. "+
			"To do without component-operator, remove storage.",
		s.id, InObject, err)
}
