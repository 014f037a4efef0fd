package source

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// MaxBlueprintBytes is the maximum size of the files of a blueprint. The API server stores them
// compressed, in parts below its limit for one object.
const MaxBlueprintBytes = 10 << 20

// Blueprint is one version of a blueprint, as the cluster keeps it (modules.md).
type Blueprint struct {
	// Name is "namespace/name", and Version is the name of the version.
	Name, Version string
	Digest        string
	Files         map[string]string
	// OperatorRevision is what component-operator calls the version; empty if that is not known.
	OperatorRevision string
}

// Load returns the files, if their digest matches the version.
func (b Blueprint) Load(ctx context.Context) (*Artifact, error) {
	artifact, err := Files(b.Files).Load(ctx)
	if err != nil {
		return nil, fmt.Errorf("blueprint %s: %w", b.Name, err)
	}
	if artifact.Digest != b.Digest {
		return nil, fmt.Errorf("blueprint %s: the stored files of version %s (digest %s) were modified outside Terraform. Apply the "+
			"blueprint again",
			b.Name, b.Version, artifact.Digest)
	}

	// Files.Load has described the files as part of the configuration, but these come from the cluster.
	artifact.Inline = false
	artifact.URL = "blueprint:" + b.Name
	artifact.Revision = b.Version
	if b.OperatorRevision != "" {
		// The blueprint is an object of component-operator, which has its own digest and revision for it.
		artifact.ArchiveDigest = b.operatorDigest()
		artifact.ArchiveRevision = b.OperatorRevision
	}
	// Others can write the blueprints of a cluster. So a bucket that the files name must not get the cloud login
	// of this machine.
	artifact.Local = false
	return artifact, nil
}

// operatorDigest returns the digest that component-operator gives a blueprint. That is the hash of a JSON
// list with the spec of the object, without the name of the algorithm.
func (b Blueprint) operatorDigest() string {
	text, _ := json.Marshal([]any{map[string]any{"files": b.Files}}) // Texts can always be encoded.
	return strings.TrimPrefix(digestOf(text), "sha256:")
}

// BlueprintDigest checks the files of a blueprint and returns their digest. It returns all problems
// together, as joined errors.
func BlueprintDigest(ctx context.Context, files map[string]string) (string, error) {
	artifact, err := Files(files).Load(ctx)
	problems := []error{err}

	size := 0
	for _, name := range slices.Sorted(maps.Keys(files)) {
		size += len(files[name])
		if !utf8.ValidString(files[name]) {
			problems = append(problems,
				fmt.Errorf("files[%q]: the content is not UTF-8, but a blueprint can only contain text", name))
		}
	}
	if size > MaxBlueprintBytes {
		problems = append(problems,
			fmt.Errorf("the files have %.1f MiB, but a blueprint can have at most %d MiB. Remove files that are not manifests",
				float64(size)/(1<<20), MaxBlueprintBytes>>20))
	}

	if err := errors.Join(problems...); err != nil {
		return "", err
	}
	return artifact.Digest, nil
}

// Texts reads all files of a directory, for a blueprint. They pass through Terraform, which normalises strings to
// Unicode NFC. So a file that this would change is an error.
func (d Directory) Texts(ctx context.Context) (map[string]string, error) {
	tree, err := openDirectory(ctx, d.Path)
	if err != nil {
		return nil, err
	}
	all, err := readAll(tree, fmt.Sprintf("directory %q", d.Path))
	if err != nil {
		return nil, err
	}

	files := make(map[string]string, len(all))
	var problems []error
	for _, name := range slices.Sorted(maps.Keys(all)) {
		if isSystemFile(name) && !utf8.Valid(all[name]) {
			// A blueprint can only contain text, and a stray file such as .DS_Store must not make it invalid.
			continue
		}
		files[name] = string(all[name])
		// Other files that are not text are reported by BlueprintDigest.
		if utf8.Valid(all[name]) && !norm.NFC.IsNormalString(name+" "+files[name]) {
			problems = append(problems, fmt.Errorf("%s: Terraform would change the name or the text, for example a combining accent. "+
				`Save the file in Unicode NFC, or write the character as an escape such as "\u0301"`, name))
		}
	}
	return files, errors.Join(problems...)
}
