package check

import (
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// DryRunCache remembers for ten minutes which objects the API server has accepted in a dry run. So the repeated
// plan and the apply do not try them again. Entries are keyed hashes of object, cluster and live UID. The cache
// only saves time: if it cannot be read or written, it is empty.
//
// The dry run of a create also shows whether the object exists: with resourceVersion "1", the answer is then 409.
// An entry does not say that, so the provider reads each new object with one GET instead.
type DryRunCache struct {
	dir string

	mu      sync.Mutex
	loaded  bool
	key     []byte
	entries map[string]time.Time
	// unsaved are lines for the file: an entry and its time.
	unsaved []byte
}

// NewDryRunCache returns the cache in a folder. If dir is empty, nothing is remembered.
func NewDryRunCache(dir string) *DryRunCache { return &DryRunCache{dir: dir} }

// dryRunLifetime is how long a passed dry-run counts. It covers an apply that follows its plan.
const dryRunLifetime = 10 * time.Minute

// Key returns the entry for some texts: a keyed hash. It is empty if nothing can be remembered.
func (c *DryRunCache) Key(parts ...string) string {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.load()
	if c.key == nil {
		return "" // There is no folder, or the secret key could not be stored in it.
	}
	return object.KeyedHash(c.key, strings.Join(parts, "\n"))
}

// Knows reports whether an object passed a dry-run recently.
func (c *DryRunCache) Knows(key string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	at, ok := c.entries[key]
	return ok && key != "" && time.Since(at) < dryRunLifetime
}

// Add remembers that an object passed a dry-run. key comes from [DryRunCache.Key], and is ignored if it is empty.
func (c *DryRunCache) Add(key string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if key != "" {
		now := time.Now()
		c.entries[key] = now
		c.unsaved = fmt.Appendf(c.unsaved, "%d %s\n", now.Unix(), key)
	}
}

// Save writes the new entries for the next process. It ignores errors, because a lost entry only costs a dry run.
func (c *DryRunCache) Save() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.dir == "" || len(c.unsaved) == 0 {
		return
	}
	file, err := os.OpenFile(c.file(), os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return
	}
	defer file.Close()
	_, _ = file.Write(c.unsaved)
	c.unsaved = nil
}

// load reads the key and the entries that have not expired, on its first call. The caller must hold the lock.
func (c *DryRunCache) load() {
	if c.loaded {
		return
	}

	c.loaded = true
	c.entries = map[string]time.Time{}
	if c.dir == "" {
		return
	}

	c.key = c.loadKey()
	text, err := os.ReadFile(c.file())
	if err != nil {
		return
	}

	lines := 0
	for line := range strings.Lines(string(text)) {
		lines++
		at, key, _ := strings.Cut(strings.TrimSuffix(line, "\n"), " ")
		seconds, _ := strconv.ParseInt(at, 10, 64)
		if added := time.Unix(seconds, 0); time.Since(added) < dryRunLifetime {
			c.entries[key] = added
		} else {
			// The line has expired, or is malformed.
			delete(c.entries, key)
		}
	}

	// Save only appends, so shorten the file once most of its lines are expired or repeated.
	if lines > 2*len(c.entries) {
		c.rewrite()
	}
}

// rewrite removes old entries from the file. Those that another process adds at the same time can
// get lost, which only costs dry-runs.
func (c *DryRunCache) rewrite() {
	var text []byte
	for key, added := range c.entries {
		text = fmt.Appendf(text, "%d %s\n", added.Unix(), key)
	}

	// Replace the file in one step, so that no other process reads half of it.
	temporary, err := os.CreateTemp(c.dir, "passed-*")
	if err != nil {
		return
	}

	_, err = temporary.Write(text)
	err = errors.Join(err, temporary.Close())
	if err == nil {
		err = os.Rename(temporary.Name(), c.file())
	}
	if err != nil {
		_ = os.Remove(temporary.Name())
	}
}

// loadKey returns the secret key of the hashes, and creates it if necessary. It returns nil if that fails.
func (c *DryRunCache) loadKey() []byte {
	path := filepath.Join(c.dir, "key")
	if key, err := os.ReadFile(path); err == nil && len(key) == 32 {
		return key
	}

	key := make([]byte, 32)
	if _, err := rand.Read(key); err != nil {
		return nil
	}
	if err := os.MkdirAll(c.dir, 0o700); err != nil {
		return nil
	}
	if err := os.WriteFile(path, key, 0o600); err != nil {
		return nil
	}
	return key
}

func (c *DryRunCache) file() string { return filepath.Join(c.dir, "passed") }
