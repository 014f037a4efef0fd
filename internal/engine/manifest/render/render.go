// Package render turns the files of a component into Kubernetes objects: Helm
// charts, kustomizations and plain YAML (CONTRACT.md, "Rendering"). It only reads a file system. The
// caller answers the lookups of templates. Package sensitive calls it, and finds what derives from
// secrets.
//
// The output only depends on [Input], which includes random values and times:
//
//   - [Output.Generated] contains all generated values: those of [Input.Generated], used or not, and
//     those that are new in this rendering. To get the same objects again, pass them to the next
//     rendering.
//   - [Output.Unstable] contains the objects that depend on new values. They change in the next
//     rendering, unless it gets these values.
//   - To generate a value again, remove it from [Input.Generated], together with all values whose
//     SignedBy refers to it.
//   - Unused values are kept. Templates that find their Secret in the cluster do not need them until
//     somebody deletes the Secret.
//   - The renderings that search for secrets use the values of the main one, and store none.
//
// Package generate describes how a call is recognised in the next version of a chart.
//
// Templates are evaluated twice, with different generated values and at different times. Objects that differ
// depend on such values. Kustomize runs a second time only if its files differ. During one evaluation the time
// stands still, and it is in UTC. So a laptop and a pipeline get the same plan.
//
// A chart is loaded, rewritten and decoded once, although a plan renders it many times. The renderer finds this
// work by content, and only in memory. It leaves out the second pass if no call can have generated a value.
package render

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"

	"sigs.k8s.io/kustomize/api/konfig"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/template"
)

// Input is the complete input of a rendering. Its functions must stay at the top level, where the journal
// of package sandbox finds them.
type Input struct {
	Files     Files
	Release   Release
	Helm      Helm
	Component Component
	Secrets   Secrets

	// Values are the user's values: maps, slices, strings, bools, nil, int64, float64 and
	// json.Number. If they are not nil, the files of a folder without a chart are templates.
	Values map[string]any
	// Generated are the values of previous renderings. They are only read. Missing values are
	// generated.
	Generated component.Generated
	// ForComparison means that the caller only compares the objects with others. The output does not
	// say which of them are unstable or secret, and errors are not fit to be shown.
	ForComparison bool
	// AnnotationPrefix is the prefix of policy annotations. The default is
	// [object.AnnotationPrefix].
	AnnotationPrefix string

	// Lookup reads clusters; nil to find nothing. It must repeat its answers, or a change in a cluster
	// looks like an unstable template. It must also return copies, because templates may change them.
	Lookup lookup.Func
	// Fetch downloads a file that a kustomization uses as a resource. If it is nil, such resources
	// and bases in git are rejected.
	Fetch func(ctx context.Context, address string) ([]byte, error)
	// Post changes the rendered objects before they are normalised; nil to change nothing. It does not
	// return objects with problems.
	Post func(ctx context.Context, manifests []object.Manifest, variant Variant) ([]object.Manifest, error)
}

// Files says what to render.
type Files struct {
	// FS contains the files of the source.
	FS fs.FS
	// Path is the folder or the file in FS to render. "" and "." are the root.
	Path string
	// Directory is the local directory of FS as the user wrote it, for messages. It is empty for other sources.
	Directory string
	// Inline means that the files are part of the configuration, and Chart that the user requested a Helm chart.
	Inline, Chart bool
	// Attached are files of FS that an OCI artifact has beside its archive.
	Attached []string
}

// Release is what charts and other templates know about the release and its cluster.
type Release struct {
	Name, Namespace string
	Revision        int
	// IsInstall is false for an upgrade.
	IsInstall bool
	// KubeVersion and APIVersions are the capabilities of the cluster. The defaults are those of
	// the linked Kubernetes libraries.
	KubeVersion string
	APIVersions []string
}

// Helm contains the options that only concern charts.
type Helm struct {
	// Version is 4 to render charts with Helm 4 instead of Helm 3.
	Version int
	// SkipSchema disables the validation of values against the schema of a chart.
	SkipSchema bool
	// SkipCRDs omits the objects in the crds/ folders of a chart.
	SkipCRDs bool
	// Integers are the JSON pointers to the numbers in [Input.Values] that a chart sees as integers, like
	// those of Helm's --set. It sees all others as floats.
	Integers []string
	// Examine is a part of [Input.Values]. If it is not nil, the output of a chart only has [Output.UnusedValues].
	Examine map[string]any
	// FormerPolicies puts the policies that derive from a chart under [object.OperatorPrefix], which
	// was the default prefix once. A hook whose annotations change would run again.
	FormerPolicies bool
}

