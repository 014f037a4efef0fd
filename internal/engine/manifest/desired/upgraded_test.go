package desired

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestWhichDigestsOfAnEarlierVersionStay(t *testing.T) {
	key := []byte("key")
	applied := wantWith(aDeployment, "spec: {replicas: 2, image: a}")
	inventory := []record.Item{{Key: aDeployment, Digest: record.StampWith(key, applied.Digest)}}
	for name, c := range map[string]struct {
		spec  string
		rec   *record.Record
		stays bool
	}{
		"the manifest is the same": {"{replicas: 2, image: a}", &record.Record{Key: key, Inventory: inventory}, true},
		"the image has changed":    {"{replicas: 2, image: b}", &record.Record{Key: key, Inventory: inventory}, false},
		"the object is new":        {"{replicas: 2, image: a}", &record.Record{Key: key}, false},
		"the record is lost":       {"{replicas: 2, image: a}", nil, false},
	} {
		want := wantWith(aDeployment, "spec: "+c.spec)
		ignoreNewly(want, object.Replicas, object.Replicas)
		if err := setDigests(want); err != nil || len(want.Ignored) != 1 {
			t.Fatal(want.Ignored, err)
		}

		expected := want.Digest
		if c.stays {
			expected = applied.Digest
		}
		if got := renderedWith(want).withRecordedDigests(c.rec).Wants[0].Digest; got != expected {
			t.Errorf("%s: got %s, want %s", name, got, expected)
		}
	}
}
