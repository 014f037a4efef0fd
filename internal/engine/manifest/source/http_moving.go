package source

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Reference returns the URL, with everything else that determines the response of the server. It is
// empty if the configuration specifies the digest.
//
// A URL is pinned by the digest of its content. An ETag only says that the content has not changed
// since this machine fetched it. Several servers behind one name can have different ETags for the
// same file.
func (h HTTP) Reference() Reference {
	if h.Digest != "" {
		return Reference{}
	}
	var more []string
	for _, name := range slices.Sorted(maps.Keys(h.Headers)) {
		more = append(more, name+": "+h.Headers[name])
	}
	if h.DigestHeader != "" {
		more = append(more, "digest in "+h.DigestHeader)
	}
	if h.RevisionHeader != "" {
		more = append(more, "revision in "+h.RevisionHeader)
	}
	name := object.StripCredentials(h.URL)
	if len(more) > 0 {
		name += " (" + strings.Join(more, ", ") + ")"
	}
	// The archive of a chart is one version of it.
	return Reference{Name: name, Loose: !h.Chart}
}

// At returns the download at a pin.
func (h HTTP) At(pin Pin) Source {
	h.pin = pin
	return h
}

// Resolve returns the current content of the URL. It only downloads the file if the server does not
// return a tag, or if this machine does not know the tag.
func (h HTTP) Resolve(ctx context.Context) (Pin, error) {
	pin, err := h.now(ctx)
	if err != nil {
		return Pin{}, fmt.Errorf("%s: %w", h.URL, err)
	}
	return pin, nil
}

func (h HTTP) now(ctx context.Context) (Pin, error) {
	headers, err := h.look(ctx)
	if err != nil {
		return Pin{}, err
	}
	if digest, ok := h.Access.Cache.Get(h.tagKey(headers)); ok && h.tag(headers) != "" {
		return h.pinned(string(digest), headers), nil
	}
	content, headers, err := h.download(ctx)
	if err != nil {
		return Pin{}, err
	}
	digest := digestOf(content)
	h.Access.Cache.Put(h.contentKey(digest), content)
	if h.tag(headers) != "" {
		h.Access.Cache.Put(h.tagKey(headers), []byte(digest))
	}
	return h.pinned(digest, headers), nil
}

func (h HTTP) pinned(digest string, headers http.Header) Pin {
	revision := strings.Trim(strings.TrimPrefix(headers.Get(orETag(h.RevisionHeader)), "W/"), `"`)
	if revision == "" {
		revision = digest
	}
	return Pin{Reference: h.Reference().Name, Revision: revision, Digest: digest}
}

// tag returns the tag that the server uses for the content. Only the server knows its meaning, so
// the digests are computed here.
func (h HTTP) tag(headers http.Header) string { return headers.Get(orETag(h.DigestHeader)) }

func (h HTTP) tagKey(headers http.Header) string {
	return "tag " + h.Reference().Name + " " + h.tag(headers)
}

func orETag(header string) string {
	if header == "" {
		return "ETag"
	}
	return header
}

// look returns the headers for HEAD. They are empty if the server refuses the request, for example
// because the URL is signed for GET.
func (h HTTP) look(ctx context.Context) (http.Header, error) {
	resp, err := h.ask(ctx, http.MethodHead)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return http.Header{}, nil
	}
	return resp.Header, nil
}

// download downloads the file, and returns it with the headers of the response.
func (h HTTP) download(ctx context.Context) ([]byte, http.Header, error) {
	resp, err := h.ask(ctx, http.MethodGet)
	if err != nil {
		return nil, nil, err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return nil, nil, h.Access.For(h.URL).failure(resp, loginAdvice)
	}
	content, err := readBody(resp, maxArchive)
	return content, resp.Header, err
}

// ask requests the file without compression. Servers use a different tag for compressed content.
func (h HTTP) ask(ctx context.Context, method string) (*http.Response, error) {
	headers := http.Header{"Accept-Encoding": {"identity"}}
	for name, value := range h.Headers {
		headers.Set(name, value)
	}
	return h.Access.ask(ctx, method, h.URL, h.URL, headers)
}
