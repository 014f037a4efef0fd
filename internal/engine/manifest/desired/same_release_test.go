package desired

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

func TestValuesOfAReleaseWithFiles(t *testing.T) {
	type values = map[string]any
	files := []string{"large.yaml"}
	merged := values{"size": int64(30000000), "level": "warn"}
	in := &inputs.Set{Values: merged, Defaults: values{"replicas": 1.0}}
	for name, test := range map[string]struct {
		files           []string
		defaults, given values
		want            bool
	}{
		"Helm has the file among the values": {files, values{"size": 1.0}, merged, true},
		"Flux has it among the defaults":     {files, values{"size": 3e7}, values{"level": "warn"}, true},
		"the release never had it":           {files, values{"size": 1.0}, values{"level": "warn"}, false},
		"a packaged file is left out":        {files, values{"size": 3e7, "replicas": 3.0}, values{"level": "warn"}, false},
		"another value differs":              {files, values{"size": 3e7}, values{"level": "info"}, false},
		"defaults count only with files":     {nil, values{"size": 3e7}, values{"level": "warn"}, false},
	} {
		c := component.Component{Content: component.Content{ValuesFiles: test.files}}
		packaged := jsonvalue.Merge(in.Defaults, test.defaults)
		release := &record.Record{ReleaseDefaults: packaged, ReleaseInput: test.given, ReleaseValues: ValuesDigest(test.given)}
		if got := HasReleaseValues(c, in, release); got != test.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestVersionOfAReleaseWithFiles(t *testing.T) {
	withFiles := component.Component{Content: component.Content{ValuesFiles: []string{"large.yaml"}}}
	for released, want := range map[string]bool{"1.2.3": true, "1.2.3+4": true, "1.2.30+4": false, "1.2.3-rc1+4": false} {
		release := &record.Record{Artifact: record.Artifact{Revision: released}}
		if got := HasReleaseVersion(withFiles, "1.2.3", release); got != want {
			t.Errorf("%s: got %v", released, got)
		}
		if got := HasReleaseVersion(component.Component{}, "1.2.3", release); got != (released == "1.2.3") {
			t.Errorf("%s without files: got %v", released, got)
		}
	}
}

func TestWhenAComponentIsTheSameAsItsRelease(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*Request)
		want   bool
	}{
		"chart and values are the same":  {func(*Request) {}, true},
		"neither has values":             {func(r *Request) { r.Inputs.Values, r.Record.ReleaseValues = map[string]any{}, ValuesDigest(nil) }, true},
		"the chart has another version":  {func(r *Request) { r.Record.Artifact.Revision = "0.9.0" }, false},
		"a value differs":                {func(r *Request) { r.Inputs.Values["a"] = 2 }, false},
		"the last upgrade has failed":    {func(r *Request) { r.Record.ReleaseOutdated = true }, false},
		"the takeover has already begun": {func(r *Request) { r.Record.Reason = "" }, false},
	} {
		req := updateOf(&record.Record{Release: &record.Release{}, Reason: record.StatusHelmRelease, Artifact: record.Artifact{Revision: "1.0.0"}})
		req.Inputs.Values = map[string]any{"a": 1}
		req.Record.ReleaseValues = ValuesDigest(req.Inputs.Values)
		c.change(&req)
		if got := req.IsSameRelease(&Rendered{Artifact: component.Artifact{Revision: "1.0.0"}}); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichTargetsDifferFromTheRelease(t *testing.T) {
	type values = map[string]any
	for name, c := range map[string]struct {
		target          string
		ofRelease, ours values
		want            int
	}{
		"the value differs":       {"a", values{"a": "x"}, values{"a": "z"}, 1},
		"only another one does":   {"a", values{"a": "x", "b": "x"}, values{"a": "x", "b": "z"}, 0},
		"the release lacks it":    {"a", values{}, values{"a": "z"}, 0},
		"an optional one is gone": {"a", values{"a": "x"}, values{}, 0},
		"there is no target":      {"", values{"a": "x"}, values{"a": "z"}, 0},
	} {
		comp := component.Component{Content: component.Content{ValuesFrom: []component.Reference{{TargetPath: c.target}}}}
		if got := ChangedTargets(comp, &inputs.Set{Values: c.ours}, &record.Record{ReleaseInput: c.ofRelease}); len(got) != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}
