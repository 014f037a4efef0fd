package provider

import (
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/test/support/tfvalue"
)

// keysOfSource are the keys that the manual lists.
var keysOfSource = strings.Fields(`
	files directory
	helm_chart helm_chart.path helm_chart.repository helm_chart.name helm_chart.version
	helm_chart.verify helm_chart.verify.cosign_key helm_chart.verify.keyring
	http http.url http.digest http.headers http.digest_header http.revision_header
	oci oci.url oci.digest oci.tag oci.version oci.media_type oci.verify oci.verify.cosign_key
	git git.url git.branch git.tag git.commit git.version git.submodules
	blueprint blueprint.namespace blueprint.name blueprint.digest
	bucket bucket.endpoint bucket.bucket bucket.prefix bucket.region
	flux flux.kind flux.namespace flux.name`)

const misplacedSecret = "quiet-otter-4711"

// sourceWith returns a source that has a value at a path, such as "git.tag".
func sourceWith(at string, value any) attributes {
	name, rest, isNested := strings.Cut(at, ".")
	if isNested {
		return attributes{name: sourceWith(rest, value)}
	}
	return attributes{name: value}
}

// sharedServer answers all validations, because a new one builds its schemas again.
var sharedServer = sync.OnceValue(Server("test", &Shutdown{}))

// sourceErrors returns what terraform validate says about a source. The resource and component_render must agree.
func sourceErrors(t *testing.T, source any) (said string, hasPath bool) {
	t.Helper()
	configOf := func(kind tftypes.Type) *tfprotov6.DynamicValue {
		config, err := tfprotov6.NewDynamicValue(kind, tfvalue.Raw(t, kind, attributes{"name": "web", "namespace": "shop", "source": source}))
		if err != nil {
			t.Fatal(err)
		}
		return &config
	}
	server := sharedServer()
	ofResource, err := server.ValidateResourceConfig(t.Context(), &tfprotov6.ValidateResourceConfigRequest{
		TypeName: "component",
		Config:   configOf(componentSchema().Type().TerraformType(t.Context())),
	})
	if err != nil {
		t.Fatal(err)
	}
	ofRender, err := server.ValidateDataResourceConfig(t.Context(), &tfprotov6.ValidateDataResourceConfigRequest{
		TypeName: "component_render",
		Config:   configOf(renderSchema().Type().TerraformType(t.Context())),
	})
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(ofResource.Diagnostics, ofRender.Diagnostics); diff != "" {
		t.Errorf("component_render differs: %s", diff)
	}

	for _, d := range ofResource.Diagnostics {
		if d.Severity != tfprotov6.DiagnosticSeverityError {
			t.Errorf("%q is no error", d.Summary)
		}
		said += d.Summary + ": " + strings.Join(strings.Fields(d.Detail), " ") + "\n"
		hasPath = hasPath || d.Attribute != nil
	}
	return said, hasPath
}

// expectUnknownKey checks that a source is refused with some phrases, and without its values. Terraform would print
// those for an error with a path.
func expectUnknownKey(t *testing.T, source attributes, phrases ...string) {
	t.Helper()
	said, hasPath := sourceErrors(t, source)
	for _, phrase := range phrases {
		if !strings.Contains(said, phrase) {
			t.Errorf("the errors for %v lack %q:\n%s", source, phrase, said)
		}
	}
	if hasPath || strings.Contains(said, misplacedSecret) {
		t.Errorf("the errors for %v print a value:\n%s", source, said)
	}
}

// splitKey returns the path of a key's parent, which ends with a dot unless it is empty, and the key's name.
func splitKey(at string) (parent, name string) {
	cut := strings.LastIndex(at, ".") + 1
	return at[:cut], at[cut:]
}

// objectsOfSource returns the keys that have keys of their own.
func objectsOfSource() []string {
	return slices.DeleteFunc(slices.Clone(keysOfSource), func(key string) bool {
		return !slices.ContainsFunc(keysOfSource, func(other string) bool { return strings.HasPrefix(other, key+".") })
	})
}

func TestTheseTestsKnowEachKeyOfSource(t *testing.T) {
	var keys []string
	var collect func(prefix string, table schema.SingleNestedAttribute)
	collect = func(prefix string, table schema.SingleNestedAttribute) {
		for name, attribute := range table.Attributes {
			keys = append(keys, prefix+name)
			children, _ := attribute.(schema.SingleNestedAttribute)
			collect(prefix+name+".", children)
		}
	}
	collect("", SourceKeys())

	if diff := cmp.Diff(slices.Sorted(slices.Values(keysOfSource)), slices.Sorted(slices.Values(keys))); diff != "" {
		t.Error(diff)
	}
}

func TestEachMisspeltKeyOfSourceIsRefused(t *testing.T) {
	for _, key := range keysOfSource {
		parent, name := splitKey(key)
		last := len(name) - 1
		for _, typo := range []string{name + name[last:], name[:last], strings.ToUpper(name[:1]) + name[1:]} {
			if slices.Contains(component.Arguments, typo) {
				continue // It counts as misplaced.
			}
			phrases := []string{"Unknown key source." + parent + typo + ":"}
			if len(typo) > 2 {
				phrases = append(phrases, "Did you mean "+name+"?")
			}
			expectUnknownKey(t, sourceWith(parent+typo, misplacedSecret), phrases...)
		}
	}
}

