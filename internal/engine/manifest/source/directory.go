package source

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"unicode/utf8"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/memfs"
)

// Directory is a folder, or a single file, on the machine that runs Terraform.
type Directory struct{ Path string }

// Load opens the folder, without the internal files of git and Terraform. A symbolic link stands for
// its target, which must be in the folder as well.
func (d Directory) Load(ctx context.Context) (*Artifact, error) {
	address := "directory:" + filepath.ToSlash(d.Path)
	if info, err := os.Stat(LocalPath(d.Path)); err == nil && info.Mode().IsRegular() {
		content, err := readManifestFile(d.Path, info.Size())
		if err != nil {
			return nil, err
		}
		tree := newTree(map[string][]byte{info.Name(): content})
		return &Artifact{FS: tree, File: info.Name(), Local: true, URL: address}, nil
	}

	tree, err := openDirectory(ctx, d.Path)
	if err != nil {
		return nil, err
	}
	return &Artifact{FS: tree, Local: true, URL: address}, nil
}

// readManifestFile reads a file of this machine. The user has named it, so it can be a link to any place.
func readManifestFile(name string, size int64) ([]byte, error) {
	if size > maxBytes {
		return nil, tooLarge(fmt.Sprintf("the file %q", name), maxBytes)
	}

	content, err := os.ReadFile(LocalPath(name))
	switch {
	case err != nil:
		return nil, fmt.Errorf("the file %q cannot be read: %w", name, withoutPath(err))
	case bytes.HasPrefix(content, []byte("\x1f\x8b")), bytes.HasPrefix(content, []byte("PK\x03\x04")):
		// The file begins like a gzip or a ZIP file.
		return nil, fmt.Errorf("%q is an archive, not a directory or a manifest. Unpack it, or use helm_chart for a packaged chart", name)
	}
	return content, nil
}

// openDirectory returns a folder of this machine. It can be listed until ctx ends.
func openDirectory(ctx context.Context, name string) (*memfs.FS, error) {
	if name == "" {
		return nil, errors.New("the path of the directory is empty")
	}

	dir := LocalPath(name)
	info, err := os.Stat(dir)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("directory %q does not exist", name)
	case err != nil:
		return nil, fmt.Errorf("directory %q cannot be read: %w", name, withoutPath(err))
	case !info.IsDir():
		return nil, fmt.Errorf("%q is a file, not a directory", name)
	}

	root := (&directoryReader{name: name, dir: dir}).lazyFolder(ctx, ".", []fs.FileInfo{info})
	return withSizeLimit(root), ctx.Err()
}

// directoryReader reads a directory through [os.Root], which rejects paths that leave the directory, even if a
// link changes in the meantime.
type directoryReader struct {
	// name is the path as the user wrote it, and dir the one to open.
	name, dir string
	// listed counts the entries of all folders so far, for their limit.
	listed atomic.Int64
}

// lazyFolder returns a folder that is listed when it is first needed. above are the folder and those above it, to
// detect links that would never end.
func (r *directoryReader) lazyFolder(ctx context.Context, folder string, above []fs.FileInfo) memfs.Node {
	return memfs.LazyFolder(func() ([]memfs.Node, error) {
		root, err := os.OpenRoot(r.dir)
		if err != nil {
			return nil, r.fileError(folder, err)
		}
		defer root.Close()

		entries, err := fs.ReadDir(root.FS(), folder)
		if err != nil {
			return nil, r.fileError(folder, err)
		}
		if r.listed.Add(int64(len(entries))) > maxEntries {
			return nil, tooMany(fmt.Sprintf("directory %q", r.name), maxEntries)
		}

		var nodes []memfs.Node
		for _, entry := range entries {
			if !isWorkingFile(entry.Name()) {
				found := r.nodeFor(ctx, root, path.Join(folder, entry.Name()), above)
				// nodeFor refuses a name that is not UTF-8. The entry still needs a valid name, so that opening it
				// reports that reason.
				nodes = append(nodes, found.Named(strings.ToValidUTF8(entry.Name(), "?")))
			}
		}
		return nodes, ctx.Err()
	})
}

