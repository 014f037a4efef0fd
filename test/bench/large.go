package main

// largeContest is the provider's worst case: many objects to check, and no round trips to save.
func largeContest() contest {
	w := monitoringStack
	w.changes = nil
	// The results of the table charts have other steps, so they need another name.
	w.name = "Large chart"
	targets := map[string]target{create: ratioAtMost(1), destroy: ratioAtMost(1), memory: ratioAtMost(1.7)}
	return contest{
		title: "One large chart, without latency",
		text: `The chart is kube-prometheus-stack without its webhooks. The cluster is on the same machine, so there are no
round trips to save. Neither resource waits for pods.`,
		figures: []string{create, plan, destroy, memory, privateMemory},
		sides:   []side{{workload: w, distance: distances[1], targets: targets}},
	}
}
