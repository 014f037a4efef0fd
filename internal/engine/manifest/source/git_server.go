package source

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"

	"github.com/go-git/go-git/v5/plumbing/format/pktline"
	"github.com/go-git/go-git/v5/plumbing/protocol/packp"
)

const (
	uploadPack = "git-upload-pack"
	// maxRefs is the maximum size of the list of branches and tags.
	maxRefs = 64 << 20
)

// gitServer is a repository on a server (gitprotocol-pack(5)). The clients of go-git read the
// configuration of the user, and cannot always be interrupted.
type gitServer interface {
	// refs returns the branches and tags of the server. It must be called first.
	refs(ctx context.Context) (*packp.AdvRefs, error)
	// ask requests objects. It can be called once.
	ask(ctx context.Context, request *packp.UploadPackRequest) (io.ReadCloser, error)
	close()
}

// gitServer connects to the repository at a URL.
func (r Registries) gitServer(ctx context.Context, address string) (gitServer, error) {
	if at, ok := sshURL(address); ok {
		return r.For(address).dial(ctx, at)
	}
	if !strings.HasPrefix(address, "https://") && !strings.HasPrefix(address, "http://") {
		return nil, errors.New("the URL must begin with https:// or ssh://")
	}
	return &gitOverHTTP{registry: r.For(address), origin: address, at: strings.TrimSuffix(address, "/")}, nil
}

// readRefs reads the list of branches and tags of a server.
func readRefs(from io.Reader) (*packp.AdvRefs, error) {
	refs := packp.NewAdvRefs()
	err := refs.Decode(io.LimitReader(from, maxRefs))
	if errors.Is(err, packp.ErrEmptyAdvRefs) || (err == nil && refs.IsEmpty()) {
		return nil, errors.New("the repository is empty")
	}
	return refs, err
}

// encodeRequest returns a request in the format of the protocol. It ends with "done": there is nothing to
// negotiate, because the client has no objects yet.
func encodeRequest(request *packp.UploadPackRequest) (*bytes.Buffer, error) {
	var text bytes.Buffer
	err := request.UploadRequest.Encode(&text)
	if err == nil {
		err = pktline.NewEncoder(&text).EncodeString("done\n")
	}
	return &text, err
}

// gitOverHTTP uses the "smart" protocol (gitprotocol-http(5)).
type gitOverHTTP struct {
	registry Registry
	// origin is the URL for which the credentials are valid, and at is the current URL of the
	// repository.
	origin, at string
}

func (s *gitOverHTTP) refs(ctx context.Context) (*packp.AdvRefs, error) {
	const list = "/info/refs"
	resp, err := s.send(ctx, http.MethodGet, list+"?service="+uploadPack, nil)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	// For example, the server answers with a web page that asks the user to log in.
	if kind := resp.Header.Get("Content-Type"); kind != "application/x-"+uploadPack+"-advertisement" {
		return nil, fmt.Errorf("this is not a git repository, or it requires credentials: the server returned %q", kind)
	}

	// A renamed repository redirects to its new URL. The POST must go there, because a redirect could turn it into
	// a GET.
	moved := url.URL{
		Scheme: resp.Request.URL.Scheme,
		Host:   resp.Request.URL.Host,
		Path:   strings.TrimSuffix(resp.Request.URL.Path, list),
	}
	s.at = moved.String()

	refs, err := readRefs(resp.Body)
	if err != nil {
		return nil, fmt.Errorf("reading the branches and tags: %w", err)
	}
	return refs, nil
}

func (s *gitOverHTTP) ask(ctx context.Context, request *packp.UploadPackRequest) (io.ReadCloser, error) {
	text, err := encodeRequest(request)
	if err != nil {
		return nil, err
	}
	resp, err := s.send(ctx, http.MethodPost, "/"+uploadPack, text)
	if err != nil {
		return nil, err
	}
	return resp.Body, nil
}

// send requests a path below the repository. Any status but 200 is an error.
func (s *gitOverHTTP) send(ctx context.Context, method, path string, body io.Reader) (*http.Response, error) {
	req, err := http.NewRequestWithContext(ctx, method, s.at+path, body)
	if err != nil {
		return nil, errors.New("the URL is not valid")
	}
	// GitHub and others only use the git protocol with clients that identify themselves as git.
	req.Header.Set("User-Agent", "git/2 (terraform-provider-component)")
	if method == http.MethodPost {
		req.Header.Set("Content-Type", "application/x-"+uploadPack+"-request")
	}

	resp, err := s.registry.send(req, s.origin)
	if err == nil && resp.StatusCode != http.StatusOK {
		_ = resp.Body.Close()
		return nil, s.registry.explainFailure(resp, gitLoginAdvice)
	}
	return resp, err
}

func (*gitOverHTTP) close() {}
