package main

import (
	"fmt"
	"slices"
	"strings"
)

// platformValues has the values for each chart of the platform. They only add an annotation to the pods of one workload.
var platformValues = [][2]string{
	{"alertmanager", `{ podAnnotations = local.mark }`},
	{"argo-events", `{ controller = { podAnnotations = local.mark } }`},
	{"argo-workflows", `{ controller = { podAnnotations = local.mark } }`},
	{"bitnami-postgresql", `{ primary = { podAnnotations = local.mark } }`},
	{"bitnami-redis", `{ master = { podAnnotations = local.mark } }`},
	{"descheduler", `{ podAnnotations = local.mark }`},
	{"fluent-bit", `{ podAnnotations = local.mark }`},
	{"grafana", `{ podAnnotations = local.own_mark }`},
	{"nats", `{ podTemplate = { merge = { metadata = { annotations = local.mark } } } }`},
	{"node-feature-discovery", `{ master = { annotations = local.mark } }`},
	{"podinfo", `{ podAnnotations = local.mark }`},
	{"prometheus", `{ server = { podAnnotations = local.mark } }`},
	{"promtail", `{ podAnnotations = local.mark }`},
	{"tempo", `{ podAnnotations = local.mark }`},
	{"traefik", `{ deployment = { podAnnotations = local.mark } }`},
	{"trivy-operator", `{ podAnnotations = local.mark }`},
}

// platform returns the workload with all these charts.
func platform(name string) workload {
	one, all := []string{"-var=suffix=+"}, []string{"-var=suffix=+", "-var=level=debug"}
	w := workload{
		name: name, waits: true,
		groups:  []string{"aquasecurity.github.io", "argoproj.io", "hub.traefik.io", "nfd.k8s-sigs.io", "topology.node.k8s.io", "traefik.io"},
		changes: []step{{changeOne, applying, one}, {laterPlan, planning, one}, {changeAll, applying, all}},
	}
	for _, chart := range platformValues {
		w.releases = append(w.releases, release{name: chart[0], path: "charts/" + chart[0] + "/chart", values: chart[1]})
	}
	return w
}

var platformFigures = []string{
	create, plan, changeOne, laterPlan, changeAll, destroy, cpuOf(create), memoryOf(create), memoryOf(plan), memoryOf(laterPlan),
	privateMemoryOf(create), privateMemoryOf(plan), programSize, state,
}

const platformText = `One configuration installs 16 public charts with their default values and one annotation, ten at a time.
Both resources wait for the pods, which are simulated and ready at once. A relay puts the cluster 40 ms away, and
does not limit the bandwidth. A ratio below 1 means that ` + "`component` needs less than `helm_release` " + helmVersion + `.

- The charts are local: %s.
- The full cluster also has %d CRDs with %d fields each, and %d objects of 1 kB in %d other namespaces.
- The resources take turns. Each run starts with a new namespace, empty caches, and none of the charts' CRDs.
- A change is a plan and an apply. It replaces the annotation, either in grafana or in all charts.
- A plan checks every object for drift, while Helm reads only its release. After an apply, a plan renders nothing.
- CPU time and memory are those of all processes of a provider together, sampled 20 times a second.
- Peak memory includes the mapped pages of the program, which vary with how its file was written. Private memory is the peak without them.
- The state contains the fields of all objects, so that a plan can show which of them change.`

// fullMargin is how much higher a ratio may be in the full cluster.
const fullMargin = 0.1

// platformContest has many different charts in one configuration, in an empty cluster and in a full one.
func platformContest() contest {
	empty := side{platform("Empty cluster"), distances[0], map[string]target{
		create:           ratioAtMost(0.55),
		plan:             ratioAtMost(0.8),
		changeOne:        ratioAtMost(0.8),
		laterPlan:        ratioAtMost(0.8),
		changeAll:        ratioAtMost(0.4),
		destroy:          ratioAtMost(0.6),
		memoryOf(create): ratioAtMost(1.25),
		memoryOf(plan):   ratioAtMost(1.35),
	}}
	full := side{platform("Full cluster"), distances[0], map[string]target{state: amountAtMost(700e3)}}
	full.workload.amongOthers = true
	// This step takes the longest, and only repeats the change of one chart.
	full.workload.changes = slices.DeleteFunc(full.workload.changes, func(s step) bool { return s.figure == changeAll })
	for _, figure := range []string{create, plan, laterPlan, destroy, memoryOf(create)} {
		full.targets[figure] = worseAtMost(fullMargin)
	}
	var charts []string
	for _, chart := range platformValues {
		charts = append(charts, chart[0])
	}
	return contest{
		title: "A platform of 16 charts", figures: platformFigures, sides: []side{empty, full},
		text: fmt.Sprintf(platformText, strings.Join(charts, ", "), teams*kindsPerTeam, fieldsPerKind, 3*teams*objectsPerTeam, teams),
	}
}

// repositoryContest downloads the charts of the platform.
func repositoryContest() contest {
	w := platform("Repository")
	w.published = true
	return contest{
		title: "The platform from a repository", figures: platformFigures, sides: []side{{workload: w, distance: distances[0]}},
		text: "The charts come from a Helm repository that is also 40 ms away. It speaks HTTP, and its index lists only these charts.",
	}
}
