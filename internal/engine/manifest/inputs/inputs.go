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
	Main *session.Access
	// Blueprints reads blueprints: sets of files that are stored in the cluster, and that replace a source.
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
	// Integers are the JSON pointers to the whole numbers in Values that come from assignments, as in Helm's --set.
	Integers []string
	// Sensitive are the values that must not be printed.
	Sensitive map[string]any
	// Alternatives are the values with placeholders instead of secrets. Rendering them shows which fields depend on
	// a secret. The first one replaces all secrets. The second, if there is one, replaces only write-only values.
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
	// opened is the source from which values files were read; nil without any. [Files] selects from it, so that
	// the digest describes these values even if somebody saves a file in between.
	opened *source.Artifact
	// files is the last result of [Files], by the applied digest.
	files map[string]*source.Artifact
	// reads are the contents that were read from the cluster, by reference.
	reads map[string]string
	// publicReads are the values and variables from files of the source and from ConfigMaps.
	publicReads []any
	// hiddenValues are those of the secret layers, of which only the keys are public.
	hiddenValues []any
}

// Read reads what the component refers to, and merges the values: those of values_files and values_from
// in order, then those of the configuration (values-and-secrets.md).
//
// It also passes the secrets among them to Access.Secrets, which redacts them in all later messages.
func (r *Reader) Read(ctx context.Context, comp component.Component) (*Set, error) {
	in := &Set{reads: map[string]string{}}

	// A password in the URL of the source comes first, because the errors below may quote that URL.
	r.Access.Secrets.Add(object.CredentialsIn(comp.Inputs[component.SourceInput]))

	// The user learns of a missing blueprint and of problems with values_from in one run.
	var sourceErr error
	in.Source, sourceErr = r.sourceOf(ctx, comp)
	clusterLayers, err := readValues(ctx, r.Access, comp, in)
	err = errors.Join(sourceErr, err)
	if err != nil {
		return nil, err
	}

	// The same run may still create the Secret with the decryption keys. Its absence must not hide a mistake in
	// the values, so that error is returned last. Only values files need the keys now, as they may be encrypted.
	keysErr := readKeys(ctx, r.Access, comp, in)
	if keysErr != nil && len(comp.ValuesFiles) > 0 {
		return nil, keysErr
	}

	fileLayers, err := readValuesFiles(ctx, comp, in)
	if err != nil {
		return nil, err
	}
	in.notePublic(clusterLayers)
	if in.opened != nil && !in.opened.Inline {
		in.notePublic(fileLayers)
	}
	layers := layersOf(comp.Content, append(fileLayers, clusterLayers...)...)
	in.noteHidden(layers)
	if err := in.merge(layers); err != nil {
		return nil, err
	}
	if !comp.HasValues() {
		// Plain manifests count as templates as soon as there are values, even empty ones.
		in.Values = nil
	}

	variablesErr := readVariables(ctx, r.Access, comp, in)
	if err := errors.Join(variablesErr, keysErr); err != nil {
		return nil, err
	}

	r.Access.Secrets.AddInputs(in.Sensitive)
	for _, assignment := range comp.SetSensitive {
		// Helm reads the value "a,b=c" as two assignments, so a part of the secret becomes the key b.
		r.Access.Secrets.AddChoices(StrayKeys(assignment))
	}
	// A value under a key such as "password" is redacted even if the user has not declared it sensitive.
	r.Access.Secrets.AddGuesses(redact.Credentials(in.Values))
	return in, nil
}

// Hashes returns keyed hashes of the inputs that were read from Secrets and ConfigMaps, by reference. They show
// later whether an input has changed, without revealing it. The result is nil if nothing was read, or if in is nil.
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

// RefreshHashes reads the Secrets and ConfigMaps again that were inputs of the last apply, and returns their
// [Set.Hashes]. Plan and apply refuse inputs that differ from these. Missing objects and invalid contents are no
// error, because the plan reports them, and the user may just have removed the reference.
func RefreshHashes(ctx context.Context, access *session.Access, rec *record.Record) (map[string]string, error) {
	// A refresh has no configuration, so the references of the record are put into an otherwise empty component.
	comp := component.Component{Namespace: rec.Namespace, Name: rec.Name}
	comp.PostBuild = &component.PostBuild{}
	for _, ref := range rec.References {
		reference := component.Reference{
			Kind:      ref.Kind,
			Namespace: ref.Namespace,
			Name:      ref.Name,
			Key:       ref.Key,
			Optional:  true,
		}
		if ref.Field == component.SubstituteFromInput {
			comp.PostBuild.SubstituteFrom = append(comp.PostBuild.SubstituteFrom, reference)
			continue
		}
		comp.ValuesFrom = append(comp.ValuesFrom, reference)
	}

	// Both functions store what they read in in.reads.
	in := &Set{reads: map[string]string{}}
	_, valuesErr := readValues(ctx, access, comp, in)
	variablesErr := readVariables(ctx, access, comp, in)

	for _, problem := range object.Problems(errors.Join(valuesErr, variablesErr)) {
		// An InputError is about invalid contents. Any other error means that an object could not be read.
		if _, ok := errors.AsType[*fault.InputError](problem); !ok {
			return nil, problem
		}
	}
	return in.Hashes(rec.Key), nil
}
