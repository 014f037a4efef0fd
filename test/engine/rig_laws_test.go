package engine_test

import (
	"maps"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/test/support/judge"
)

// watchLaws begins the check of [judge.BrokenLaws] for one apply or destroy.
func (s *story) watchLaws() *judge.Watch {
	s.Helper()
	watch, err := judge.Begin(s.T, s.kubeconfigFile(), s.namespace)
	s.noError(err)
	return watch
}

// wantLawful ends that check, after the story has noted its writes and its lost data.
func (s *story) wantLawful(watch *judge.Watch, consent judge.Consent) {
	s.Helper()
	if watch == nil || !slices.ContainsFunc(s.written, sentRequest.mayChangeExisting) {
		return
	}

	watch.End(s.T, judge.Output{})
	if broken := judge.BrokenLaws(consent, ownHistory{watch, s.written}, s.lost); len(broken) > 0 {
		s.Errorf("%s has broken a law:\n%s", s.identity(), strings.Join(broken, "\n"))
	}
}

// ownHistory counts the writes of other components in the same namespace as those of others.
type ownHistory struct {
	*judge.Watch
	written []sentRequest
}

func (h ownHistory) Writes() judge.Writes {
	writes := slices.Clone(h.Watch.Writes())
	for i, write := range writes {
		id := object.ID{Group: write.ID.Group, Kind: write.ID.Kind, Namespace: write.ID.Namespace, Name: write.ID.Name}
		isOwn := slices.ContainsFunc(h.written, func(sent sentRequest) bool { return sent.isFor(id) })
		writes[i].ByOthers = write.ByOthers || !isOwn
	}
	return writes
}

// consentTo returns what the planned values of an apply say. Only Terraform stops an apply whose approved plan has
// not known them, so the stories with the CLI check that case.
func (s *story) consentTo(planned *plan.Plan) judge.Consent {
	var entries, objects map[string]string
	if s.prior != nil {
		entries, objects = s.prior.Changes, s.prior.Objects
	}

	values := planned.Preview.Planned
	named := slices.Concat(
		differingKeys(entries, values.Changes),
		differingKeys(objects, values.Objects),
		slices.Collect(maps.Keys(values.UnknownChange)),
	)
	return judge.Consent{
		Names:           judge.NamesOnly(named),
		Absent:          judge.AbsentAmong(entries),
		SkipsSafeguards: s.component.SkipSafeguards,
		Regenerates:     len(s.component.Regenerate) > 0,
	}
}

// consentToDeletion returns what the plan of a destroy says.
func consentToDeletion(request engine.Deletion) judge.Consent {
	return judge.Consent{
		Ends:  func(judge.ID, judge.States) bool { return true },
		Names: judge.NamesOnly(slices.Collect(maps.Keys(request.Prior.Changes))),
	}
}

func differingKeys(before, after map[string]string) (keys []string) {
	for _, side := range []map[string]string{before, after} {
		for key := range side {
			if before[key] != after[key] {
				keys = append(keys, key)
			}
		}
	}
	return keys
}
