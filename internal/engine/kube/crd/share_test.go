package crd

import (
	"math/rand/v2"
	"reflect"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// drawnPart draws from few values that look alike, so that most parts repeat, or nearly do.
func drawnPart(random *rand.Rand, depth int) any {
	scalars := []any{nil, false, true, int64(0), int64(1), 0.0, 1.0, "", "0", "a", "b"}
	switch choice := random.IntN(3); {
	case depth == 0 || choice == 0:
		return scalars[random.IntN(len(scalars))]
	case choice == 1:
		list := []any{}
		for range random.IntN(3) {
			list = append(list, drawnPart(random, depth-1))
		}
		return list
	}

	fields := map[string]any{}
	for range random.IntN(3) {
		fields[string('a'+random.Int32N(3))] = drawnPart(random, depth-1)
	}
	return fields
}

func TestSharingChangesNoValue(t *testing.T) {
	for _, seed := range testneed.Seeds(20, 1, 2) {
		random := rand.New(rand.NewPCG(seed, 0))
		known := partsByHash{}
		for range 5000 {
			want := drawnPart(random, 3)
			got, _ := known.add(runtime.DeepCopyJSONValue(want))
			if diff := cmp.Diff(want, got); diff != "" {
				t.Fatalf("seed %d: %s", seed, diff)
			}
		}
		if err := known.check(); err != nil {
			t.Errorf("seed %d: %v", seed, err)
		}
	}
}

func TestOnlyTheSchemasOfCRDsAreShared(t *testing.T) {
	memoryOf := func(apiVersion string) reflect.Value {
		version := map[string]any{"schema": map[string]any{"openAPIV3Schema": map[string]any{"type": "object"}}}
		Share(&unstructured.Unstructured{Object: map[string]any{
			"apiVersion": apiVersion,
			"kind":       Kind.Kind,
			"spec":       map[string]any{"versions": []any{version}},
		}})
		return reflect.ValueOf(version["schema"])
	}

	first := memoryOf(Kind.Group + "/v1")
	if second := memoryOf(Kind.Group + "/v1"); first.UnsafePointer() != second.UnsafePointer() {
		t.Error("two equal schemas have their own memory")
	}
	if other := memoryOf("shop.example/v1"); first.UnsafePointer() == other.UnsafePointer() {
		t.Error("a custom resource shares the schema of a CRD")
	}
}

func TestAChangedPartIsFound(t *testing.T) {
	known := partsByHash{}
	size := map[string]any{"type": "integer"}
	known.add(map[string]any{"size": size})

	size["minimum"] = int64(1)
	if known.check() == nil {
		t.Error("the check passes")
	}
}
