package engine_test

import (
	"go/scanner"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// With its default values, no public chart causes a mask in our own wording, in an image or in the name of an object.
func TestCorpusMasksNoWords(t *testing.T) {
	builds, wording := corpusBuilds(t), ownWording(t)
	t.Parallel()
	for _, build := range builds {
		if _, isChart := build.source.(source.HelmChart); !isChart || !strings.HasSuffix(build.name, " default") {
			continue
		}
		t.Run(build.name, func(t *testing.T) {
			e := engine.Offline(engine.Options{})
			c := component.Component{Namespace: "demo", Name: "demo", Content: component.Content{
				Defaults: componentDefaults(), Source: build.source, Values: build.values,
			}}
			p, err := e.Plan(t.Context(), c, nil, plan.Options{})
			if err != nil {
				t.Fatal(err)
			}
			var shown []string
			for key, text := range p.Preview.Planned.Objects {
				content, _ := object.DecodeCanonical(text)
				shown = append(shown, key)
				for at, image := range jsonvalue.Texts(content) {
					if at[len(at)-1] == "image" {
						shown = append(shown, image)
					}
				}
			}
			for _, text := range slices.Concat(wording, shown) {
				if got := e.Access().Clean(text); strings.Count(got, redact.Redacted) > strings.Count(text, redact.Redacted) {
					t.Errorf("a message would read %q", got)
				}
			}
			for _, text := range shown {
				if p.Preview.Privacy().RepeatsSecret(text) {
					t.Errorf("the details would hide %q", text)
				}
			}
		})
	}
}

// ownWording returns the texts of several words in the code of the product.
func ownWording(t *testing.T) []string {
	t.Helper()
	var texts []string
	err := filepath.WalkDir(filepath.Join("..", "..", "internal"), func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		code, err := os.ReadFile(path)
		var s scanner.Scanner
		s.Init(token.NewFileSet().AddFile(path, -1, len(code)), code, nil, 0)
		for _, kind, literal := s.Scan(); kind != token.EOF; _, kind, literal = s.Scan() {
			if text, _ := strconv.Unquote(literal); kind == token.STRING && strings.Contains(text, " ") {
				texts = append(texts, text)
			}
		}
		return err
	})
	if err != nil || len(texts) == 0 {
		t.Fatalf("found %d texts: %v", len(texts), err)
	}
	slices.Sort(texts)
	return slices.Compact(texts)
}
