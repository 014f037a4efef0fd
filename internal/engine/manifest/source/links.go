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

// resolve replaces links by their targets, including whole folders. If the target does not exist,
// such as a path in a submodule, the link becomes a file that contains the target. Git writes links
// in the same way on systems that do not support them.
func (u *unpacker) resolve() error {
	links := linked{unpacker: u, own: maps.Clone(u.files), files: slices.Sorted(maps.Keys(u.files)), links: slices.Sorted(maps.Keys(u.links))}
	for _, link := range links.links {
		if err := links.follow(link, link, nil); err != nil {
			return err
		}
	}
	return nil
}

// linked resolves the links of an archive.
type linked struct {
	*unpacker
	// own are the files that are not links.
	own map[string]memfs.Node
	// files and links are the sorted names of both.
	files, links []string
}

// follow adds the target of a link at a path. through are the folders that were entered on the way.
func (l linked) follow(at, link string, through []string) error {
	target, ok := l.target(link)
	isLoop := !ok || slices.Contains(through, target) || isBelow(link, target)
	if isLoop {
		return l.addFile(at, l.refusal(link, "is a link that points back to itself"))
	}
	if len(through) == maxLinks {
		reason := fmt.Sprintf("is a link that is reached through more than %d others", maxLinks)
		return l.addFile(at, l.refusal(link, reason))
	}
	if content, isFile := l.own[target]; isFile {
		return l.addFile(at, content)
	}
	files := below(l.files, target)
	links := below(l.links, target)
	if len(files)+len(links) == 0 {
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

// below returns the names in a folder. names must be sorted.
func below(names []string, folder string) []string {
	first, _ := slices.BinarySearch(names, folder+"/")
	after, _ := slices.BinarySearch(names, folder+"0") // 0 follows the slash
	return names[first:after]
}

// addFile adds a file, if the archive stays within the limits.
func (l linked) addFile(name string, file memfs.Node) error {
	l.unpacker.files[name] = file
	return l.countEntry()
}

// target returns the path after all links in it are resolved. It returns false if the links form a
// loop.
func (l linked) target(name string) (string, bool) {
	at := "."
	rest := strings.Split(name, "/")
	for hops := 0; len(rest) > 0; {
		next := path.Join(at, rest[0])
		rest = rest[1:]
		if l.own[next].IsRefused() {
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
		at = "."
		rest = append(strings.Split(to, "/"), rest...)
	}
	return at, true
}

// isBelow reports whether a path is inside a folder.
func isBelow(name, folder string) bool {
	return folder == "." || strings.HasPrefix(name, folder+"/")
}
