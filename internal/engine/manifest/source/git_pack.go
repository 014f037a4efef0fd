package source

import (
	"bufio"
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"sync"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/format/idxfile"
	"github.com/go-git/go-git/v5/plumbing/format/packfile"
	"github.com/go-git/go-git/v5/plumbing/object"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/memfs"
)

// gitPack reads single objects from a file. The file contains a pack, its index, and the size of the
// pack.
type gitPack struct {
	mu   sync.Mutex
	pack *packfile.Packfile
}

// indexPack checks the pack that was written to a file, and appends its index and its size.
func indexPack(ctx context.Context, file *os.File, commit plumbing.Hash) error {
	size, err := file.Seek(0, io.SeekEnd)
	if err != nil {
		return err
	}
	if err := checkPack(ctx, io.NewSectionReader(file, 0, size)); err != nil {
		return err
	}

	var collected idxfile.Writer
	parser, err := packfile.NewParser(packfile.NewScanner(io.NewSectionReader(file, 0, size)), &collected)
	if err == nil {
		_, err = parser.Parse()
	}
	if err != nil {
		return incompleteResponse(err)
	}
	index, err := collected.Index()
	if err != nil {
		return incompleteResponse(err)
	}
	// A request for all branches and tags also succeeds if none of them has the commit.
	if found, _ := index.Contains(commit); !found {
		return fmt.Errorf("no branch or tag of the repository contains the commit %s", commit)
	}

	buffered := bufio.NewWriter(file)
	_, err = idxfile.NewEncoder(buffered).Encode(index)
	return errors.Join(err, binary.Write(buffered, binary.BigEndian, size), buffered.Flush())
}

// openPack opens what [indexPack] has written.
func openPack(stored *io.SectionReader) (*gitPack, error) {
	size, rest, err := cutNumber(stored)
	if err != nil {
		return nil, err
	}

	index := idxfile.NewMemoryIndex()
	if err := idxfile.NewDecoder(io.NewSectionReader(rest, size, rest.Size()-size)).Decode(index); err != nil {
		return nil, err
	}
	return &gitPack{pack: packfile.NewPackfile(index, nil, readOnly{io.NewSectionReader(rest, 0, size)}, 0)}, nil
}

// readOnly is a file as go-git requires it.
type readOnly struct{ *io.SectionReader }

func (readOnly) Name() string              { return "pack" }
func (readOnly) Close() error              { return nil }
func (readOnly) Lock() error               { return nil }
func (readOnly) Unlock() error             { return nil }
func (readOnly) Write([]byte) (int, error) { return 0, errors.ErrUnsupported }
func (readOnly) Truncate(int64) error      { return errors.ErrUnsupported }

// decode reads a commit, a tree or a blob.
func (p *gitPack) decode(hash plumbing.Hash, into object.Object) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	found, err := p.pack.Get(hash)
	if err == nil {
		err = into.Decode(found)
	}
	if err != nil {
		return incompleteResponse(err)
	}
	return nil
}

// file returns a blob without reading it.
func (p *gitPack) file(hash plumbing.Hash) memfs.Node {
	return memfs.LazyFile(func() int64 { return p.size(hash) }, func() ([]byte, error) { return p.read(hash) })
}

// size returns the size of a blob, or 0 if it cannot be read. Reading the blob then reports the error.
func (p *gitPack) size(hash plumbing.Hash) int64 {
	p.mu.Lock()
	defer p.mu.Unlock()
	offset, err := p.pack.FindOffset(hash)
	if err != nil {
		return 0
	}
	size, _ := p.pack.GetSizeByOffset(offset)
	return size
}

// read returns the content of a blob.
func (p *gitPack) read(hash plumbing.Hash) ([]byte, error) {
	var blob object.Blob
	if err := p.decode(hash, &blob); err != nil {
		return nil, err
	}
	content, err := blob.Reader()
	if err != nil {
		return nil, incompleteResponse(err)
	}
	defer content.Close()
	return io.ReadAll(content)
}

// checkPack returns an error if the unpacked objects exceed the limits, because a few bytes can expand to any
// size.
func checkPack(ctx context.Context, pack io.Reader) error {
	scanner := packfile.NewScanner(pack)
	_, count, err := scanner.Header()
	if err != nil {
		return incompleteResponse(err)
	}

	size := int64(0)
	for range count {
		if err := ctx.Err(); err != nil {
			return err
		}
		header, err := scanner.NextObjectHeader()
		if err != nil {
			return incompleteResponse(err)
		}
		// Each object also counts with a fixed cost, which limits the number of tiny ones.
		size += header.Length + objectCost
		if size > maxObjects || header.Length > maxObject {
			return errLarge
		}

		// A delta describes an object as a change of another one. It can be tiny although its result is huge, so
		// the result counts, too.
		var change bytes.Buffer
		into := io.Discard
		if header.Type.IsDelta() {
			into = &change
		}
		if _, _, err := scanner.NextObject(into); err != nil {
			return incompleteResponse(err)
		}
		changed := changedSize(change.Bytes())
		size += changed
		if size > maxObjects || changed > maxObject {
			return errLarge
		}
	}
	return nil
}

// changedSize returns the size of the result of a delta (gitformat-pack(5), "Deltified representation"). It is 0
// for an empty delta.
func changedSize(delta []byte) int64 {
	// A delta begins with two numbers: the size of its base, and that of its result. length is negative on an
	// overflow.
	_, length := binary.Uvarint(delta)
	size, _ := binary.Uvarint(delta[max(length, 0):])
	// The cap keeps a huge number from becoming negative.
	return int64(min(size, maxObjects+1))
}

// cutNumber returns the number at the end of some content, and what precedes it.
func cutNumber(content *io.SectionReader) (number int64, rest *io.SectionReader, err error) {
	const length = 8
	size := max(content.Size()-length, 0)
	err = binary.Read(io.NewSectionReader(content, size, length), binary.BigEndian, &number)
	return number, io.NewSectionReader(content, 0, size), err
}
