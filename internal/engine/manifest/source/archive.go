package source

import (
	"archive/tar"
	"bufio"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/memfs"
)

// unpack reads a gzipped tar archive into memory. Its entries cannot reach outside (rules-sources.md,
// "Sources"). Absolute paths, ".." and exceeded limits are errors. Devices, and links that leave the
// tree, are errors for whoever opens them.
func unpack(ctx context.Context, archive io.Reader) (map[string]memfs.Node, error) {
	buffered := bufio.NewReader(archive)
	if magic, _ := buffered.Peek(2); string(magic) != "\x1f\x8b" {
		return nil, errors.New("the file is not a gzipped tar archive (.tgz)")
	}
	unzipped, err := gzip.NewReader(buffered)
	if err != nil {
		return nil, fmt.Errorf("the archive cannot be unpacked: %w", err)
	}
	defer unzipped.Close()
	errHeaders := fmt.Errorf("its headers have more than %d MiB", maxHeaders>>20)
	limited := &bounded{Reader: unzipped, left: maxHeaders, excess: errHeaders}
	u := newUnpacker("the archive")
	u.tar = tar.NewReader(limited)
	for {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		header, err := u.tar.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return nil, fmt.Errorf("the archive cannot be unpacked: %w", err)
		}
		if header.Typeflag == tar.TypeReg {
			limited.left += min(header.Size, maxArchive)
		}
		if header.Typeflag != tar.TypeXGlobalHeader {
			limited.left += usualHeader
		}
		if err := u.entry(header); err != nil {
			return nil, err
		}
	}
	if err := u.resolve(); err != nil {
		return nil, err
	}
	return u.files, checkTree(u.files)
}

const (
	// usualHeader is the size that a tar archive may need for a file, besides its content. maxHeaders
	// limits everything beyond that.
	usualHeader = 2 << 10
	maxHeaders  = 64 << 20
	// maxName is the maximum length of the path of a file. It is the same as for objects in a
	// bucket.
	maxName = 1024
)

// bounded is a reader that returns an error after the given number of bytes.
type bounded struct {
	io.Reader
	left int64
	// excess is the error.
	excess error
}

// Read implements [io.Reader].
func (b *bounded) Read(into []byte) (int, error) {
	n, err := b.Reader.Read(into)
	b.left -= int64(n)
	if b.left < 0 {
		return 0, b.excess
	}
	return n, err
}

// unpacker collects the entries of an archive or a repository.
type unpacker struct {
	what  string // for messages
	tar   *tar.Reader
	files map[string]memfs.Node
	links map[string]string // symbolic and hard links: name to target
	size  int64
	count int
}

func newUnpacker(what string) *unpacker {
	return &unpacker{what: what, files: map[string]memfs.Node{}, links: map[string]string{}}
}

// countEntry returns an error if there are too many entries.
func (u *unpacker) countEntry() error {
	u.count++
	if u.count > maxEntries {
		return tooMany(u.what, maxEntries)
	}
	return nil
}

// put adds a file in the place of an earlier entry with its name.
func (u *unpacker) put(name string, file memfs.Node) {
	delete(u.links, name)
	u.files[name] = file
}

// refusal returns an entry that cannot be opened.
func (u *unpacker) refusal(name, reason string) memfs.Node {
	return memfs.Refused(fmt.Errorf("%q in %s %s", name, u.what, reason))
}

func (u *unpacker) entry(header *tar.Header) error {
	if header.Typeflag == tar.TypeXGlobalHeader {
		return nil
	}
	name, err := entryName(header.Name)
	if err != nil {
		return err
	}
	if err := u.countEntry(); err != nil {
		return err
	}
	if header.Typeflag == tar.TypeDir {
		return nil
	}
	if name == "." {
		return fmt.Errorf("%q in the archive is not a file name", header.Name)
	}
	switch header.Typeflag {
	case tar.TypeReg:
		return u.regular(name, header.Size, u.tar)
	case tar.TypeSymlink:
		u.link(name, path.Dir(name), header.Linkname)
	case tar.TypeLink:
		u.link(name, ".", header.Linkname)
	default:
		u.put(name, u.refusal(name, "is not a regular file"))
	}
	return nil
}

// regular reads a file. The readers of tar and zip return no more than the announced size.
func (u *unpacker) regular(name string, size int64, from io.Reader) error {
	if size < 0 || size > maxArchive-u.size {
		return tooLarge(u.what, maxArchive)
	}
	u.size += size
	content, err := io.ReadAll(from)
	if err != nil {
		return fmt.Errorf("the archive cannot be unpacked: %s: %w", name, err)
	}
	u.put(name, memfs.File(content))
	return nil
}

// link records the target of a link, as a path in the tree. from is the folder to which the target
// is relative: the folder of a symbolic link, or the root of the archive for a hard link.
func (u *unpacker) link(name, from, to string) {
	target := path.Clean(strings.ReplaceAll(to, `\`, "/"))
	if !path.IsAbs(target) {
		target = path.Join(from, target)
	}
	if !fs.ValidPath(target) {
		u.put(name, u.refusal(name, fmt.Sprintf("is a link to %q, which is outside %s", to, u.what)))
		return
	}
	delete(u.files, name)
	u.links[name] = target
}

// entryName returns the path of an entry in the tree.
func entryName(name string) (string, error) {
	if len(name) > maxName {
		return "", fmt.Errorf("the name %q… in the archive has %d bytes, but can have at most %d", name[:50], len(name), maxName)
	}
	slashed := strings.ReplaceAll(name, `\`, "/")
	clean := path.Clean(slashed)
	hasDriveLetter := len(slashed) > 1 && slashed[1] == ':'
	if path.IsAbs(slashed) || hasDriveLetter || !fs.ValidPath(clean) {
		return "", fmt.Errorf("%q in the archive is a path outside the archive", name)
	}
	return clean, nil
}

// checkTree returns an error if a file in an archive is also a folder.
func checkTree(files map[string]memfs.Node) error {
	for name := range files {
		for folder := path.Dir(name); folder != "."; folder = path.Dir(folder) {
			if _, ok := files[folder]; ok {
				return fmt.Errorf("%q in the archive is both a file and a folder", folder)
			}
		}
	}
	return nil
}

// withoutBase removes the common top-level folder from the paths of a packaged chart.
func withoutBase(files map[string]memfs.Node) (map[string]memfs.Node, error) {
	inner := make(map[string]memfs.Node, len(files))
	base := ""
	for name, content := range files {
		folder, rest, ok := strings.Cut(name, "/")
		if !ok {
			return nil, fmt.Errorf("%q is outside the chart's folder in the archive. Package the chart with `helm package`", name)
		}
		if base == "" {
			base = folder
		}
		if folder != base {
			return nil, errors.New("the archive has several top-level folders. Package the chart with `helm package`")
		}
		inner[rest] = content
	}
	return inner, nil
}

// checkFiles returns an error if there are no files. It makes a file unreadable if its name would not
// be valid in a configuration.
func checkFiles(files map[string]memfs.Node) error {
	if len(files) == 0 {
		return errors.New("the archive is empty")
	}
	for _, problem := range NameProblems(slices.Sorted(maps.Keys(files))) {
		reason := fmt.Errorf("%q in the source: %s", problem.Name, problem.Text)
		files[problem.Name] = files[problem.Name].Unreadable(reason)
	}
	return nil
}
