package main

import (
	"context"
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
func platform(name string, published bool) workload {
	one, all := []string{"-var=suffix=+"}, []string{"-var=suffix=+", "-var=level=debug"}
	w := workload{
		name: name, published: published,
		groups:  []string{"aquasecurity.github.io", "argoproj.io", "hub.traefik.io", "nfd.k8s-sigs.io", "topology.node.k8s.io", "traefik.io"},
		changes: []step{{changeOne, applying, one}, {changeAll, applying, all}, {laterPlan, planning, all}},
	}
	for _, chart := range platformValues {
		w.releases = append(w.releases, release{name: chart[0], path: "charts/" + chart[0] + "/chart", values: chart[1]})
	}
	return w
}

var (
	platforms = []workload{platform("Local charts", false), platform("Repository", true)}
	// platformFigures are the rows of the table.
	platformFigures = []string{create, plan, changeOne, changeAll, laterPlan, destroy, memoryOf(create), memoryOf(plan), memoryOf(laterPlan)}
	// platformTargets are the highest ratios to helm_release for local charts.
	platformTargets = map[string]float64{create: 0.7, plan: 1, changeOne: 0.8, changeAll: 0.4, memoryOf(plan): 2, memoryOf(create): 2}
)

// measurePlatform compares the provider with helm_release for many different charts in one configuration.
func (b *bench) measurePlatform(ctx context.Context) (table, error) {
	var pairs []pair
	for _, w := range platforms {
		p, err := b.compare(ctx, w, distances[0])
		if err != nil {
			return table{}, err
		}
		pairs = append(pairs, p)
	}
	return platformTable(pairs[0], pairs[1]), nil
}

const platformText = `One configuration installs 16 public charts with their default values and one annotation, ten at a time.
The cluster is 40 ms away, and neither resource waits for pods. A ratio below 1 means that ` + "`component`" + ` needs
less than ` + "`helm_release` " + helmVersion + `.

- The charts are %s.
- For the columns "Repository", they come from a Helm repository that is also 40 ms away. It speaks HTTP, and
  its index lists only these charts.
- A change is a plan and an apply. It replaces the annotation, either in grafana or in all charts.
- The first plan follows the create. It renders most charts again, because others have added CRDs since their
  installation. The later plan follows the changes, and renders nothing.
- The memory is the peak of all processes of a provider together, sampled 20 times a second.`

func platformTable(local, published pair) table {
	var charts []string
	for _, chart := range platformValues {
		charts = append(charts, chart[0])
	}
	t := table{
		title: "A platform of 16 charts", text: fmt.Sprintf(platformText, strings.Join(charts, ", ")), labels: 1,
		header: []string{"", "Local charts: component", "helm_release", "Ratio", "Target", "Repository: component", "helm_release", "Ratio"},
	}
	group := barGroup{title: "16 charts, cluster 40 ms away", panels: []string{"Local charts", "Helm repository, 40 ms away"}}
	for _, figure := range platformFigures {
		if local.helm[figure] == 0 {
			continue // Only Linux tells the memory.
		}
		var target string
		if most, exists := platformTargets[figure]; exists {
			target = budget(fmt.Sprint(most), local.ratio(figure) <= most)
		}
		t.rows = append(t.rows, slices.Concat([]string{figure}, local.cells(figure), []string{target}, published.cells(figure)))
		if !isMemory(figure) {
			group.rows = append(group.rows, barsOf(figure, local, published))
		}
	}
	t.plot = []barGroup{group}
	t.losses = slices.Concat(local.losses("Platform with local charts", platformFigures), published.losses("Platform from a repository", platformFigures))
	return t
}
