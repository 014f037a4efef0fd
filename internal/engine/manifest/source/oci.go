package source

import (
	"cmp"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"strings"
	"sync"

	ocispec "github.com/opencontainers/image-spec/specs-go/v1"
	"oras.land/oras-go/v2/content"
	"oras.land/oras-go/v2/errdef"
	"oras.land/oras-go/v2/registry/remote"
	"oras.land/oras-go/v2/registry/remote/auth"
	"oras.land/oras-go/v2/registry/remote/errcode"

	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

const (
	ociScheme = "oci://"
	// maxManifest is the maximum size of the manifest of an artifact.
	maxManifest = 4 << 20
	// maxTags is the maximum number of tags of a repository in which a version is searched.
	maxTags = 100_000
)

// ociRepository returns a client for a repository in an OCI registry, "oci://host/path". Its
// credentials come from the configuration of the provider or, if there are none, from this
// machine.
//
// OCI registries are read with oras-go, which accepts a context. Helm's client does not. The tests
// use the registry of go-containerregistry, because it is the only one without further modules.
func (r Registries) ociRepository(address string) (*remote.Repository, error) {
	known := r.For(address)
	repository, err := remote.NewRepository(strings.TrimPrefix(strings.TrimSuffix(address, "/"), ociScheme))
	if err != nil {
		return nil, fmt.Errorf("the URL is not a valid OCI reference: %w", err)
	}

	scheme := "https://"
	if known.PlainHTTP {
		scheme = "http://"
	}
	client, err := known.clientFor(scheme + repository.Reference.Host())
	if err != nil {
		return nil, err
	}
	repository.PlainHTTP = known.PlainHTTP

	if !known.hasLogin() {
		// Use the logins of `helm registry login` and `docker login`.
		repository.Client = storedLogins{client: client, key: tokenKey{address: address}, known: known}
		return repository, nil
	}

	login := auth.Credential{Username: known.Username, Password: known.Password, AccessToken: known.Token}
	repository.Client = &auth.Client{
		Client:     client,
		Credential: auth.StaticCredential(repository.Reference.Host(), login),
		Cache:      tokenKey{address, login}.cache(),
	}
	return repository, nil
}

// tokens contains an [auth.Cache] for each [tokenKey], so that a process logs in once.
var tokens sync.Map

// tokenKey is a repository and its configured login, which is empty if there is none.
type tokenKey struct {
	address string
	login   auth.Credential
}

// cache returns the tokens that this process has got for the repository with this login.
func (k tokenKey) cache() auth.Cache {
	cache, _ := tokens.LoadOrStore(k, auth.NewCache())
	return cache.(auth.Cache)
}

// manifestText returns the manifest for a tag or digest. It checks the digest.
func manifestText(ctx context.Context, repository *remote.Repository, reference string) ([]byte, error) {
	descriptor, reader, err := repository.FetchReference(ctx, reference)
	if err != nil {
		return nil, explainRegistryError(ctx, repository, err)
	}
	defer reader.Close()

	if descriptor.Size > maxManifest {
		return nil, errors.New("the manifest is too large")
	}
	text, err := content.ReadAll(reader, descriptor)
	if err != nil {
		return nil, fmt.Errorf("reading the manifest: %w", err)
	}
	return text, nil
}

func parseManifest(text []byte) (*ocispec.Manifest, error) {
	var manifest ocispec.Manifest
	if err := json.Unmarshal(text, &manifest); err != nil {
		return nil, errors.New("the manifest cannot be read")
	}
	return &manifest, nil
}

// manifestOf returns the parsed manifest for a tag or digest.
func manifestOf(ctx context.Context, repository *remote.Repository, reference string) (*ocispec.Manifest, error) {
	text, err := manifestText(ctx, repository, reference)
	if err != nil {
		return nil, err
	}
	return parseManifest(text)
}

// fetchLayer downloads one layer, and checks its size and digest.
func fetchLayer(ctx context.Context, repository *remote.Repository, of ocispec.Descriptor) ([]byte, error) {
	if of.Size > maxArchive {
		return nil, fmt.Errorf("the content is larger than %d MiB", int64(maxArchive)>>20)
	}
	text, err := content.FetchAll(ctx, repository, of)
	if err != nil {
		return nil, fmt.Errorf("downloading the content: %w", withoutURL(err))
	}
	return text, nil
}

// explainRegistryError turns the response of a registry into an error for users, which lists the existing tags
// if one is missing.
func explainRegistryError(ctx context.Context, repository *remote.Repository, err error) error {
	var noTLS tls.RecordHeaderError
	switch {
	case errors.As(err, &noTLS), errors.Is(err, http.ErrSchemeMismatch):
		return errors.New("the registry does not use TLS. If this is intended, set plain_http = true in a registry block of the provider")
	case loginRefusalIn(nil, err) != 0:
		// The registry has refused the configured login. Without one, storedLogins has already replaced the
		// refusal by its own error, which does not match this case.
		return loginRefusalIn(nil, err).refused(sendsToken(ctx, repository))
	case errors.Is(err, errdef.ErrNotFound):
		// The error does not say whether the repository or the tag is missing. The list of tags does.
		tags, listErr := tagsOf(ctx, repository)
		if listErr != nil {
			// The repository is missing, or the login may pull from it, but not list its tags.
			return absentError("the registry has no such repository or version")
		}
		return absentError("the registry does not have this version; it has: " + cmp.Or(phrase.Listed(tags), "none"))
	}
	return withoutURL(err)
}

// sendsToken reports whether the configured login for a repository is a bearer token.
func sendsToken(ctx context.Context, repository *remote.Repository) bool {
	client, configured := repository.Client.(*auth.Client)
	if !configured {
		// The client is a storedLogins, which means that the provider has no login for the repository.
		return false
	}
	login, err := client.Credential(ctx, repository.Reference.Host())
	return err == nil && login.AccessToken != ""
}

// loginRefusalIn returns the status with which a registry or its token service asks for another login; zero if it
// does not. resp is nil if the request has failed.
func loginRefusalIn(resp *http.Response, err error) statusError {
	status := 0
	var answer *errcode.ErrorResponse
	switch {
	case resp != nil:
		status = resp.StatusCode
	case errors.Is(err, auth.ErrBasicCredentialNotFound):
		// The registry has asked for a password, and there is none. oras-go then returns this error instead of the
		// response.
		status = http.StatusUnauthorized
	case errors.As(err, &answer):
		status = answer.StatusCode
	}

	if status != http.StatusUnauthorized && status != http.StatusForbidden {
		return 0
	}
	return statusError(status)
}

// absentError is the error for content that a server does not have. It is [fs.ErrNotExist].
type absentError string

// Error returns the text.
func (a absentError) Error() string { return string(a) }

// Is implements the interface of [errors.Is].
func (a absentError) Is(target error) bool { return target == fs.ErrNotExist }

// tagsOf lists the tags of a repository, up to a limit.
func tagsOf(ctx context.Context, repository *remote.Repository) ([]string, error) {
	var tags []string
	pages := 0
	err := repository.Tags(ctx, "", func(page []string) error {
		tags = append(tags, page...)
		pages++
		// The pages have a limit, too, because a server could send empty ones without end. It allows maxTags in pages
		// of 100.
		if len(tags) > maxTags || pages > maxTags/100 {
			return fmt.Errorf("the repository has more than %d tags. Use a tag instead of a range of versions", maxTags)
		}
		return nil
	})
	return tags, err
}

// newestTag returns the tag with the highest version in a range.
func newestTag(ctx context.Context, repository *remote.Repository, constraint string) (string, error) {
	tags, err := tagsOf(ctx, repository)
	if err != nil {
		return "", explainRegistryError(ctx, repository, err)
	}
	return newestRelease(tags, constraint)
}

// digestOfTag returns the digest of the manifest that a tag currently refers to.
func digestOfTag(ctx context.Context, repository *remote.Repository, tag string) (string, error) {
	descriptor, err := repository.Resolve(ctx, tag)
	if err != nil {
		return "", explainRegistryError(ctx, repository, err)
	}
	return descriptor.Digest.String(), nil
}
