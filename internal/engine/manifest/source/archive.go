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

// unpack reads a gzipped tar archive into memory. Its entries cannot reach outside (sources.md).
// Absolute paths, ".." and exceeded limits are errors. Devices, and links that leave the
// tree, are errors for whoever opens them.
func unpack(ctx context.Context, archive io.Reader) (map[string]memfs.Node, error) {
	buffered := bufio.NewReader(archive)
	// These two bytes begin every gzip file.
	if magic, _ := buffered.Peek(2); string(magic) != "\x1f\x8b" {
		return nil, errors.New("the file is not a gzipped tar archive (.tgz)")
	}
	unzipped, err := gzip.NewReader(buffered)
	if err != nil {
		return nil, fmt.Errorf("the archive cannot be unpacked: %w", err)
	}
	defer unzipped.Close()

	// A small archive can unpack to gigabytes of headers, which the tar reader consumes by itself. So the stream
	// has a budget. It grows with each entry by what that entry may need.
	errHeaders := fmt.Errorf("its headers have more than %d MiB", maxHeaders>>20)
	limited := &bounded{Reader: unzipped, remaining: maxHeaders, errExceeded: errHeaders}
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

		// The content of a file is added to the budget, because addRegularFile checks its size. The cap keeps a huge
		// announced size from overflowing the sum.
		if header.Typeflag == tar.TypeReg {
			limited.remaining += min(header.Size, maxArchive)
		}
		// A global header does not count as an entry. If it added to the budget, their number would have no limit.
		if header.Typeflag != tar.TypeXGlobalHeader {
			limited.remaining += usualHeader
		}
		if err := u.addTarEntry(header); err != nil {
			return nil, err
		}
	}

	if err := u.resolveLinks(); err != nil {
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
	remaining int64
	// errExceeded is what Read returns once more than the allowed bytes have arrived.
	errExceeded error
}

// Read implements [io.Reader].
func (b *bounded) Read(into []byte) (int, error) {
	n, err := b.Reader.Read(into)
	b.remaining -= int64(n)
	if b.remaining < 0 {
		return 0, b.errExceeded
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

// put adds a file. It replaces an earlier file or link with the same name, as tar does.
func (u *unpacker) put(name string, file memfs.Node) {
	delete(u.links, name)
	u.files[name] = file
}

// refusedEntry returns an entry that fails with the reason when it is opened. So it only stops a component that
// reads it.
func (u *unpacker) refusedEntry(name, reason string) memfs.Node {
	return memfs.Refused(fmt.Errorf("%q in %s %s", name, u.what, reason))
}

// addTarEntry adds the current entry of the tar reader.
func (u *unpacker) addTarEntry(header *tar.Header) error {
	if header.Typeflag == tar.TypeXGlobalHeader {
		// This is no file, but a note on the whole archive, such as the commit of `git archive`.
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
		// Folders follow from the paths of their files.
		return nil
	}
	if name == "." {
		return fmt.Errorf("%q in the archive is not a file name", header.Name)
	}

	switch header.Typeflag {
	case tar.TypeReg:
		return u.addRegularFile(name, header.Size, u.tar)
	case tar.TypeSymlink:
		u.addLink(name, path.Dir(name), header.Linkname)
	case tar.TypeLink:
		u.addLink(name, ".", header.Linkname)
	default:
		// For example, the entry is a device or a named pipe.
		u.put(name, u.refusedEntry(name, "is not a regular file"))
	}
	return nil
}

// addRegularFile reads a file. The readers of tar and zip return no more than the announced size.
func (u *unpacker) addRegularFile(name string, size int64, from io.Reader) error {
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

// addLink records the target of a link, as a path in the tree. from is the folder to which the target
// is relative: the folder of a symbolic link, or the root of the archive for a hard link.
func (u *unpacker) addLink(name, from, to string) {
	target := path.Clean(strings.ReplaceAll(to, `\`, "/"))
	if !path.IsAbs(target) {
		target = path.Join(from, target)
	}
	if !fs.ValidPath(target) {
		// The target is absolute, or leaves the root with "..".
		u.put(name, u.refusedEntry(name, fmt.Sprintf("is a link to %q, which is outside %s", to, u.what)))
		return
	}

	delete(u.files, name)
	u.links[name] = target
}

// entryName returns the path of an entry in the tree, or an error if it leads outside. Windows paths count, too.
func entryName(name string) (string, error) {
	if len(name) > maxName {
		return "", fmt.Errorf("the name %q… in the archive has %d bytes, but can have at most %d",
			name[:50], len(name), maxName)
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

// stripChartFolder removes the common top-level folder from the paths of a packaged chart.
func stripChartFolder(files map[string]memfs.Node) (map[string]memfs.Node, error) {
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