func TestEachKeyOfSourceIsRefusedALevelHigher(t *testing.T) {
	for _, key := range keysOfSource {
		parent, name := splitKey(key)
		if parent == "" {
			// Terraform refuses the key beside source, unless the resource has such an argument.
			if _, isArgument := componentSchema().Attributes[name]; isArgument {
				t.Errorf("%s is also valid beside source", name)
			}
			continue
		}

		above, parentName := splitKey(strings.TrimSuffix(parent, "."))
		if name == parentName {
			expectUnknownKey(t, sourceWith(name, misplacedSecret), "Invalid source."+name+": The value must be an object.")
			continue
		}

		level := attributes{parentName: attributes{}, name: misplacedSecret}
		if above != "" {
			level = sourceWith(strings.TrimSuffix(above, "."), level)
		}
		expectUnknownKey(t, level, "Unknown key source."+above+name+": Set "+name+" in source."+strings.TrimSuffix(parent, "."))
	}
}

func TestEachKeyOfSourceIsRefusedALevelLower(t *testing.T) {
	for _, key := range keysOfSource {
		parent, name := splitKey(key)
		// Flux has such a level.
		expectUnknownKey(t, sourceWith(parent+"spec."+name, misplacedSecret), "Unknown key source."+parent+"spec:", name)

		for _, below := range objectsOfSource() {
			if itsParent, _ := splitKey(below); itsParent != parent || slices.Contains(keysOfSource, below+"."+name) {
				continue
			}
			place := "in source." + strings.TrimSuffix(parent, ".")
			if parent == "" {
				place = "directly in source"
			}
			expectUnknownKey(t, sourceWith(below+"."+name, misplacedSecret),
				"Unknown key source."+below+"."+name+": Set "+name+" "+place)
		}
	}
}

func TestEachArgumentIsRefusedInsideSource(t *testing.T) {
	arguments := slices.Concat(
		slices.Collect(maps.Keys(componentSchema().Blocks)),
		slices.DeleteFunc(slices.Collect(maps.Keys(componentSchema().Attributes)), func(name string) bool {
			attribute := componentSchema().Attributes[name]
			return attribute.IsComputed() && !attribute.IsOptional()
		}),
	)
	for _, name := range arguments {
		for _, key := range []string{name, "helm_chart." + name, "git." + name} {
			if !slices.Contains(keysOfSource, key) {
				expectUnknownKey(t, sourceWith(key, misplacedSecret), "Unknown key source."+key+": Set "+name, "beside source.")
			}
		}
	}
}

func TestAdviceOnAnUnknownKey(t *testing.T) {
	for want, source := range map[string]attributes{
		"Did you mean version? The keys of source.helm_chart are: name, path, repository, verify, version.": sourceWith(
			"helm_chart.vresion", tfvalue.Unknown{}),
		"Did you mean name? It is what helm_release calls chart.": sourceWith("helm_chart.chart", "web"),
		"Did you mean skip_crds? Set it beside source.":           sourceWith("helm_chart.skip_crd", "true"),
		"Set name in source.helm_chart, or beside source.":        {"name": "web", "helm_chart": attributes{}, "flux": nil},
		"Set path in source.helm_chart, or beside source.":        {"path": "./chart"},
		"Set path beside source. The keys":                        {"path": "web", "directory": "."},
		"source.git.ref: The keys of source.git are: branch,":     sourceWith("git.ref", "main"),
		`Invalid source.files["a.yaml"]: The value must be a string.`: {
			"files": attributes{"a.yaml": attributes{"kind": misplacedSecret}},
		},
		"Invalid source.git.submodules: The value must be true or false.": sourceWith("git.submodules", misplacedSecret),
	} {
		expectUnknownKey(t, source, want)
	}
}

func TestWhichFormsOfASourceAreAccepted(t *testing.T) {
	unknown := tfvalue.Unknown{}
	for name, source := range map[string]any{
		"generated configuration has null keys": attributes{
			"values": nil, "git": nil, "helm_chart": attributes{"path": "./chart", "chart": nil, "skip_crds": nil},
		},
		"a conditional makes a map of the chart":  attributes{"helm_chart": map[string]any{"path": "./chart"}},
		"a conditional makes a map of the source": map[string]any{"directory": "./web"},
		"a conditional makes a text of a boolean": attributes{"git": map[string]any{"url": "git@a:b", "tag": "v1", "submodules": "true"}},
		"a boolean":                                attributes{"git": attributes{"url": "git@a:b", "tag": "v1", "submodules": true}},
		"a version is a number":                    attributes{"helm_chart": attributes{"name": "web", "version": 2}},
		"files are a map":                          attributes{"files": map[string]any{"a.yaml": ""}},
		"a file has the name of an argument":       attributes{"files": attributes{"values": ""}},
		"the source is unknown":                    unknown,
		"the chart is unknown":                     attributes{"helm_chart": unknown},
		"a required key and the files are unknown": attributes{"git": attributes{"url": unknown, "tag": unknown}, "files": unknown},
	} {
		if said, _ := sourceErrors(t, source); said != "" {
			t.Errorf("%s: %s", name, said)
		}
	}
}
