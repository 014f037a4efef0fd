package desired

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"sync"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/sandbox"
)

// renderCache keeps the last renderings of each component. A plan and the apply that follows in the
// same process render the same input several times.
type renderCache struct {
	mu      sync.Mutex
	entries map[string][]renderEntry
}

type renderEntry struct {
	key      string
	rendered *Rendered
}

// renderingsPerComponent is the number of renderings per component: one for the recorded revision and one for the
// next.
const renderingsPerComponent = 2

// get returns the rendering of a component for a key and the API versions of a cluster; nil if there is none.
func (m *renderCache) get(component, key string, apis []string) *Rendered {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, entry := range m.entries[component] {
		r := entry.rendered
		if entry.key == key && key != "" && r.Asked.SameIn(apis, r.Input.Release.APIVersions) {
			return r
		}
	}
	return nil
}

// put remembers a rendering.
func (m *renderCache) put(component, key string, rendered *Rendered) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.entries == nil {
		m.entries = map[string][]renderEntry{}
	}
	entries := append([]renderEntry{{key, rendered}}, m.entries[component]...)
	m.entries[component] = entries[:min(renderingsPerComponent, len(entries))]
}

// renderKey identifies what the objects and their policies depend on, except for the API versions of a cluster.
// It is empty if that cannot be encoded.
func renderKey(
	files component.Artifact, in sandbox.Input, c component.Component, release ReleaseState, readsCluster bool,
) string {
	content := c.Content
	in.Files.FS = nil
	content.Source = nil // The artifact identifies both.
	seesDefaultAPIs := len(in.Release.APIVersions) == 0
	in.Release.APIVersions = nil
	sent, unsent := in.Digest()
	text, err := object.EncodeCanonical([]any{
		files, sent, content, readsCluster, seesDefaultAPIs,
		release.Renewal != nil, release.Alone, len(release.Held) > 0,
	})
	if errors.Join(unsent, err) != nil {
		return ""
	}
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:])
}

// isCurrent reports whether a cached rendering can stand for a new one with the same key. What lookups
// find depends on whether the component is created, and on what an apply has written.
func (r *Rendered) isCurrent(ctx context.Context, in sandbox.Input, release ReleaseState) bool {
	if r.forCreate != release.Creates && (r.LookedUp || len(r.Calls) > 0) {
		return false
	}
	return !release.Written || in.AnswersAlike(ctx, r.Calls)
}
