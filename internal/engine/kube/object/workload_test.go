package object

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

func TestStrategyOf(t *testing.T) {
	for spec, test := range map[string]struct {
		kind     string
		want     Strategy
		rollsOut bool
	}{
		`{}`:                                     {"Deployment", Strategy{}, true},
		`{"replicas":1}`:                         {"ReplicaSet", Strategy{}, false},
		`{"paused":true}`:                        {"Deployment", Strategy{Paused: true}, false},
		`{"updateStrategy":{"type":"OnDelete"}}`: {"DaemonSet", Strategy{OnDelete: true}, false},
		`{"updateStrategy":{"rollingUpdate":{"partition":2}}}`: {"StatefulSet", Strategy{Partition: 2}, true},
	} {
		content, err := DecodeCanonical(`{"apiVersion":"apps/v1","kind":"` + test.kind + `","spec":` + spec + `}`)
		if err != nil {
			t.Fatal(err)
		}
		if got := StrategyOf(content); got != test.want || RollsOut(content) != test.rollsOut {
			t.Errorf("%s: got %+v, and RollsOut is %v", spec, got, RollsOut(content))
		}
	}
}

func TestOwnsPodComparesAKnownUID(t *testing.T) {
	pod := &metav1.ObjectMeta{OwnerReferences: []metav1.OwnerReference{{Kind: "StatefulSet", Name: "db", UID: "former", Controller: new(true)}}}
	for uid, want := range map[types.UID]bool{"": true, "former": true, "recreated": false} {
		if got := OwnsPod(ID{Group: "apps", Kind: "StatefulSet", Name: "db"}, uid, pod); got != want {
			t.Errorf("UID %q: got %v", uid, got)
		}
	}
}
