package cluster

import (
	"context"
	"errors"
	"fmt"
	"sync"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/rest"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/connect"
)

// Cluster is a connection to one API server. All components of a run share it, so that discovery
// and schemas are read only once. It is safe for concurrent use.
type Cluster struct {
	// Catalog says what the API server offers.
	Catalog *Catalog
	// fieldManager is the name under which fields are applied.
	fieldManager string

	config   *rest.Config
	dynamic  dynamic.Interface
	metadata metadata.Interface
	// core reads the logs of pods, and files behind Services.
	core rest.Interface
	// throttle remembers the last answer "429 Too Many Requests".
	throttle *throttle
	// impersonator is the connection from which [Cluster.Impersonate] has made this one. It is nil without impersonation.
	impersonator *Cluster

	mu sync.Mutex
	// id is the identity of the cluster; empty until it is read.
	id string
	// idIsConfigured means that [Cluster.UseID] has set the identity, so that it is never read from the cluster.
	idIsConfigured bool
}

// AsManager returns the same connection for writes under the name of another field manager.
func (c *Cluster) AsManager(fieldManager string) *Cluster {
	return &Cluster{
		Catalog:      c.Catalog,
		fieldManager: fieldManager,
		config:       c.config,
		dynamic:      c.dynamic,
		metadata:     c.metadata,
		core:         c.core,
		throttle:     c.throttle,
		impersonator: c.impersonator,
	}
}

// New returns a connection that writes under the name of a field manager. It does not send a request yet.
func New(config *rest.Config, fieldManager string) (*Cluster, error) {
	config = boundRequests(config, requestLimit)
	config.WarningHandlerWithContext = warningHandler{}
	throttle := &throttle{}
	throttle.watch(config)

	// All clients below share this one, and so its connections and credentials.
	client, err := connect.NewHTTPClient(config)
	if err != nil {
		return nil, err
	}
	dyn, err := newDynamic(config, client)
	if err != nil {
		return nil, err
	}
	meta, err := metadata.NewForConfigAndClient(config, client)
	if err != nil {
		return nil, err
	}
	disco, err := newDiscovery(config, client)
	if err != nil {
		return nil, err
	}
	core, err := newCore(config, client)
	if err != nil {
		return nil, err
	}

	return &Cluster{
		fieldManager: fieldManager,
		config:       config,
		dynamic:      dyn,
		metadata:     meta,
		Catalog:      newCatalog(disco),
		core:         core,
		throttle:     throttle,
	}, nil
}

// FromKubeconfig is [New] for a kubeconfig that comes from a value or a Secret; see [connect.Untrusted].
func FromKubeconfig(text, fieldManager string) (*Cluster, error) {
	config, err := connect.Untrusted(text)
	if err != nil {
		return nil, err
	}
	return New(config, fieldManager)
}

// Impersonate returns a connection that impersonates another user, such as the service account of a component. Types, schemas,
// logs and files behind Services are still read with the identity of this connection.
func (c *Cluster) Impersonate(user string) (*Cluster, error) {
	config := rest.CopyConfig(c.config)
	config.Impersonate = rest.ImpersonationConfig{UserName: user}
	client, err := connect.NewHTTPClient(config)
	if err != nil {
		return nil, err
	}

	actor := &Cluster{
		fieldManager: c.fieldManager,
		config:       config,
		Catalog:      c.Catalog,
		core:         c.core,
		throttle:     c.throttle,
		impersonator: c,
	}
	actor.dynamic, err = newDynamic(config, client)
	if err != nil {
		return nil, err
	}
	actor.metadata, err = metadata.NewForConfigAndClient(config, client)
	return actor, err
}

// ID returns the identity of the cluster, the UID of its namespace kube-system (moving-to-component.md).
// It is read once.
func (c *Cluster) ID(ctx context.Context) (string, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.id == "" {
		id, err := c.readID(ctx)
		if err != nil {
			return "", err
		}
		c.id = id
	}
	return c.id, nil
}

// IsIdentified reports whether the identity of the cluster is known already.
func (c *Cluster) IsIdentified() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.id != ""
}

// ConfirmID reads the identity of the cluster again. It returns [ErrDifferentCluster] if the identity has changed, as
// when another cluster has got the same address. Call it only after [Cluster.ID].
func (c *Cluster) ConfirmID(ctx context.Context) error {
	c.mu.Lock()
	isConfigured := c.idIsConfigured
	c.mu.Unlock()
	if isConfigured {
		// The user has configured the identity, so the UID of kube-system says nothing about it.
		return nil
	}
	return c.compareID(ctx)
}

// compareID reads the identity of the cluster, and returns [ErrDifferentCluster] if an earlier read has found another.
func (c *Cluster) compareID(ctx context.Context) error {
	c.mu.Lock()
	known := c.id
	wasRead := known != "" && !c.idIsConfigured
	c.mu.Unlock() // Each step of each component asks for the identity, and must not wait for this request.

	id, err := c.readID(ctx)
	if err == nil && wasRead && id != known {
		err = fmt.Errorf("%w: its ID, the UID of the namespace kube-system, was %s and is now %s",
			ErrDifferentCluster, known, id)
	}
	return err
}

// ErrDifferentCluster says that another cluster has taken the place of the first one while the process
// was running.
var ErrDifferentCluster = errors.New("the cluster has changed during this run")

// readID returns the UID of the namespace kube-system, which lasts as long as the cluster.
func (c *Cluster) readID(ctx context.Context) (string, error) {
	// A wait for an outage sends this request itself.
	ns, err := retryBriefly(ctx, func() (*metav1.PartialObjectMetadata, error) {
		return c.metadata.Resource(corev1.SchemeGroupVersion.WithResource("namespaces")).
			Get(ctx, metav1.NamespaceSystem, metav1.GetOptions{})
	})
	if err != nil {
		return "", fmt.Errorf("reading the identity of the cluster (namespace kube-system): %w", err)
	}
	return string(ns.GetUID()), nil
}

// UseID sets the identity of the cluster, for users without permission to read the namespace
// kube-system.
func (c *Cluster) UseID(id string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.id = id
	c.idIsConfigured = true
}

// Dynamic returns the underlying client, with which tests act as other users.
func (c *Cluster) Dynamic() dynamic.Interface { return c.dynamic }