// nodeFor returns the file or the folder at a path, after following links. Anything that cannot be part of a
// source becomes an entry that fails when it is opened.
func (r *directoryReader) nodeFor(ctx context.Context, root *os.Root, name string, above []fs.FileInfo) memfs.Node {
	info, err := root.Stat(name)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		// The folder lists the name, so it is a link to nothing.
		err = errors.New("the target of the symbolic link does not exist")
	case err != nil:
		// For example, a link leaves the directory. The error is reported below.
	case !utf8.ValidString(name):
		err = errors.New("the name is not UTF-8")
	case info.Mode().IsRegular():
		readOnce := sync.OnceValues(func() ([]byte, error) { return r.readFile(name, info.Size()) })
		return memfs.LazyFile(info.Size, readOnce)
	case !info.IsDir():
		err = errors.New("it is not a regular file")
	case slices.ContainsFunc(above, func(other fs.FileInfo) bool { return os.SameFile(info, other) }):
		err = errors.New("the symbolic link points to a folder that contains it")
	default:
		return r.lazyFolder(ctx, name, append(slices.Clip(above), info))
	}
	return memfs.Refused(r.fileError(name, err))
}

// errSavedPlan marks a file that is no part of a source. Only its content shows that.
var errSavedPlan = errors.New("the file is a saved plan")

// readFile reads a file up to the size limit. size is what the listing has said. It refuses a saved plan, which
// contains secrets.
func (r *directoryReader) readFile(name string, size int64) ([]byte, error) {
	opened, err := os.OpenInRoot(r.dir, name)
	if err != nil {
		return nil, r.fileError(name, err)
	}
	defer opened.Close()

	// The file may have grown since it was listed.
	buffer := bytes.NewBuffer(make([]byte, 0, min(size, maxBytes)+bytes.MinRead))
	_, err = buffer.ReadFrom(&bounded{Reader: opened, remaining: maxBytes, errExceeded: tooLarge("the file", maxBytes)})
	content := buffer.Bytes()
	if err == nil && isSavedPlan(content) {
		err = errSavedPlan
	}
	if err != nil {
		return nil, r.fileError(name, err)
	}
	return content, nil
}

// isWorkingFile reports whether a name belongs to the internal files of git or Terraform. Terraform
// writes such files between plan and apply, and the state contains secrets.
func isWorkingFile(name string) bool {
	switch name {
	case ".git", ".terraform",
		"terraform.tfstate", "terraform.tfstate.backup", "terraform.tfstate.d", ".terraform.tfstate.lock.info":
		return true
	}
	return false
}

// isSavedPlan reports whether a file is a plan of terraform plan -out, which can have any name. It
// is a ZIP archive that begins with the entry tfplan.
func isSavedPlan(content []byte) bool {
	const nameAt = 30 // in the header of an entry
	isZIP := bytes.HasPrefix(content, []byte("PK\x03\x04"))
	return isZIP && bytes.HasPrefix(content[min(nameAt, len(content)):], []byte("tfplan"))
}

// fileError returns the error for a file that cannot be part of the source.
func (r *directoryReader) fileError(name string, err error) error {
	// os.Root has refused a link. Go does not export this error, so only its text identifies it.
	if strings.Contains(err.Error(), "path escapes") {
		err = r.outsideLinkError(name)
	}
	return fmt.Errorf("directory %q: %s: %w", r.name, name, withoutPath(err))
}

// outsideLinkError returns the error for a symbolic link that points outside the directory. A chart may share
// files with other parts of its git repository. So the error suggests a directory that contains the target, too.
func (r *directoryReader) outsideLinkError(name string) error {
	const problem = "the symbolic link points outside the directory. Copy the file"
	dir, err := filepath.Abs(r.dir)
	if err == nil {
		dir, err = filepath.EvalSymlinks(dir)
	}
	target, targetErr := filepath.EvalSymlinks(filepath.Join(dir, name))
	if err != nil || targetErr != nil {
		// Without the real paths, there is no directory to suggest.
		return errors.New(problem)
	}

	// Go up until a folder contains the target, but not beyond the root of the git repository or of the file
	// system. steps is the same folder, as the user would write it.
	above := dir
	steps := r.dir
	for !isCheckout(above) && filepath.Dir(above) != above {
		above = filepath.Dir(above)
		steps = filepath.Join(steps, "..")
		if inside, err := filepath.Rel(above, target); err == nil && filepath.IsLocal(inside) {
			path, _ := filepath.Rel(above, dir)
			return fmt.Errorf("%s, or use the directory that contains both: source = { directory = %q } and path = %q",
				problem, filepath.ToSlash(steps), filepath.ToSlash(path))
		}
	}
	return errors.New(problem)
}

// isCheckout reports whether a folder is the root of a git repository. Its files have no relation
// to folders above it.
func isCheckout(folder string) bool {
	_, err := os.Stat(filepath.Join(folder, ".git"))
	return err == nil
}

// withoutPath returns the reason in a [fs.PathError]. Our messages contain the path as the user
// wrote it.
func withoutPath(err error) error {
	if pathError, ok := errors.AsType[*fs.PathError](err); ok {
		return pathError.Err
	}
	return err
}
