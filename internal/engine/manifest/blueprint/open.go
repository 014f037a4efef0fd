package blueprint

import (
	"context"
	"errors"
	"slices"

	"k8s.io/apimachinery/pkg/util/uuid"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/hint"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// Library finds the blueprints of one cluster, and those that the run plans for it.
type Library struct {
	// Access has the provider's own identity.
	Access *session.Access
	// Cache keeps versions that the cluster no longer has; nil for no cache.
	Cache   *source.Cache
	Hints   *hint.Folder
	planned session.Map[component.BlueprintRef, map[string]string]
}

// Announce lets components be planned with a version that is not stored yet.
func (l *Library) Announce(ref component.BlueprintRef, files map[string]string) {
	l.planned.Store(ref, files)
}

// Opened is a blueprint with the store that it was read from. Record is nil if the blueprint does
// not exist.
type Opened struct {
	Store     store
	Record    *record.Blueprint
	ClusterID string
}

// Find reads the record of a blueprint, without its files. An empty storage means any.
func (l *Library) Find(ctx context.Context, id component.Identity, storage Storage) (Opened, error) {
	o, err := l.load(ctx, id, storage)
	if errors.Is(err, session.ErrUnidentified) {
		// The user may not read kube-system, and the error advises to set cluster_id. That would not help a user who
		// may not read the blueprint either, so report the missing permission then.
		_, readErr := l.storesOf(id, storage)[0].Load(ctx)
		if cluster.ReasonOf(readErr) == cluster.Forbidden {
			return o, l.Access.ConnectionError(readErr)
		}
	}
	return o, err
}

// load reads the cluster's ID, and the record from the first store that has the blueprint.
func (l *Library) load(ctx context.Context, id component.Identity, storage Storage) (o Opened, err error) {
	_, o.ClusterID, err = record.FindOwner(ctx, l.Access, id.Namespace, id.Name)
	if err != nil {
		return o, err
	}

	stores := l.storesOf(id, storage)
	for _, o.Store = range stores {
		o.Record, err = o.Store.Load(ctx)
		if err != nil || o.Record != nil {
			return o, l.Access.ConnectionError(err)
		}
	}

	// The blueprint does not exist. A create writes it to the requested storage, or to the default one.
	o.Store = stores[0]
	return o, nil
}

// Open is like [Library.Find], but for writing: it returns an error if the blueprint belongs to another
// resource instance or another cluster. prior is the resource's private state; nil for a create.
func (l *Library) Open(ctx context.Context, id component.Identity, storage Storage, prior *Private) (Opened, error) {
	find := l.Find
	if prior == nil {
		// A create keeps the advice about cluster_id, because the run may still grant the access to the blueprint.
		find = l.load
	}
	o, err := find(ctx, id, storage)

	// The order matters: in the wrong cluster, a missing blueprint must not be created without a word. If private
	// state has no ClusterID, there is nothing to compare.
	switch {
	case err != nil:
		return o, err
	case prior != nil && prior.ClusterID != "" && prior.ClusterID != o.ClusterID && !l.Access.Options.AllowClusterChange:
		return o, fault.ComponentErrorf("The provider points to a different cluster",
			"Blueprint %s was applied to the cluster with ID %s, but the provider now points to the cluster with ID %s. Nothing was changed. "+
				"Point the provider to the previous cluster. "+
				"To create the blueprint in the new cluster, set allow_cluster_change = true for one apply only.", id, prior.ClusterID, o.ClusterID)
	case o.Record == nil,
		prior != nil && o.Record.Instance == prior.Instance,
		prior == nil && l.Hints.WasKilled(o.Record.Instance):
		// The blueprint does not exist, or its record has the instance ID of this resource. Or an earlier create on
		// this machine has written it, and was killed before Terraform stored a state. A local hint file shows that.
		return o, nil
	case prior == nil:
		return o, fault.ComponentErrorf("The blueprint already exists",
			"Blueprint %s already exists in the cluster, in version %s. If you have renamed the resource or its for_each key, add a moved block. "+
				"To manage the existing blueprint with this resource, import it:\n  terraform import component_blueprint.NAME %s",
			id, record.VersionName(id.Name, o.Record.Current()), id)
	}
	return o, fault.ComponentErrorf("Another Terraform state manages the blueprint",
		"Blueprint %s was recreated outside this state, by %s. Only one state can manage a blueprint. "+
			"Remove it from the other one with terraform state rm.", id, o.Record.Holder)
}

// SetCurrent makes a version the current one in o.Record, without writing it yet. prior is nil for a create.
func SetCurrent(s *session.Access, o *Opened, b Blueprint, digest string, prior *Private) {
	if o.Record == nil {
		o.Record = &record.Blueprint{Namespace: b.Namespace, Name: b.Name, Instance: string(uuid.NewUUID())}
	}
	rec := o.Record
	if prior == nil || rec.Instance == "" {
		// The instance ties the blueprint to one resource. A create gets its own, even over the record of a killed one.
		// An imported object of component-operator has none yet.
		rec.Instance = string(uuid.NewUUID())
	}
	rec.Holder = record.Holder()
	rec.Updated = s.Now().UTC()
	rec.ProviderVersion = s.Options.Version
	rec.Inputs = b.Inputs

	if rec.Current() == digest {
		return
	}
	// The first version is the current one. If the user returns to an earlier version, it moves to the front.
	versions := slices.DeleteFunc(rec.Versions, func(v record.BlueprintVersion) bool { return v.Digest == digest })
	rec.Versions = slices.Insert(versions, 0, record.BlueprintVersion{Digest: digest, Since: s.Now().UTC()})
}

// Save writes the record of a blueprint.
func Save(ctx context.Context, s *session.Access, o Opened) error {
	err := o.Store.Save(ctx, o.Record)
	if err != nil && cluster.ReasonOf(err) == cluster.Conflict {
		return fault.ComponentErrorf("Another run is changing the blueprint",
			"The record of blueprint %s/%s has changed since it was read: %w. "+
				"When the other run has finished, run terraform plan again.", o.Record.Namespace, o.Record.Name, err)
	}
	return s.ConnectionError(err)
}