// Component is what templates outside of charts know about their component.
type Component struct {
	// Name has the form "namespace/name". Dependencies are the names of other components.
	Name         string
	Dependencies []string
	// Digest is the digest of the source and the inputs of the component.
	Digest string
	// SourceDigest and SourceRevision identify the content of the source.
	SourceDigest, SourceRevision string
}

// Secrets says which parts of an input are secret.
type Secrets struct {
	// Sensitive is the part of [Input.Values] that must not occur in errors and notes. The same applies to
	// Decrypted, the texts of encrypted files.
	Sensitive map[string]any
	Decrypted []string
	// Alternatives are other inputs with placeholders for secret values; see [VariantAt] and [Output.Secrets].
	Alternatives []Alternative
	// Variant says which values of this input are placeholders.
	Variant Variant
}

// Variant says which secret values an input replaces by placeholders.
type Variant int

const (
	// RealInput has no placeholders.
	RealInput Variant = iota
	// WithoutSecrets replaces all secret values.
	WithoutSecrets
	// WithoutWriteOnly only replaces the write-only values.
	WithoutWriteOnly
)

// VariantAt returns the variant at an index of [Secrets.Alternatives] or [Output.Secrets].
func VariantAt(index int) Variant { return WithoutSecrets + Variant(index) }

// Alternative is an input with placeholders instead of secret values. Whatever differs in its
// objects derives from the secret values, such as a checksum, a part of a value, or a value in
// base64.
type Alternative struct {
	Values map[string]any
}

// Output is the result of a rendering.
type Output struct {
	// Manifests are the objects to apply, in the order of their files. They include hooks, whose
	// annotations determine when they are applied.
	Manifests []object.Manifest
	// Hooks are the hooks of a deletion, and those that share their ID with one of the manifests.
	Hooks []EventHook
	// Tests are the test hooks of a chart, in the order in which they run.
	Tests []object.Manifest
	// Unstable are the objects in Manifests that change when the same input is rendered again.
	// UnstableFields are the JSON pointers to their changing fields.
	Unstable       map[object.ID]component.Instability
	UnstableFields map[object.ID][]string
	// Secrets are the JSON pointers to fields that derive from secret values, for each alternative
	// of the input. Package sensitive sets them, like LookedUp and Decrypted.
	Secrets []map[object.ID][]string
	// LookedUp are the JSON pointers to fields that derive from Secrets that templates have looked
	// up.
	LookedUp map[object.ID][]string
	// Decrypted are the JSON pointers to fields with texts of encrypted files.
	Decrypted map[object.ID][]string
	// Generated are the values of [Input.Generated], used or not, and those that are new
	// in this rendering. It is nil if the source generates none.
	Generated component.Generated
	// Independent means that the objects would certainly be the same with other generated values.
	Independent bool
	// Notes are sentences for the user.
	Notes []string
	// Unused are notes about files that look like manifests, but are not deployed.
	Unused []string
	// UnusedValues are the keys of [Helm.Examine] that have no effect, in the order of their paths.
	UnusedValues []UnusedValue
	// ChartName and ChartVersion are the name and the version of the Helm chart. They are empty for
	// other sources.
	ChartName, ChartVersion string
	ChartInfo               component.ChartInfo
}

// Renderer renders one source after the other. No output depends on an earlier input. The zero value is
// ready for use.
type Renderer struct{ charts Cache }

// Forget ends the renderings of one input; see [Cache.Forget].
func (r *Renderer) Forget() { r.charts.Forget() }

