package judge

import "testing"

func TestPrivilegesOfAnOverview(t *testing.T) {
	const (
		create   = "Overview: 1 to create\nImages: Pod agent: tool:1 (new)\n"
		update   = "Overview: 1 to update\nChanged: Pod agent: hostPID\n"
		both     = "Privileges: Pod agent: hostPID, capability BPF"
		powerful = "spec: {hostPID: true, containers: [{name: a, image: 'tool:1', securityContext: {capabilities: {add: [BPF, KILL]}}}]}"
		gains    = "KEY: .spec.hostPID: (none) -> true"
	)
	created := entryFrom("", "created (2)")
	creating := func(lines, finding string) story {
		return story{changes: created, overview: create + lines, writes: "c", after: powerful, finding: finding}
	}
	updating := func(details, lines, finding string) story {
		return story{
			changes: updated, details: details, overview: update + lines, writes: "u", finding: finding,
			before: "spec: {hostIPC: true}", after: "spec: {hostIPC: true, hostPID: true}",
		}
	}
	play(t, "Pod/shop/agent", map[string]story{
		"a new pod has them":         creating(both, ""),
		"they share a line":          creating("Privileges: Pod other: hostIPC; Pod agent: hostPID, capability BPF", ""),
		"they are counted":           creating("Privileges:\n  Pod other: hostIPC\n  and 1 more", ""),
		"one is omitted":             creating("Privileges: Pod agent: hostPID", "has gained capability BPF"),
		"one is invented":            creating(both+", privileged", "gains privileged, but it lacks that"),
		"an update names it":         updating(gains, "Privileges: Pod agent: hostPID", ""),
		"an update omits it":         updating(gains, "", "has gained hostPID"),
		"an unchanged one is named":  updating(gains, "Privileges: Pod agent: hostPID, hostIPC", "gains hostIPC, but it had that before"),
		"a masked one needs no line": updating("KEY: .spec.hostPID: (none) -> (sensitive, v1)", "", ""),
	})
}
