package helmlib

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestSplit(t *testing.T) {
	// Only Helm 4 keeps the line break at the end of a document.
	for text, byVersion := range map[string]map[int][]string{
		"\n a: 1\n":                 {3: {"a: 1"}, 4: {"a: 1\n"}},
		"a: b --- c":                {3: {"a: b --- c"}, 4: {"a: b --- c"}},
		"---\na: 1\n---\nb: 2\n---": {3: {"a: 1", "b: 2"}, 4: {"a: 1\n", "b: 2\n"}},
	} {
		for version, want := range byVersion {
			if diff := cmp.Diff(want, Of(version).Split(text)); diff != "" {
				t.Errorf("Helm %d, %q:\n%s", version, text, diff)
			}
		}
	}
}

func TestOnlyHelm4IgnoresTheSuffixOfADistribution(t *testing.T) {
	for version, want := range map[int]bool{3: false, 4: true} {
		if got := Of(version).Supports(">=1.29.0", "v1.30.1-gke.5"); got != want {
			t.Errorf("Helm %d: got %v", version, got)
		}
	}
}

func TestNoStepChangesTheResultOfAnEarlierOne(t *testing.T) {
	for _, version := range []int{3, 4} {
		chart, err := Of(version).Load([]File{
			{"Chart.yaml", []byte(`{apiVersion: v2, name: shop, version: 1.0.0, keywords: [b, a]}`)},
			{"values.yaml", []byte(`db: {user: default}`)},
			{"templates/a.yaml", []byte(`{{ .Values.db.user }} {{ .Chart.Keywords }}{{ $_ := set .Values.db "user" "changed" }}{{ $_ := sortAlpha .Chart.Keywords }}`)},
		})
		if err != nil {
			t.Fatal(err)
		}
		for _, c := range []struct {
			values map[string]any
			want   string
		}{{map[string]any{"db": map[string]any{"user": "given"}}, "given [b a]"}, {nil, "default [b a]"}} {
			configured, err := chart.Configure(c.values)
			if err != nil {
				t.Fatal(err)
			}
			for range 2 {
				got, err := configured.Evaluate(Release{Name: "web", KubeVersion: "v1.30.0"}, nil, nil)
				if err != nil || got["shop/templates/a.yaml"] != c.want {
					t.Errorf("Helm %d: got %q, %v; want %q", version, got, err, c.want)
				}
			}
		}
	}
}

func TestPathsOfCRDsHaveSlashes(t *testing.T) {
	for _, version := range []int{3, 4} {
		chart, err := Of(version).Load([]File{
			{"Chart.yaml", []byte(`{apiVersion: v2, name: shop, version: 1.0.0}`)},
			{"crds/a.yaml", nil},
			{"charts/db/Chart.yaml", []byte(`{apiVersion: v2, name: db, version: 1.0.0}`)},
			{"charts/db/crds/b.yaml", nil},
		})
		if err != nil {
			t.Fatal(err)
		}
		configured, err := chart.Configure(nil)
		if err != nil {
			t.Fatal(err)
		}
		got := mapped(configured.CRDs, func(crd File) string { return crd.Name })
		if diff := cmp.Diff([]string{"shop/crds/a.yaml", "shop/charts/db/crds/b.yaml"}, got); diff != "" {
			t.Errorf("Helm %d:\n%s", version, diff)
		}
	}
}
