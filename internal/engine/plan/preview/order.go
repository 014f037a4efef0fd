package preview

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// inWaves returns the objects that an apply writes or awaits in its waves. Most hooks run between the waves, and are
// left out. One that has its own order or takes part in a dependency is listed once for each of its steps.
func inWaves(rendered *desired.Rendered) []*component.Want {
	wants := slices.DeleteFunc(slices.Concat(rendered.Wants, rendered.Awaited), func(want *component.Want) bool {
		return want.Hook != nil
	})
	for _, step := range rendered.HookSteps() {
		wants = append(wants, step.Want)
	}

	needed := map[string]bool{}
	for _, want := range wants {
		for _, id := range want.Policies.DependsOn {
			needed[id.String()] = true
		}
	}

	return slices.DeleteFunc(wants, func(want *component.Want) bool {
		if want.IsInactiveHook() {
			return true // This hook does not run in this revision.
		}

		// A dependency can name the object with or without its namespace.
		isDependency := slices.ContainsFunc(want.Spellings(), func(key string) bool { return needed[key] })
		return !want.JoinsWave(isDependency)
	})
}

// Waves returns the groups in which an apply writes the rendered objects.
func (p Preview) Waves() (waves component.Waves) {
	for _, want := range inWaves(p.Desired.Rendered) {
		waves = waves.With(want.Policies.ApplyOrder)
	}
	return waves
}

// orderOf returns the waves in which objects change. It is empty unless the user has set several of them, or an
// object is purged.
func (p Preview) orderOf(c overview.Change) overview.Order {
	var writes []overview.Write
	var userWaves component.Waves
	waves := p.Waves()
	purges := false
	for _, want := range inWaves(p.Desired.Rendered) {
		if !isChanged(c, want) {
			continue
		}

		policies := want.Policies
		write := overview.Write{Key: want.Key, Wave: waves.Number(policies.ApplyOrder)}
		// A temporary or replaced hook ends with its event, which is no purge that the user has ordered.
		if policies.PurgeOrder != nil && !want.IsTemporary() && !want.IsHookWithSharedID() {
			write.PurgedAfter = max(write.Wave, waves.Number(*policies.PurgeOrder))
			purges = true
		}
		// The provider itself gives the folder crds/ a wave, so that one is not the user's.
		if want.Origin.Folder != object.ChartCRDs {
			userWaves = userWaves.With(policies.ApplyOrder)
		}
		writes = append(writes, write)
	}

	if len(userWaves) < 2 && !purges {
		return nil
	}
	return c.OrderOf(writes, len(waves))
}

// isChanged reports whether an apply changes more of an object than its ownership and version labels. It is false for
// an object whose name is not generated yet.
func isChanged(c overview.Change, want *component.Want) bool {
	if _, listed := c.After[want.Key]; !listed {
		return false
	}
	if want.Hook != nil {
		// A hook counts if it runs, whether or not its manifest has changed.
		return slices.ContainsFunc(c.Hooks, func(hook overview.Hook) bool { return hook.Key == want.Key })
	}

	// An update of nothing but version labels gets no new entry, and so has no verb here.
	verb := c.Entries[want.Key].Verb
	changesContent := verb != "" && verb != overview.TakenOver && verb != overview.Imported
	return c.Unknown[want.Key] || changesContent
}
