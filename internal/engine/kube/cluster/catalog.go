package cluster

import (
	"context"
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/discovery/cached/memory"
	"k8s.io/client-go/restmapper"
)

// Catalog says what an API server offers: its version, its types and their schemas. It caches them, until
// [Catalog.ForgetTypes] or [Catalog.Rediscover] discards what may have changed. It is safe for concurrent use.
type Catalog struct {
	discovery *discovery.DiscoveryClient
	cached    discovery.CachedDiscoveryInterfaceWithContext
	mapper    *restmapper.DeferredDiscoveryRESTMapper
	schemas   *schemas
	prefetch  sync.Once

	versionMu sync.Mutex
	version   string
}

func newCatalog(client *discovery.DiscoveryClient) *Catalog {
	cached := memory.NewMemCacheClientWithContext(client)
	mapper := restmapper.NewDeferredDiscoveryRESTMapperWithContext(cached)
	return &Catalog{discovery: client, cached: cached, mapper: mapper, schemas: newSchemas(client)}
}

// Version returns the version of the API server, such as "v1.37.2".
func (c *Catalog) Version(ctx context.Context) (string, error) {
	c.versionMu.Lock()
	defer c.versionMu.Unlock()
	if c.version != "" {
		return c.version, nil
	}

	info, err := c.discovery.ServerVersionWithContext(ctx)
	if err != nil {
		return "", err
	}
	c.version = info.GitVersion
	return c.version, nil
}

// APIVersions returns what the cluster serves, in the notation of Helm's capabilities: "apps/v1"
// and "apps/v1/Deployment". It leaves out groups whose API server does not answer.
func (c *Catalog) APIVersions(ctx context.Context) ([]string, error) {
	groups, resources, err := c.cached.ServerGroupsAndResourcesWithContext(ctx)
	if err != nil && !discovery.IsGroupDiscoveryFailedError(err) {
		return nil, err
	}

	versions := metav1.ExtractGroupVersions(&metav1.APIGroupList{Groups: groupValues(groups)})
	for _, list := range resources {
		for _, resource := range list.APIResources {
			versions = append(versions, list.GroupVersion+"/"+resource.Kind)
		}
	}
	slices.Sort(versions)
	return slices.Compact(versions), nil
}

func groupValues(groups []*metav1.APIGroup) []metav1.APIGroup {
	all := make([]metav1.APIGroup, 0, len(groups))
	for _, group := range groups {
		all = append(all, *group)
	}
	return all
}

// ForgetTypes discards the discovered types, and the schemas of all but the built-in ones. Call it after writing a
// CustomResourceDefinition or an APIService.
func (c *Catalog) ForgetTypes(ctx context.Context) {
	c.mapper.ResetWithContext(ctx)
	c.schemas.forget()
}

// Mapper returns a mapper from kinds to what the cluster serves, for tests.
func (c *Catalog) Mapper() meta.RESTMapper { return c.mapper }
