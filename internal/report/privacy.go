package report

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/overview"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// ordinaryArguments are those whose texts get into objects, and that the provider does not treat as secret.
var ordinaryArguments = [][]string{{"values"}, {"set"}, {"set_list"}, {"post_build"}, {"source", "files"}}

// hiding is what the report knows about the secrets of one component.
type hiding struct {
	// isSecret finds the secret inputs, and the texts that the provider has pointed to.
	isSecret func(text string) bool
	// noValues means that only the names of fields are printed.
	noValues bool
	// hasMarks means that Terraform marks an ordinary argument, before or after the apply.
	hasMarks bool
	// hasHelmPlaceholder means that the state may have a placeholder instead of a password from a Helm release.
	hasHelmPlaceholder bool
	// hasSecretObject means that the component has a Secret, before or after the apply.
	hasSecretObject bool
	// hasVariables means that an input has a variable such as ${PASSWORD} instead of a password.
	hasVariables bool
	// censor has only the words of the inputs without a mark, because a saved plan lacks the files of the source.
	censor *redact.Censor
}

// newHiding collects what hides values. configHidesValues means that a provider block can have plan_details = "fields".
func (r *comparison) newHiding(inputs *redact.Redactor, configHidesValues bool) hiding {
	h := hiding{isSecret: inputs.Finds, noValues: configHidesValues}
	if fields := r.facts.fields; fields != nil {
		repeated := fields.SecretTexts(r.before.Objects, r.after.Objects)
		h.isSecret = func(text string) bool { return repeated[text] || inputs.Finds(text) }
		h.noValues = fields.NoValues
	}

	// Like Terraform, hide the former value of an argument that becomes sensitive.
	before := rawAttributes(r.Change.Before)
	after := rawAttributes(r.Change.After)
	unmarked := []any{
		withoutMarked(withoutMarked(before, r.Change.BeforeSensitive), r.Change.AfterSensitive),
		withoutMarked(after, r.Change.AfterSensitive),
	}
	var keys, texts []string
	for _, path := range ordinaryArguments {
		was := jsonvalue.At(before, path...)
		marked := slices.Concat(
			markedValues(was, markOf(r.Change.BeforeSensitive, path...)),
			markedValues(was, markOf(r.Change.AfterSensitive, path...)),
			markedValues(jsonvalue.At(after, path...), markOf(r.Change.AfterSensitive, path...)),
		)
		h.hasMarks = h.hasMarks || len(marked) > 0

		for at, leaf := range jsonvalue.Leaves([]any{jsonvalue.At(unmarked[0], path...), jsonvalue.At(unmarked[1], path...)}) {
			keys = append(keys, at...)
			// A file in YAML has its values in escaped form.
			for _, value := range jsonvalue.Leaves([]any{leaf, valuesLayers(leaf)}) {
				texts = append(texts, fmt.Sprint(value))
			}
		}
	}

	h.hasSecretObject = containsSecret(r.objectIDs(r.before, r.after))
	h.hasVariables = len(redact.CredentialVariables([]any{ordinaryValues(before), ordinaryValues(after)})) > 0
	h.hasHelmPlaceholder = hasHelmPlaceholder(r.Change.After, r.Change.AfterSensitive)
	h.censor = redact.NewCensorWithoutSource(func() redact.Vocabulary {
		words := redact.Vocabulary{}
		words.Add(slices.Concat(keys, texts, r.objectIDs(r.before, r.after))...)
		return words
	}, texts)
	return h
}

// isGuarded reports whether an object can have a secret that no search finds. The report then adds nothing to what the
// provider prints of it, except the inputs without a mark.
func (r *comparison) isGuarded(id string) bool {
	// After a failed or suspended apply, an object can have an input that neither configuration nor state has.
	mayHaveFormerInput := !r.before.isSettled() && r.before.Objects[id] != ""
	return r.hasMarks || r.hasHelmPlaceholder || mayHaveFormerInput
}

// privacy hides the secrets that a search finds in an object, and its sensitive_fields.
func (r *comparison) privacy(id string) diff.Privacy {
	return diff.Privacy{
		Pointers: append(r.before.sensitivePointers(id), r.after.sensitivePointers(id)...),
		IsSecret: r.isSecret,
		NoValues: r.noValues || r.isObjectSensitive(id),
	}
}

// privacyWithoutProvider is for what the report prints although the provider has not, as when "details" is unknown.
func (r *comparison) privacyWithoutProvider(id string) diff.Privacy {
	privacy := r.privacy(id)
	// The objects of a Helm release contain its values, and only the provider can search for them.
	mayHaveHelmValue := r.hasHelmPlaceholder || (r.before.Objects[id] != "" && r.before.Status == "HelmRelease")
	// The same holds for the data of Secrets. Somebody may also have typed a password in the place of its variable.
	verb := overview.ParseEntry(r.before.Changes[id]).Verb
	mayReplaceVariable := r.hasVariables && (verb == overview.Drifted || verb == overview.Imported)
	mayRepeatSecret := r.hasSecretObject && !r.isDescribed(id)

	privacy.NoValues = privacy.NoValues || mayHaveHelmValue || mayRepeatSecret
	if r.isGuarded(id) || (mayReplaceVariable && !r.isDescribed(id)) {
		privacy.FreeText.Censor = r.censor
	}
	return privacy
}

func containsSecret(ids []string) bool {
	return slices.ContainsFunc(ids, func(id string) bool { return strings.HasPrefix(id, "Secret/") })
}
