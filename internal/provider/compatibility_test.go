package provider_test

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/kubewave/terraform-provider-component/internal/provider"
)

var extend = flag.Bool("extend", false, "add new attributes, blocks, functions and flags to "+promisedFile)

// promisedFile lists everything that a configuration or a script may use.
const promisedFile = "testdata/promised.txt"

// A surface says for each name what users rely on: the type, and properties such as "optional".
type surface map[string][]string

func TestCompatibility(t *testing.T) {
	text, err := os.ReadFile(promisedFile)
	if err != nil {
		t.Fatal(err)
	}
	promised, today := parseSurface(string(text)), schemaSurface(t)
	today.addFlags(t)
	if broken := today.breaks(promised); len(broken) > 0 {
		t.Fatalf("existing configurations would stop working. Add and deprecate instead:\n%s", strings.Join(broken, "\n"))
	}
	if *extend {
		if err := os.WriteFile(promisedFile, []byte(today.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	} else if diff := cmp.Diff(promised, today); diff != "" {
		t.Errorf("to promise these additions, run go test ./internal/provider -run TestCompatibility -extend\n%s", diff)
	}
}

func TestBreakingChanges(t *testing.T) {
	const kept = "r block\nr.name String required\n"
	promised := parseSurface(kept + "r.path String optional public\n")
	for name, c := range map[string]struct {
		today  string
		breaks bool
	}{
		"an attribute disappears":        {kept, true},
		"an attribute changes its type":  {kept + "r.path Bool optional public", true},
		"an attribute becomes required":  {kept + "r.path String required public", true},
		"an attribute becomes sensitive": {kept + "r.path String optional", true},
		"a new attribute is required":    {promised.String() + "r.new String required", true},
		"a new attribute is optional":    {promised.String() + "r.new String optional", false},
		"a new block requires something": {promised.String() + "r.new block\nr.new.name String required", false},
		"an attribute becomes optional":  {strings.ReplaceAll(promised.String(), "required", "optional"), false},
	} {
		if broken := parseSurface(c.today).breaks(promised); (len(broken) > 0) != c.breaks {
			t.Errorf("%s: %q", name, broken)
		}
	}
}

// breaks returns the promises that the surface does not keep.
func (s surface) breaks(promised surface) []string {
	var broken []string
	for name, properties := range promised {
		for _, property := range properties {
			relaxed := property == "required" && slices.Contains(s[name], "optional")
			if !relaxed && !slices.Contains(s[name], property) {
				broken = append(broken, fmt.Sprintf("%s was %v, and is now %v", name, properties, s[name]))
				break
			}
		}
	}
	for name, properties := range s {
		parent := strings.TrimSuffix(name, filepath.Ext(name))
		if promised[name] == nil && promised[parent] != nil && slices.Contains(properties, "required") {
			broken = append(broken, name+" is new and required")
		}
	}
	slices.Sort(broken)
	return broken
}

func parseSurface(text string) surface {
	s := surface{}
	for line := range strings.Lines(text) {
		if words := strings.Fields(line); len(words) > 0 {
			s[words[0]] = words[1:]
		}
	}
	return s
}

func (s surface) String() string {
	var text strings.Builder
	for _, name := range slices.Sorted(maps.Keys(s)) {
		fmt.Fprintln(&text, name, strings.Join(s[name], " "))
	}
	return text.String()
}

// schemaSurface returns what the provider tells Terraform about itself.
func schemaSurface(t *testing.T) surface {
	t.Helper()
	server := provider.Server("test", &provider.Shutdown{})()
	all, err := server.GetProviderSchema(t.Context(), &tfprotov6.GetProviderSchemaRequest{})
	if err != nil {
		t.Fatal(err)
	}
	identities, err := server.GetResourceIdentitySchemas(t.Context(), &tfprotov6.GetResourceIdentitySchemasRequest{})
	if err != nil {
		t.Fatal(err)
	}
	s := surface{}
	s.addBlock("provider", "block", all.Provider.Block)
	for kind, schemas := range map[string]map[string]*tfprotov6.Schema{
		"resource": all.ResourceSchemas, "data": all.DataSourceSchemas, "list": all.ListResourceSchemas, "ephemeral": all.EphemeralResourceSchemas,
	} {
		for name, schema := range schemas {
			s.addBlock(kind+"."+name, "block", schema.Block)
		}
	}
	for name, action := range all.ActionSchemas {
		s.addBlock("action."+name, "block", action.Schema.Block)
	}
	for name, identity := range identities.IdentitySchemas {
		s["identity."+name] = []string{"block"}
		for _, a := range identity.IdentityAttributes {
			s.add("identity."+name+"."+a.Name, a.Type.String(), map[string]bool{"required": a.RequiredForImport, "optional": a.OptionalForImport})
		}
	}
	for name, function := range all.Functions {
		s.add("function."+name, function.Return.Type.String(), nil)
		for i, p := range function.Parameters {
			s.add(fmt.Sprintf("function.%s.%d", name, i+1), p.Type.String(), map[string]bool{"required": true, "nullable": p.AllowNullValue})
		}
		if p := function.VariadicParameter; p != nil {
			s.add("function."+name+".rest", p.Type.String(), map[string]bool{"nullable": p.AllowNullValue})
		}
	}
	return s
}

func (s surface) add(name, kind string, properties map[string]bool) {
	maps.DeleteFunc(properties, func(_ string, holds bool) bool { return !holds })
	kind = strings.NewReplacer("tftypes.", "", " ", "").Replace(kind)
	s[name] = append([]string{kind}, slices.Sorted(maps.Keys(properties))...)
}

func (s surface) addBlock(name, kind string, block *tfprotov6.SchemaBlock) {
	s.add(name, kind, nil)
	s.addAttributes(name, block.Attributes)
	for _, nested := range block.BlockTypes {
		s.addBlock(name+"."+nested.TypeName, "block:"+nested.Nesting.String(), nested.Block)
	}
}

func (s surface) addAttributes(parent string, attributes []*tfprotov6.SchemaAttribute) {
	for _, a := range attributes {
		name, kind := parent+"."+a.Name, a.ValueType().String()
		if a.NestedType != nil {
			kind = "object:" + a.NestedType.Nesting.String()
			s.addAttributes(name, a.NestedType.Attributes)
		}
		s.add(name, kind, map[string]bool{
			"required": a.Required, "optional": a.Optional, "computed": a.Computed, "public": !a.Sensitive, "write-only": a.WriteOnly,
		})
	}
}

// flagDefinition matches the type and the name in a call of the package flag.
var flagDefinition = regexp.MustCompile(`\bflags?\.(Bool|Duration|Float64|Func|Int|Int64|String)(?:\(|VarP?\([^,]+, )"([^"]+)"`)

// addFlags adds the flags of the released programs. It reads their source, because a test cannot
// import a program.
func (s surface) addFlags(t *testing.T) {
	t.Helper()
	files, err := filepath.Glob("../../cmd/*/*.go")
	if err != nil {
		t.Fatal(err)
	}
	programs := map[string]string{"../../main.go": "terraform-provider-component"}
	for _, file := range files {
		if !strings.HasSuffix(file, "_test.go") {
			programs[file] = filepath.Base(filepath.Dir(file))
		}
	}
	for file, program := range programs {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range flagDefinition.FindAllStringSubmatch(string(text), -1) {
			s.add("flag."+program+"."+match[2], match[1], nil)
		}
	}
}
