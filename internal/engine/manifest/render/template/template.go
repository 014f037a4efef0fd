package template

import (
	"context"
	"errors"
	"io/fs"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/memfs"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/generate"
)

const (
	// ConfigFile contains the settings for the templates of a folder. It may be empty.
	ConfigFile = ".component-config.yaml"
	// IgnoreFile lists files that are neither templates nor manifests, in the syntax of .gitignore.
	IgnoreFile = ".component-ignore"
)

// Input is the complete input of an evaluation.
type Input struct {
	// FS contains the files of the source. Path is the folder to evaluate, in the format of
	// [fs.ValidPath].
	FS   fs.FS
	Path string
	// Origin returns the name of a file of FS for errors.
	Origin func(name string) object.Origin
	// KustomizationFiles are the possible names of a kustomization file. An included folder without
	// one gets a file with the first name.
	KustomizationFiles []string
	// RemoteBases is the folder of FS with a kustomization's remote bases. Their files are never templates.
	RemoteBases string

	// Values are the values of the user.
	Values          map[string]any
	Name, Namespace string
	Revision        int
	// Component is the name of the component as "namespace/name". Dependencies are the names of
	// other components.
	Component    string
	Dependencies []string
	// SourceDigest and SourceRevision identify the content of the source.
	SourceDigest, SourceRevision string
	// Digest is the digest of the source and the inputs of the component.
	Digest      string
	KubeVersion string
	APIVersions []string
	// NoteAPIs is called when templates read APIVersions. It may be nil.
	NoteAPIs func(component.AskedAPIs)
	// Lookup reads clusters; nil to find nothing. Templates may change its answers.
	Lookup lookup.Func
	// Now is the time for the templates.
	Now time.Time
	// Generated are the stored results of functions such as randAlphaNum and now, from previous evaluations.
	Generated component.Generated
	// Unlike are the generated values of the evaluation with which this one is compared. New values differ from them.
	Unlike component.Generated
	// ForComparison means that new values are never stored; see [generate.Session.ShareKeys].
	ForComparison bool

	// steps is the maximum number of steps for a file. The default is maxSteps.
	steps int
}

// Evaluate evaluates the folder and the folders that it includes. It returns the errors of all
// files together, as joined errors of type [*object.Error]. If templates fail, it also returns a result
// without them. After any other error, such as invalid settings, the result is nil.
func Evaluate(ctx context.Context, in Input) (*Result, error) {
	groups, notes, err := gather(in)
	if err != nil {
		return nil, err
	}

	// The session makes random functions return their stored values.
	session := newSession(in, groups, nil)
	result, err := evaluateGroups(ctx, in, groups, session)
	if former := session.MovedCalls(); former != nil && err == nil {
		// A call has moved, for example into another helper template, and so has missed its stored password. That
		// only shows at the end of an evaluation. Evaluate again, so that the call gets the password.
		session = newSession(in, groups, former)
		result, err = evaluateGroups(ctx, in, groups, session)
	}

	if err != nil && ctx.Err() == nil {
		// The session has rewritten the calls in the templates, so the messages quote code that the author has
		// not written. Without a session, the same failure is reported with the original code.
		if _, originalErr := evaluateGroups(ctx, in, groups, nil); originalErr != nil {
			err = originalErr
		}
	}

	if result != nil {
		result.Notes = notes
		result.Generated = session.Values()
	}
	return result, err
}

// evaluateGroups evaluates the folders, and builds a file system of their outputs and all other files of the source.
// A folder that fails does not stop the others. session is nil if only the errors are needed.
func evaluateGroups(ctx context.Context, in Input, groups []*group, session *generate.Session) (*Result, error) {
	result := &Result{files: map[string]*output{}, groups: groups}
	var problems []error
	for _, g := range groups {
		outputs, err := g.evaluate(ctx, session)
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		problems = append(problems, object.Problems(err)...)
		for _, out := range outputs {
			result.files[out.name] = out
		}
	}

	if err := result.addOutside(in); err != nil {
		return nil, err
	}

	contents := make(map[string][]byte, len(result.files))
	for name, out := range result.files {
		contents[name] = out.content
	}
	result.FS = memfs.New(contents, in.Path)
	return result, errors.Join(problems...)
}
