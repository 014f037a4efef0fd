package kustomize

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"net/url"
	"path"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"

	"sigs.k8s.io/kustomize/api/resource"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// BasesFolder has a folder for each base in git. It stands for the root of the repository.
const BasesFolder = ".component-bases"

// gitBase returns the base that an entry of a kustomization file refers to, if it can be one in git.
//
// A base in git is downloaded before the rendering, so that the digest of the source covers it. [Needs]
// names the base and a folder for its files. Kustomize sees the path of that folder instead of the URL.
func gitBase(list entryList, entry string) (component.GitBase, bool) {
	address := strings.TrimSpace(entry)
	if strings.HasPrefix(strings.ToLower(address), "git::") {
		address = address[len("git::"):]
	}

	// Origin.Append is the only way to kustomize's parser of URLs. For the root of a repository, it returns the
	// placeholder "notCloned" as the path. On Windows, every path begins with it. Elsewhere, a URL that has this
	// word names a real folder.
	origin := new(resource.Origin).Append(address)
	folder := filepath.ToSlash(origin.Path)
	if runtime.GOOS == "windows" || !strings.Contains(address, "notCloned") {
		folder = strings.TrimPrefix(folder, "notCloned")
	}

	// A file:// URL is no base, because it would let a source read the machine. Nor can a single file, such as a patch,
	// come from git.
	isRemoteRepository := origin.Repo != "" && !strings.HasPrefix(origin.Repo, "file://")
	mustBeFile := list.kind == fileEntry || list.kind == patchEntry
	if !isRemoteRepository || mustBeFile {
		return component.GitBase{}, false
	}

	base := component.GitBase{
		Repository: origin.Repo,
		Ref:        origin.Ref,
		Path:       path.Clean("./" + folder),
		Submodules: hasSubmodules(address),
	}
	if rest, ok := strings.CutPrefix(base.Repository, "github.com:"); ok {
		// Kustomize returns this form for ssh://github.com/org/repo, but GitHub requires the user git.
		base.Repository = "git@github.com:" + rest
	}
	if list.kind == manifestEntry && mayBeFile(entry) {
		// Under resources, a URL such as https://example.org/org/repo/x can be a folder in git or a file to download.
		// An ending such as .yaml settles that. Otherwise, both are possible.
		if location, _, _ := strings.Cut(address, "?"); object.IsManifestFile(location) {
			return component.GitBase{}, false
		}
		base.OrFile = address
	}

	// Each base gets its own copy of the repository. Suppose that repo//app/prod names the URL of repo//app. In a shared
	// copy, kustomize would report a cycle, because the second folder contains the first.
	sum := sha256.Sum256(fmt.Appendf(nil, "%s %t", object.QuoteForDigest(baseName(base, base.Path)), base.Submodules))
	base.Folder = fmt.Sprintf("%s/%x", BasesFolder, sum[:8])
	base.Name = baseName(base, base.Path)
	return base, true
}

// hasSubmodules reports whether the URL of a base asks for submodules, which is the default.
func hasSubmodules(address string) bool {
	_, query, _ := strings.Cut(address, "?")
	values, _ := url.ParseQuery(query)
	wanted, err := strconv.ParseBool(values.Get("submodules"))
	// The parameter is missing or invalid if there is an error.
	return wanted || err != nil
}

// mayBeFile reports whether an entry is an HTTP URL without any mark for the root of a repository. The marks are
// "//" in the path, ".git", and the "_git" of Azure DevOps.
func mayBeFile(entry string) bool {
	parsed, err := url.Parse(strings.TrimSpace(entry))
	if err != nil {
		return isHTTPURL(entry)
	}
	marksRepository := strings.Contains(parsed.Path, "//") ||
		strings.Contains(parsed.Path+"/", ".git/") ||
		strings.Contains(parsed.Path, "/_git/")
	return isHTTPURL(entry) && !marksRepository
}

// baseName returns the URL of a file or folder in the repository of a base, without credentials.
func baseName(base component.GitBase, inside string) string {
	name := publicRepository(base)
	if inside != "." {
		name += "//" + inside
	}
	if base.Ref != "" {
		name += "?ref=" + base.Ref
	}
	return name
}

// publicRepository returns the URL of a base's repository without credentials. An HTTP URL also loses its query.
func publicRepository(base component.GitBase) string {
	if isHTTPURL(base.Repository) {
		return withoutSecrets(base.Repository)
	}
	return object.StripCredentials(base.Repository)
}

// repositoryOf returns the root of the repository that a path belongs to: the folder of a base, or "." for
// the source itself. inside is the path in that repository.
func repositoryOf(name string) (root, inside string) {
	// The files of a base have paths such as .component-bases/HASH/deploy/app.yaml.
	parts := strings.SplitN(name+"/", "/", 3)
	if len(parts) < 3 || parts[0] != BasesFolder {
		return ".", name
	}
	return path.Join(parts[0], parts[1]), path.Clean(parts[2])
}

// leavesBase reports whether a path in a kustomization of a base in git leads outside its repository.
func leavesBase(folder, entry string) bool {
	root, inside := repositoryOf(folder)
	entry = filepath.ToSlash(entry)
	// The root "." is the source itself, which is no base.
	return root != "." && (path.IsAbs(entry) || !fs.ValidPath(path.Join(inside, entry)))
}

// gitBases are the bases of a build, by their folders.
type gitBases map[string]component.GitBase

// nameOf returns the URL of a file that belongs to a base.
func (b gitBases) nameOf(file string) (string, bool) {
	root, inside := repositoryOf(file)
	base, found := b[root]
	return baseName(base, inside), found
}

// urlsFor replaces the folders of bases in a message by the URLs of their repositories.
func (b gitBases) urlsFor(text string) string {
	for folder, base := range b {
		text = strings.ReplaceAll(text, folder, publicRepository(base)+"/")
	}
	return text
}

// restoreOrigins names the repositories in the annotations of buildMetadata, as kustomize does. It gives
// their paths slashes, so that objects are the same on Windows. root is the folder of the build.
func (b gitBases) restoreOrigins(root string, built *resource.Resource) error {
	origin, err := built.GetOrigin()
	if err == nil && origin != nil {
		changed := b.restore(root, origin)
		if changed {
			if err := built.SetOrigin(origin); err != nil {
				return err
			}
		}
	}

	// The annotation of the transformers has an origin for each. If it cannot be read, it comes from the manifest, and
	// stays.
	steps, _ := built.GetTransformations()
	restored := false
	for _, step := range steps {
		if step != nil {
			changed := b.restore(root, step)
			restored = restored || changed
		}
	}
	if !restored {
		return nil
	}

	// Kustomize can only append to that annotation, so it is written again from the start.
	err = built.ClearTransformations()
	for i := 0; err == nil && i < len(steps); i++ {
		err = built.AddTransformation(steps[i])
	}
	return err
}

// restore corrects one origin, and reports whether it has changed. Its paths are relative to root. If one leads into
// the folder of a base, the origin gets the repository, the ref and the path in that repository.
func (b gitBases) restore(root string, origin *resource.Origin) bool {
	before := *origin
	origin.Path = filepath.ToSlash(origin.Path)
	origin.ConfiguredIn = filepath.ToSlash(origin.ConfiguredIn)

	for _, file := range []*string{&origin.Path, &origin.ConfiguredIn} {
		folder, inside := repositoryOf(path.Join(root, *file))
		if base, found := b[folder]; found {
			*file = inside
			origin.Repo = publicRepository(base)
			origin.Ref = base.Ref
			return true
		}
	}
	return *origin != before
}
