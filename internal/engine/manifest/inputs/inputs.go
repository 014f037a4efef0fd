package inputs

import (
	"context"
	"errors"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/blueprint"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/decrypt"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// Reader reads the inputs of components as one user. It is safe for concurrent use.
type Reader struct {
	Access *session.Access
	// Main is where the template function localLookup searches; nil for the cluster of Access.
	Main       *session.Access
	Blueprints *blueprint.Library
	// Cache keeps downloaded sources and resolved references; nil for no cache.
	Cache *source.Cache
	// others are the clusters in which templates have looked up objects, by kubeconfig.
	others session.Map[string, *session.Access]
}

// Set is everything that a component is rendered from, including what was read from the cluster.
type Set struct {
	// Values are the merged values; nil if the files are not templates.
	Values map[string]any
	// Defaults are those in the chart's values.yaml; nil without values files.
	Defaults map[string]any
	// public are the merged values without the secret layers.
	public map[string]any
	// Integers are the JSON pointers to the whole numbers in Values that come from assignments.
	Integers []string
	// Sensitive are the values that must not be printed.
	Sensitive map[string]any
	// Alternatives have placeholders instead of secret values. The first one replaces all of them.
	// The second, if there is one, replaces only write-only values.
	Alternatives []spec.Alternative
	// AllWriteOnly means that all secret values are write-only.
	AllWriteOnly bool
	// Variables are the variables of the post-build. hiddenVariables have placeholders for the
	// secret ones.
	Variables, hiddenVariables map[string]string
	// keys decrypt files of the source.
	keys decrypt.Keys
	// Source is where the files come from.
	Source source.Source
	// opened is the source from which values files were read; nil without any. [Files] selects from it, so that the digest
	// describes these values even if somebody saves a file in between.
	opened *source.Artifact
	// files is the last result of [Files], by the applied digest.
	files map[string]*source.Artifact
	// reads are the contents that were read from the cluster, by reference.
	reads map[string]string
}

// Read reads what the component refers to, and merges the values: those of values_files and values_from
// in order, then those of the configuration (rules-rendering.md, "Inputs").
func (r *Reader) Read(ctx context.Context, c component.Component) (*Set, error) {
	in := &Set{reads: map[string]string{}}
	r.Access.Secrets.Add(object.CredentialsIn(c.Inputs[component.SourceInput]))
	var sourceErr error
	in.Source, sourceErr = r.sourceOf(ctx, c)
	layers, err := readValues(ctx, r.Access, c, in)
	err = errors.Join(sourceErr, err)
	if err != nil {
		return nil, err
	}
	// Keys that the run has yet to create must not hide a mistake in the values, unless the values need them.
	noKeys := readKeys(ctx, r.Access, c, in)
	if noKeys != nil && len(c.ValuesFiles) > 0 {
		return nil, noKeys
	}
	files, err := readValuesFiles(ctx, c, in)
	if err != nil {
		return nil, err
	}
	if err := in.merge(layersOf(c.Content, append(files, layers...)...)); err != nil {
		return nil, err
	}
	if !c.HasValues() {
		in.Values = nil
	}
	if err := errors.Join(readVariables(ctx, r.Access, c, in), noKeys); err != nil {
		return nil, err
	}
	r.Access.Secrets.AddInputs(in.Sensitive)
	for _, a := range c.SetSensitive {
		r.Access.Secrets.AddChoices(StrayKeys(a))
	}
	r.Access.Secrets.AddGuesses(redact.Credentials(in.Values))
	return in, nil
}

// Hashes returns keyed hashes of what was read from the cluster.
func (in *Set) Hashes(key []byte) map[string]string {
	if in == nil || len(in.reads) == 0 {
		return nil
	}
	hashes := make(map[string]string, len(in.reads))
	for name, content := range in.reads {
		hashes[name] = object.KeyedHash(key, content)
	}
	return hashes
}

// RefreshHashes reads again what the component referred to at its last apply, and returns the keyed
// hashes. Invalid contents are no error, because the plan reports them.
func RefreshHashes(ctx context.Context, s *session.Access, rec *record.Record) (map[string]string, error) {
	c := component.Component{Namespace: rec.Namespace, Name: rec.Name}
	c.PostBuild = &component.PostBuild{}
	for _, ref := range rec.References {
		reference := component.Reference{Kind: ref.Kind, Namespace: ref.Namespace, Name: ref.Name, Key: ref.Key, Optional: true}
		if ref.Field == component.SubstituteFromInput {
			c.PostBuild.SubstituteFrom = append(c.PostBuild.SubstituteFrom, reference)
			continue
		}
		c.ValuesFrom = append(c.ValuesFrom, reference)
	}
	in := &Set{reads: map[string]string{}}
	_, err := readValues(ctx, s, c, in)
	err = errors.Join(err, readVariables(ctx, s, c, in))
	for _, problem := range object.Problems(err) {
		if _, ok := errors.AsType[*fault.InputError](problem); !ok {
			return nil, problem
		}
		// The plan reports invalid contents.
	}
	return in.Hashes(rec.Key), nil
}
