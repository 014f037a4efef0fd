package display

import (
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/overview"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// kindsWithPrintableSpec have no field in their spec that takes a credential. Other kinds, such as a CronJob, can
// contain a sensitive variable, and Terraform does not tell a provider which values are sensitive.
var kindsWithPrintableSpec = []string{
	"HorizontalPodAutoscaler.autoscaling",
	"LimitRange",
	"NetworkPolicy.networking.k8s.io",
	"PersistentVolumeClaim",
	"PodDisruptionBudget.policy",
	"ResourceQuota",
	"Service",
}

const (
	// maxLinesOfSpec limits the YAML of one spec.
	maxLinesOfSpec = 25
	// maxLinesOfAllSpecs limits the lines about all new objects, including their titles.
	maxLinesOfAllSpecs = 100
)

// showsSpec reports whether an update prints the spec of a new object. It must not ask whether the object is
// created or adopted: Terraform's first plan may not know that, and the second one has to give the same text.
func showsSpec(c overview.Change, key string) bool {
	kind, _, _ := strings.Cut(key, "/")
	return slices.Contains(kindsWithPrintableSpec, kind) && !c.Privacy(key).NoValues && !isHook(c, key)
}

// isHook reports whether a planned object is a Helm hook, even if it does not run or its annotations are masked.
func isHook(c overview.Change, key string) bool {
	events := jsonvalue.At(jsonvalue.Object(c.After[key]), "metadata", "annotations", "helm.sh/hook")
	return events != nil || slices.ContainsFunc(c.Hooks, func(hook overview.Hook) bool { return hook.Key == key })
}

// newSpecs prints the specs of the new objects of one update, as long as there is room.
type newSpecs struct {
	printedLines   int
	omittedObjects int
}

// add returns the lines about a new object. Its spec is masked and printed like a field that an object gains.
func (n *newSpecs) add(key, manifest string, privacy diff.Privacy) []string {
	spec := jsonvalue.At(privacy.Cover(jsonvalue.Object(manifest)), "spec")
	if spec == nil {
		return nil // The manifest has no spec.
	}

	added := diff.Compare(map[string]any{}, map[string]any{"spec": spec}, diff.Whole)[0]
	lines := objectLines(key, fieldLines(added, privacy, beginningOfSpec))
	if n.printedLines+len(lines) > maxLinesOfAllSpecs {
		n.omittedObjects++
		return nil
	}

	n.printedLines += len(lines)
	return lines
}

// omissionLines counts the objects whose specs had no room.
func (n *newSpecs) omissionLines() []string {
	if n.omittedObjects == 0 {
		return nil
	}
	specs := phrase.Counted(n.omittedObjects, "spec of a new object", "specs of new objects")
	return []string{"Not shown: " + specs + showAllHint}
}

// beginningOfSpec prints the first lines of a spec, and counts the rest.
func beginningOfSpec(lines []diff.Line) []string {
	shown := min(len(lines), maxLinesOfSpec)
	return signedWithCount(lines[:shown], len(lines)-shown)
}
