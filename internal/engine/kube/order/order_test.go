package order

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// nodes reads lines such as "2 ConfigMap/n/a: ConfigMap/n/b ConfigMap/n/c": a rank, an object, and
// what it depends on.
func nodes(t *testing.T, text string) []Node {
	t.Helper()
	id := func(text string) object.ID {
		parsed, err := object.ParseID(text)
		if err != nil {
			t.Fatal(err)
		}
		return parsed
	}
	var all []Node
	for line := range strings.Lines(strings.TrimSpace(text)) {
		own, needed, _ := strings.Cut(strings.TrimSpace(line), ":")
		node := Node{Rank: int(own[0] - '0'), ID: id(own[2:])}
		if node.ID.Name == "brokers.example.org" {
			node.Defines = schema.GroupKind{Group: "example.org", Kind: "Broker"}
		}
		for name := range strings.FieldsSeq(needed) {
			node.DependsOn = append(node.DependsOn, id(name))
		}
		all = append(all, node)
	}
	return all
}

func TestTurns(t *testing.T) {
	type turns = map[string]Turn
	for name, c := range map[string]struct {
		nodes            string
		created, deleted turns
	}{
		"without dependencies, the kinds decide": {
			nodes:   "0 Namespace/n\n3 ConfigMap/n/a\n5 Pod/n/p",
			created: turns{"Namespace/n": {0, 0}, "ConfigMap/n/a": {3, 0}, "Pod/n/p": {5, 0}},
			deleted: turns{"Namespace/n": {0, 0}, "ConfigMap/n/a": {3, 0}, "Pod/n/p": {5, 0}},
		},
		"an object comes after those that it depends on, and the others keep their turn": {
			nodes:   "3 ConfigMap/n/a: Pod/n/p\n3 ConfigMap/n/b: ConfigMap/n/a\n3 ConfigMap/n/c\n5 Pod/n/p: ConfigMap/n/c",
			created: turns{"ConfigMap/n/a": {5, 2}, "ConfigMap/n/b": {5, 3}, "ConfigMap/n/c": {3, 0}, "Pod/n/p": {5, 1}},
			deleted: turns{"ConfigMap/n/a": {3, 1}, "ConfigMap/n/b": {3, 0}, "ConfigMap/n/c": {5, 1}, "Pod/n/p": {5, 0}},
		},
		"a type and a namespace stay with their content": {
			nodes: "2 CustomResourceDefinition.apiextensions.k8s.io/brokers.example.org\n5 Broker.example.org/n/b\n1 Pod/n/p: Broker.example.org/n/b\n0 Namespace/n: ConfigMap/m/a\n3 ConfigMap/m/a",
			created: turns{
				"CustomResourceDefinition.apiextensions.k8s.io/brokers.example.org": {2, 0}, "Broker.example.org/n/b": {5, 0}, "Pod/n/p": {5, 1},
				"Namespace/n": {3, 1}, "ConfigMap/m/a": {3, 0},
			},
			deleted: turns{
				"CustomResourceDefinition.apiextensions.k8s.io/brokers.example.org": {5, 1}, "Broker.example.org/n/b": {5, 0}, "Pod/n/p": {1, 0},
				"Namespace/n": {5, 1}, "ConfigMap/m/a": {5, 2},
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			for _, side := range []struct {
				want turns
				got  map[object.ID]Turn
			}{{c.created, Turns(nodes(t, c.nodes))}, {c.deleted, DeletionTurns(nodes(t, c.nodes))}} {
				got := turns{}
				for id, turn := range side.got {
					got[id.String()] = turn
				}
				if diff := cmp.Diff(side.want, got); diff != "" {
					t.Error(diff)
				}
			}
		})
	}
}

func TestCycle(t *testing.T) {
	for text, want := range map[string]string{
		"0 Pod/n/a: Pod/n/b\n0 Pod/n/b: Pod/n/c\n0 Pod/n/c":          "",
		"0 Pod/n/a: Pod/n/b\n0 Pod/n/b: Pod/n/c\n0 Pod/n/c: Pod/n/b": "Pod/n/b Pod/n/c Pod/n/b",
		"0 Pod/n/a: Pod/n/a":                        "Pod/n/a Pod/n/a",
		"0 Namespace/n: Pod/n/a\n0 Pod/n/a":         "Namespace/n Pod/n/a Namespace/n",
		"0 Pod/n/a: Pod/other/x\n0 Pod/n/b:Pod/n/a": "",
	} {
		var names []string
		for _, id := range Cycle(nodes(t, text)) {
			names = append(names, id.String())
		}
		if got := strings.Join(names, " "); got != want {
			t.Errorf("%s\nhas the cycle %q, want %q", text, got, want)
		}
	}
}
