package source

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"path"
	"slices"
	"strings"

	"github.com/go-git/go-git/v5/config"
	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/filemode"
	"github.com/go-git/go-git/v5/plumbing/object"
)

// worktree reads the files of one commit. The rules are those of [unpack].
type worktree struct {
	*unpacker
	git     Git
	objects *gitPack
	// modules are the URLs of the submodules, by their folders.
	modules map[string]string
}

// checkout adds the files of the commit to a folder.
func (g Git) checkout(ctx context.Context, into *unpacker, folder string) error {
	objects, err := g.loadPack(ctx)
	if err != nil {
		return err
	}

	var commit object.Commit
	if err := objects.decode(g.commit(), &commit); err != nil {
		return fmt.Errorf("%s is not a commit", g.pin.Digest)
	}
	tree := &object.Tree{}
	if err := objects.decode(commit.TreeHash, tree); err != nil {
		return err
	}

	w := worktree{unpacker: into, git: g, objects: objects}
	if g.Submodules {
		if err := w.readModules(tree, folder); err != nil {
			return err
		}
	}
	return w.addFolder(ctx, folder, tree)
}

func incompleteResponse(err error) error {
	return fmt.Errorf("the response of the server is not complete: %w", err)
}

// addFolder adds the entries of a git tree, with everything below them.
func (w *worktree) addFolder(ctx context.Context, folder string, tree *object.Tree) error {
	for _, entry := range tree.Entries {
		if err := ctx.Err(); err != nil {
			return err
		}
		if err := w.countEntry(); err != nil {
			return err
		}

		// A server can send any name. One such as ".." or "." leads out of the folder, or to the root of the source,
		// and is refused. relative removes the "./" of a path in the root folder.
		name, err := entryName(relative(".", folder+"/"+entry.Name))
		isInFolder := strings.HasPrefix(name, relative(".", folder+"/")) && name != "."
		if err != nil || !isInFolder {
			// The entry stays in its folder under its hash. So a component that reads the folder fails, instead of
			// silently lacking a file.
			w.put(path.Join(folder, entry.Hash.String()),
				w.refusedEntry(fmt.Sprintf("%s/%.100s", folder, entry.Name),
					"has a name that is too long, or is not a valid path on "+
						"every system"))
			continue
		}

		if err := w.addEntry(ctx, name, entry); err != nil {
			return err
		}
	}
	return nil
}

// addEntry adds one entry of a git tree: a folder, a submodule, a file or a symbolic link.
func (w *worktree) addEntry(ctx context.Context, name string, entry object.TreeEntry) error {
	switch entry.Mode {
	case filemode.Dir:
		tree := &object.Tree{}
		if err := w.objects.decode(entry.Hash, tree); err != nil {
			return err
		}
		return w.addFolder(ctx, name, tree)
	case filemode.Submodule:
		return w.addSubmodule(ctx, name, entry.Hash)
	}

	file := w.objects.file(entry.Hash)
	switch {
	case entry.Mode != filemode.Symlink:
		w.put(name, file)
	case file.Size() > maxLinkTarget:
		w.put(name, w.refusedEntry(name, "is a link whose target is too long"))
	default:
		// Git stores the target of a link as its content.
		target, err := file.Content()
		if err != nil {
			return err
		}
		w.addLink(name, path.Dir(name), string(target))
	}
	return nil
}

// readModules reads the URLs of the submodules (gitmodules(5)).
func (w *worktree) readModules(tree *object.Tree, folder string) error {
	at := slices.IndexFunc(tree.Entries, func(entry object.TreeEntry) bool { return entry.Name == ".gitmodules" })
	if at < 0 {
		// The repository declares no submodules.
		return nil
	}
	text, err := w.objects.file(tree.Entries[at].Hash).Content()
	if err != nil {
		return err
	}
	modules := config.NewModules()
	if err := modules.Unmarshal(text); err != nil {
		return errors.New("the file .gitmodules cannot be read")
	}

	w.modules = map[string]string{}
	for _, module := range modules.Submodules {
		w.modules[path.Join(folder, module.Path)] = module.URL
	}
	return nil
}

// addSubmodule adds the files of a submodule, at the commit that its parent names. It adds nothing unless the
// source asks for submodules.
func (w *worktree) addSubmodule(ctx context.Context, name string, commit plumbing.Hash) error {
	if !w.git.Submodules {
		return nil
	}
	address, ok := w.modules[name]
	if !ok {
		return fmt.Errorf("submodule %s: the file .gitmodules has no URL for it", name)
	}

	module := Git{URL: moduleURL(w.git.URL, address), Commit: commit.String(), Submodules: true, Access: w.git.Access}
	module.pin.Digest = module.Commit
	if err := module.checkout(ctx, w.unpacker, name); err != nil {
		return fmt.Errorf("submodule %s, %s: %w", name, module, err)
	}
	return nil
}

// moduleURL returns the URL of a submodule. An address that begins with "./" or "../" is relative
// to the URL of the parent repository. The credentials come from the provider, never from the file.
func moduleURL(parent, address string) string {
	if strings.HasPrefix(address, "./") || strings.HasPrefix(address, "../") {
		if host, folder, _ := strings.Cut(parent, ":"); !strings.HasPrefix(folder, "//") {
			// The parent has the form "git@host:path".
			return host + ":" + path.Join(folder, address)
		}
		address = strings.TrimSuffix(parent, "/") + "/" + address
	}

	parsed, err := url.Parse(address)
	if err != nil {
		// The form "git@host:path" is no URL, and stays as it is.
		return address
	}
	// SSH needs the name of the user.
	if parsed.Scheme != sshScheme {
		parsed.User = nil
	}
	// JoinPath resolves "." and "..".
	return parsed.JoinPath().String()
}
