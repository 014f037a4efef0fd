package source

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	ocispec "github.com/opencontainers/image-spec/specs-go/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/memfs"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// layers collects the files of an OCI artifact.
type layers struct {
	*unpacker
	artifact Artifact
	fetch    func(ocispec.Descriptor) ([]byte, error)
}

// joinLayers returns the files that `oras pull` would write.
func joinLayers(
	ctx context.Context, all []ocispec.Descriptor, mediaType string, fetch func(ocispec.Descriptor) ([]byte, error),
) (*Artifact, error) {
	archives, files, err := contentLayers(all, mediaType)
	if err != nil {
		return nil, err
	}

	// Archives come first, so that their files win over single files with the same names.
	l := layers{unpacker: newUnpacker("the artifact"), fetch: fetch}
	for _, of := range archives {
		if err := l.addArchive(ctx, of); err != nil {
			return nil, err
		}
	}
	for _, of := range files {
		if err := l.addFile(of, len(archives) > 0); err != nil {
			return nil, err
		}
	}

	if err := errors.Join(checkTree(l.files), checkFiles(l.files)); err != nil {
		return nil, err
	}
	l.artifact.FS = treeOf(l.files)
	return &l.artifact, nil
}

// addArchive downloads a layer that is an archive, and adds its files.
func (l *layers) addArchive(ctx context.Context, of ocispec.Descriptor) error {
	text, err := l.fetch(of)
	if err != nil {
		return err
	}
	files, err := unpack(ctx, bytes.NewReader(text))
	if err != nil {
		return err
	}

	// If `helm package` has written the archive, .helmignore must not be applied a second time.
	l.artifact.Packaged = isHelmPackage(text)
	for name, file := range files {
		if err := l.reserve(name, file.Size()); err != nil {
			return err
		}
		l.put(name, file)
	}
	return nil
}

// addFile adds a layer that is a single file. attached means that the artifact also has an archive. Then a file
// with an unusable name, or beyond the limits, is no error: it is left out with a note.
func (l *layers) addFile(of ocispec.Descriptor, attached bool) error {
	name, err := entryName(titleOf(of))
	if err == nil {
		err = l.reserve(name, of.Size)
	}
	if err != nil && attached {
		l.artifact.Notes = append(l.artifact.Notes, fmt.Sprintf("The layer %.100q is not used: %s.", titleOf(of), err))
		return nil
	}
	if err != nil {
		return err
	}

	if attached {
		l.artifact.Attached = append(l.artifact.Attached, name)
	}
	text, err := l.fetch(of)
	l.put(name, memfs.File(text))
	return err
}

// reserve counts a file against the limits, and refuses an empty or repeated name.
func (l *layers) reserve(name string, size int64) error {
	_, taken := l.files[name]
	switch {
	case name == ".":
		return errors.New("the artifact has a file without a name")
	case taken:
		return fmt.Errorf("the artifact has two files with the name %s", name)
	case size > maxArchive-l.size:
		return tooLarge(l.what, maxArchive)
	}
	l.size += size
	return l.countEntry()
}

// titleOf returns the file name that ORAS has given a layer. It is empty if there is none.
func titleOf(of ocispec.Descriptor) string { return of.Annotations[ocispec.AnnotationTitle] }

// contentLayers returns the layers that contain files. If mediaType is set, only layers of that type
// count. Several archives are only joined if they have titles, like the folders of ORAS.
func contentLayers(all []ocispec.Descriptor, mediaType string) (archives, files []ocispec.Descriptor, err error) {
	var types []string
	for _, of := range all {
		types = append(types, of.MediaType)
		// The types of OCI, Flux and Helm end with "tar+gzip", and that of a Docker layer with "tar.gzip".
		isTar := strings.HasSuffix(of.MediaType, "tar+gzip") || strings.HasSuffix(of.MediaType, "tar.gzip")
		switch {
		case mediaType != "" && of.MediaType != mediaType:
			// The user has selected another type.
		case isTar, mediaType != "" && titleOf(of) == "":
			// A selected layer without a title cannot be a single file, so it is taken for an archive, whatever
			// its type.
			archives = append(archives, of)
		case titleOf(of) != "":
			files = append(files, of)
		}
	}

	isUntitled := func(of ocispec.Descriptor) bool { return titleOf(of) == "" }
	switch {
	case len(archives) > 1 && slices.ContainsFunc(archives, isUntitled):
		return nil, nil, fmt.Errorf("the artifact has %d archives, but only one can be used. Select it with media_type. Existing types: %s",
			len(archives), cmp.Or(phrase.Listed(types), "none"))
	case len(archives)+len(files) > 0:
		return archives, files, nil
	case mediaType != "":
		return nil, nil, fmt.Errorf("the artifact has no layer of type %s. Existing types: %s",
			mediaType, cmp.Or(phrase.Listed(types), "none"))
	}
	return nil, nil, errors.New("the artifact has neither an archive (a layer of type tar+gzip) nor files with titles")
}
