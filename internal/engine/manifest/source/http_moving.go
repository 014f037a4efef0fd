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
	// The archive of a chart is one version of it, so its content is not expected to change.
	return Reference{Name: name, Loose: !h.Chart}
}

// At returns the download at a pin.
func (h HTTP) At(pin Pin) Source {
	h.pin = pin
	return h
}

// Resolve returns a pin for the current content of the URL. It only downloads the file if the server returns no
// tag, such as an ETag, or if this machine does not know the tag.
func (h HTTP) Resolve(ctx context.Context) (Pin, error) {
	pin, err := h.resolvePin(ctx)
	if err != nil {
		return Pin{}, fmt.Errorf("%s: %w", h.URL, err)
	}
	return pin, nil
}

// resolvePin does the work of [HTTP.Resolve]. The cache remembers which digest a tag has stood for.
func (h HTTP) resolvePin(ctx context.Context) (Pin, error) {
	headers, err := h.head(ctx)
	if err != nil {
		return Pin{}, err
	}
	if digest, ok := h.Access.Cache.Get(h.tagKey(headers)); ok && h.tag(headers) != "" {
		return h.pinOf(string(digest), headers), nil
	}

	content, headers, err := h.download(ctx)
	if err != nil {
		return Pin{}, err
	}

	// Load needs the same content next, and the server may have another one by then.
	digest := digestOf(content)
	h.Access.Cache.Put(h.contentKey(digest), content)
	if h.tag(headers) != "" {
		h.Access.Cache.Put(h.tagKey(headers), []byte(digest))
	}
	return h.pinOf(digest, headers), nil
}

// pinOf returns the pin for a digest. Its revision comes from a header of the response or, without one, is the
// digest.
func (h HTTP) pinOf(digest string, headers http.Header) Pin {
	// An ETag is quoted, and a weak one begins with "W/".
	revision := strings.Trim(strings.TrimPrefix(headers.Get(orETag(h.RevisionHeader)), "W/"), `"`)
	if revision == "" {
		revision = digest
	}
	return Pin{Reference: h.Reference().Name, Revision: revision, Digest: digest}
}

// tag returns the header that changes with the content, usually the ETag. It is empty if the server sends none.
// Only the server knows its meaning, so it cannot serve as the digest.
func (h HTTP) tag(headers http.Header) string { return headers.Get(orETag(h.DigestHeader)) }

// tagKey returns the key under which the cache has the digest for the tag of a response.
func (h HTTP) tagKey(headers http.Header) string {
	return "tag " + h.Reference().Name + " " + h.tag(headers)
}

func orETag(header string) string {
	if header == "" {
		return "ETag"
	}
	return header
}

// head returns the headers of the response to a HEAD request. They are empty if the server refuses it, for example
// because the URL is signed for GET.
func (h HTTP) head(ctx context.Context) (http.Header, error) {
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
		return nil, nil, h.Access.For(h.URL).explainFailure(resp, loginAdvice)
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
