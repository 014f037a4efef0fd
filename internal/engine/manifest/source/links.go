package source

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/memfs"
)

// maxLinks is the maximum number of links that lead to one file, as on Linux. This also limits the
// work that an archive can cause.
const maxLinks = 40

// resolveLinks replaces links by their targets, including whole folders. If the target does not exist, such as a
// path in a submodule, the link becomes a file that contains that path. Git does much the same on systems without
// links.
func (u *unpacker) resolveLinks() error {
	links := linkResolver{
		unpacker:  u,
		own:       maps.Clone(u.files),
		fileNames: slices.Sorted(maps.Keys(u.files)),
		linkNames: slices.Sorted(maps.Keys(u.links)),
	}
	for _, link := range links.linkNames {
		if err := links.follow(link, link, nil); err != nil {
			return err
		}
	}
	return nil
}

// linkResolver resolves the links of an archive.
type linkResolver struct {
	*unpacker
	// own are the files that are not links.
	own map[string]memfs.Node
	// fileNames and linkNames are sorted, so that the entries of a folder can be found quickly.
	fileNames, linkNames []string
}

// follow copies the target of a link to the path at. Usually, at is the path of the link itself. But if a points to
// the folder b, then the link b/c is also followed at a/c. through are the folders, such as b, whose copying has led
// here.
func (l linkResolver) follow(at, link string, through []string) error {
	target, ok := l.resolvePath(link)
	// There are three kinds of loops: links point to each other, the target is a folder in through, or the target
	// contains the link.
	isLoop := !ok || slices.Contains(through, target) || isBelow(link, target)
	if isLoop {
		return l.addFile(at, l.refusedEntry(link, "is a link that points back to itself"))
	}
	if len(through) == maxLinks {
		reason := fmt.Sprintf("is a link that is reached through more than %d others", maxLinks)
		return l.addFile(at, l.refusedEntry(link, reason))
	}

	if content, isFile := l.own[target]; isFile {
		return l.addFile(at, content)
	}

	// The target is a folder, or does not exist.
	files := namesBelow(l.fileNames, target)
	links := namesBelow(l.linkNames, target)
	if len(files)+len(links) == 0 {
		// It does not exist, so the link becomes a file with the path of its target.
		return l.addFile(at, memfs.File([]byte(l.unpacker.links[link])))
	}
	for _, name := range files {
		if err := l.addFile(at+name[len(target):], l.own[name]); err != nil {
			return err
		}
	}
	for _, inner := range links {
		if err := l.follow(at+inner[len(target):], inner, append(slices.Clip(through), target)); err != nil {
			return err
		}
	}
	return nil
}

// namesBelow returns the names in a folder. names must be sorted.
func namesBelow(names []string, folder string) []string {
	first, _ := slices.BinarySearch(names, folder+"/")
	after, _ := slices.BinarySearch(names, folder+"0") // 0 follows the slash
	return names[first:after]
}

// addFile adds a file, if the archive stays within the limits.
func (l linkResolver) addFile(name string, file memfs.Node) error {
	l.unpacker.files[name] = file
	return l.countEntry()
}

// resolvePath returns the path after all links in it are resolved. It returns false if the links form a
// loop.
func (l linkResolver) resolvePath(name string) (string, bool) {
	// at is the part of the path that is resolved, and rest has the names that follow.
	at := "."
	rest := strings.Split(name, "/")
	for hops := 0; len(rest) > 0; {
		next := path.Join(at, rest[0])
		rest = rest[1:]
		if l.own[next].IsRefused() {
			// For example, this part is a link that leaves the archive. Everything below it gets the same error.
			return next, true
		}

		to, isLink := l.unpacker.links[next]
		if !isLink {
			at = next
			continue
		}

		hops++
		if hops > maxLinks {
			return "", false
		}
		// Targets are stored as paths from the root, so start again there.
		at = "."
		rest = append(strings.Split(to, "/"), rest...)
	}
	return at, true
}

// isBelow reports whether a path is inside a folder.
func isBelow(name, folder string) bool {
	return folder == "." || strings.HasPrefix(name, folder+"/")
}
