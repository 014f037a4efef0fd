package source

import (
	"bytes"
	"context"
	"encoding/gob"
	"errors"
	"fmt"
	"io/fs"
	"net/http"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// Moving is a source with a reference whose content can change: a version, a tag, a branch, or a
// range of versions. The reference is resolved once, and both the plan and its apply use the result
// (sources.md).
type Moving interface {
	Source
	// Reference returns the reference to follow. It is the zero value if the source specifies its
	// content with a digest or a commit, so that nothing can change.
	Reference() Reference
	// Resolve returns the current content of the reference.
	Resolve(ctx context.Context) (Pin, error)
	// At returns the source at a pin. Its Load returns exactly that content, or an error.
	At(pin Pin) Source
}

// Reference is the name of content on a server. Sources with the same name follow the same content.
type Reference struct {
	// Name identifies the reference, and can be used in messages.
	Name string
	// Loose means that the reference is expected to change, unlike an exact version.
	Loose bool
}

// Pin is the content of a reference at one moment.
type Pin = component.Pin

// explainLostPin adds advice to the error of a download, if the server no longer has the content that the plan has
// used. Other errors, and those without a pin, stay as they are.
func explainLostPin(p Pin, err error) error {
	if p.Digest == "" || !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return fmt.Errorf("%w. The plan used %s, which is not cached on this machine. Run terraform plan again. "+
		"If the error persists, use another source", err, p.Revision)
}

// Fetched is a source on a server.
type Fetched interface {
	Source
	// With returns the source with settings for servers.
	With(access Downloader) Source
}

// Downloader contains settings for downloads.
type Downloader struct {
	// Registries are the settings for servers in the provider's configuration.
	Registries
	// Cache stores downloads; nil for no cache.
	Cache *Cache
	// Indexes are shared by the components of a run; nil to ask a repository each time.
	Indexes *Indexes
	// AcceptedDigests are those of chart archives that are used although their index states another one.
	AcceptedDigests []string
	// namedByThirdParty means that the address does not come from the user, but from a downloaded file or the
	// cluster. A bucket then does not get the cloud login of this machine, unless a registry block names it.
	namedByThirdParty bool
}

// fetchCurrent returns the current content of a URL. If the content is cached, the server is only asked whether it
// has changed (RFC 9110, section 13.1.2). So the credentials are checked each time. origin is the address that has
// led to the URL, such as its repository, and selects the credentials.
func (a Downloader) fetchCurrent(ctx context.Context, address, origin string, limit int64) ([]byte, error) {
	key := "url " + address
	stored, _ := a.Cache.Get(key)
	// The cache has the ETag in the first line, and then the content.
	tag, known, _ := bytes.Cut(stored, []byte("\n"))
	headers := http.Header{}
	if len(tag) > 0 {
		headers.Set("If-None-Match", string(tag))
	}

	resp, err := a.get(ctx, address, origin, headers)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	if resp.StatusCode == http.StatusNotModified {
		return known, nil
	}

	content, err := readBody(resp, limit)
	if now := resp.Header.Get("ETag"); err == nil && now != "" {
		a.Cache.Put(key, append([]byte(now+"\n"), content...))
	}
	return content, err
}

// cached returns the content for a key, from the cache or from fetch. The content of a key never
// changes.
func (a Downloader) cached(key string, fetch func() ([]byte, error)) ([]byte, error) {
	if content, ok := a.Cache.Get(key); ok {
		return content, nil
	}
	content, err := fetch()
	if err == nil {
		a.Cache.Put(key, content)
	}
	return content, err
}

// cachedFiles is like [Downloader.cached], but for sources without an archive. The cache stores all files
// together.
func (a Downloader) cachedFiles(key string, fetch func() (map[string][]byte, error)) (map[string][]byte, error) {
	packed, err := a.cached(key, func() ([]byte, error) {
		files, err := fetch()
		if err != nil {
			return nil, err
		}
		var packed bytes.Buffer
		err = gob.NewEncoder(&packed).Encode(files)
		return packed.Bytes(), err
	})
	if err != nil {
		return nil, err
	}
	var files map[string][]byte
	err = gob.NewDecoder(bytes.NewReader(packed)).Decode(&files)
	return files, err
}

// artifacts contains the artifacts that this process has loaded, by a key for their content. A plan
// loads its source several times.
var artifacts shared[*Artifact]

func loadOnce(ctx context.Context, key string, load func() (*Artifact, error)) (*Artifact, error) {
	return artifacts.get(ctx, key, load)
}