// Render renders the files. It returns all problems together, as joined errors. Each is an
// [*object.Error] if the object or the file is known. With problems, it also returns the valid
// objects, so that callers can find more problems. It returns nil if there are none to continue
// with.
//
// Errors and notes can quote secrets. Package sensitive masks them.
func (r *Renderer) Render(ctx context.Context, in Input) (_ *Output, err error) {
	if in.AnnotationPrefix == "" {
		in.AnnotationPrefix = object.AnnotationPrefix
	}
	src := NewTree(in.Files)
	if src.IsFile() {
		if src, err = src.OneFile(); err != nil {
			return nil, err
		}
	}
	folder, err := src.Folder()
	if err != nil {
		return nil, err
	}
	switch {
	case src.IsChart() && in.Helm.Examine != nil:
		unused, err := unusedValues(ctx, &r.charts, in, src)
		return &Output{UnusedValues: unused}, err
	case src.IsChart():
		return renderChart(ctx, &r.charts, in, src)
	case src.Chart:
		return nil, fmt.Errorf("%s has no Chart.yaml, but helm_chart requires a Helm chart. For other manifests, use directory",
			src.FolderName())
	case hasTemplates(in, folder):
		return r.renderTemplates(ctx, in, src)
	}
	out, err := r.renderManifests(ctx, in, src)
	if out != nil {
		err = errors.Join(append(object.Problems(err), out.RemoveUnevaluated())...)
	}
	return out, notTemplates(src, err)
}

// renderManifests renders a folder without a Helm chart, after its templates are evaluated.
func (r *Renderer) renderManifests(ctx context.Context, in Input, src Tree) (*Output, error) {
	if kustomizationFile(src.FS, src.Root()) != "" {
		return renderKustomization(ctx, &r.charts, in, src)
	}
	return renderPlain(ctx, in, src)
}

// Tree contains the files that a format reads. Unlike [Input.Files], they can be the output of templates.
type Tree struct {
	Files
	// File is the only file of FS, if the user has named one. Path is then its folder.
	File string
	// Evaluated is nil without templates. Otherwise, FS contains the evaluated files, and Source the original ones.
	Evaluated *template.Result
	Source    fs.FS
	// Incomplete means that some templates have failed, so that FS lacks their files.
	Incomplete bool
	// URLOf returns the URL of a file that comes from another repository. It is nil if there are no such files.
	URLOf func(file string) (string, bool)
}

// NewTree returns the tree for the files of a source.
func NewTree(files Files) Tree { return Tree{Files: files} }

// Folder returns the folder to render as a separate file system.
func (t Tree) Folder() (fs.FS, error) {
	root := t.Root()
	if !fs.ValidPath(root) {
		return nil, fmt.Errorf("path %q is outside the source. Use a folder inside the source", t.Path)
	}
	switch _, err := fs.Stat(t.FS, root); {
	case errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("path %q does not exist in the source%s", t.Path, topFolder(t.FS))
	case err != nil:
		return nil, fmt.Errorf("path %q: %w", t.Path, err)
	}
	return fs.Sub(t.FS, root)
}

// topFolder returns a hint if all files are in one top-level folder, as in the archives of GitHub
// and others.
func topFolder(files fs.FS) string {
	entries, err := fs.ReadDir(files, ".")
	if err != nil || len(entries) != 1 || !entries[0].IsDir() {
		return ""
	}
	return fmt.Sprintf(". All files of the source are in the folder %q, so path must begin with it", entries[0].Name())
}

// Root returns Path in the format of [fs.FS].
func (t Tree) Root() string { return path.Clean("./" + t.Path) }

// FolderName returns the name of the folder, for messages.
func (t Tree) FolderName() string {
	if t.Root() == "." {
		return "the source"
	}
	return fmt.Sprintf("path %q of the source", t.Root())
}

// Origin returns the location of a file of FS, as its author knows it.
func (t Tree) Origin(name string) object.Origin {
	if t.URLOf != nil {
		if address, remote := t.URLOf(name); remote {
			return object.Origin{File: address}
		}
	}
	if t.Evaluated != nil {
		name = t.Evaluated.Source(name)
	}
	if t.Inline {
		return object.Origin{File: fmt.Sprintf("files[%q]", name)}
	}
	return object.Origin{File: name}
}

// exists reports whether a path names a file, and not a folder.
func exists(fsys fs.FS, name string) bool {
	info, err := fs.Stat(fsys, name)
	return err == nil && !info.IsDir()
}

// kustomizationFile returns the path of the kustomization file in a folder; empty if there is none.
// If there are several, kustomize reports an error.
func kustomizationFile(fsys fs.FS, folder string) string {
	for _, name := range konfig.RecognizedKustomizationFileNames() {
		if file := path.Join(folder, name); exists(fsys, file) {
			return file
		}
	}
	return ""
}
