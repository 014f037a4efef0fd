package source

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/format/pktline"
	"github.com/go-git/go-git/v5/plumbing/protocol/packp"
	"github.com/go-git/go-git/v5/plumbing/protocol/packp/capability"
	"github.com/go-git/go-git/v5/plumbing/protocol/packp/sideband"
)

const (
	// maxPack is the maximum size of the download of a repository, which stays on disk. maxObjects
	// limits its unpacked content, and maxObject each single file.
	maxPack    = 512 << 20
	maxObjects = 2 << 30
	maxObject  = 256 << 20
	// objectCost counts for each object in addition to its content, which limits their number.
	objectCost = 2 << 10
)

var errLarge = fmt.Errorf("the repository exceeds a limit: %d MiB packed, %d MiB unpacked, or %d MiB for one file",
	maxPack>>20, maxObjects>>20, maxObject>>20)

// loadPack returns the objects of the commit, from the cache or from the server.
func (g Git) loadPack(ctx context.Context) (*gitPack, error) {
	key := "git pack " + g.URL + "@" + g.pin.Digest
	stored, err := g.Access.Cache.cachedFile(key, func(file *os.File) error { return g.download(ctx, file) })
	if err != nil {
		return nil, err
	}
	return openPack(stored)
}

// download writes the pack of the commit and its index into a file. It leaves out the history if the server allows
// that.
func (g Git) download(ctx context.Context, file *os.File) error {
	withHistory := false
	err := g.withServer(ctx, func(server gitServer, refs *packp.AdvRefs) error {
		request := requestFor(refs, g.commit())
		withHistory = request.Depth.IsZero()
		return fetchPack(ctx, server, request, file)
	})
	if err == nil {
		err = indexPack(ctx, file, g.commit())
	}

	if errors.Is(err, errLarge) && withHistory {
		return fmt.Errorf("%w. The server only sends this commit with its whole history. Use a branch or tag that points to the commit, or set uploadpack.allowReachableSHA1InWant on the server", err)
	}
	return err
}

// requestFor returns the smallest request that gets a commit. Some servers only send commits to which a ref, such
// as a branch or a tag, points. If there is no such ref, they are asked for all branches and tags with their
// history.
func requestFor(refs *packp.AdvRefs, commit plumbing.Hash) *packp.UploadPackRequest {
	request := packp.NewUploadPackRequestFromCapabilities(refs.Capabilities)
	if refs.Capabilities.Supports(capability.NoProgress) {
		_ = request.Capabilities.Set(capability.NoProgress)
	}

	var all []plumbing.Hash
	for name, hash := range refs.References {
		// For an annotated tag, hash is that of the tag itself, and Peeled has its commit.
		if hash == commit || refs.Peeled[name] == commit {
			request.Wants = []plumbing.Hash{hash}
		}
		if strings.HasPrefix(name, "refs/heads/") || strings.HasPrefix(name, "refs/tags/") {
			all = append(all, hash)
		}
	}

	if len(request.Wants) == 0 && refs.Capabilities.Supports(capability.AllowReachableSHA1InWant) {
		// No ref points to the commit, but this server sends it by its hash.
		request.Wants = []plumbing.Hash{commit}
	}
	if len(request.Wants) == 0 {
		// The commit can be anywhere in the history, so the request must not limit the depth.
		request.Wants = all
		return request
	}

	if refs.Capabilities.Supports(capability.Shallow) {
		_ = request.Capabilities.Set(capability.Shallow)
		request.Depth = packp.DepthCommits(1)
	}
	return request
}

// fetchPack downloads the objects in packed form.
func fetchPack(ctx context.Context, server gitServer, request *packp.UploadPackRequest, into io.Writer) error {
	answer, err := server.ask(ctx, request)
	if err != nil {
		return err
	}
	defer answer.Close()

	response := packp.NewUploadPackResponse(request)
	if err := response.Decode(answer); err != nil {
		if refused, ok := errors.AsType[*pktline.ErrorLine](err); ok {
			return fmt.Errorf("the server refused the request: %w", refused)
		}
		return incompleteResponse(err)
	}

	// With a side band, the server mixes the pack with messages about progress and errors.
	var packed io.Reader = response
	switch {
	case request.Capabilities.Supports(capability.Sideband64k):
		packed = sideband.NewDemuxer(sideband.Sideband64k, response)
	case request.Capabilities.Supports(capability.Sideband):
		packed = sideband.NewDemuxer(sideband.Sideband, response)
	}

	size, err := io.Copy(into, io.LimitReader(packed, maxPack+1))
	switch {
	case err != nil:
		return fmt.Errorf("the download ended after %d bytes: %w", size, err)
	case size > maxPack:
		return errLarge
	}
	return nil
}
