package generate_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/Masterminds/sprig/v3"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/generate"
)

// known has all functions of sprig and Helm by their kind. A new one has to be entered here, and
// in the package if it is not repeatable.
var known = map[generate.Kind]string{
	generate.Random: `bcrypt encryptAES genCA genCAWithKey genPrivateKey genSelfSignedCert genSelfSignedCertWithKey
		genSignedCert genSignedCertWithKey htpasswd randAlpha randAlphaNum randAscii randBytes randInt randNumeric shuffle uuidv4`,
	generate.Clock:     `ago date dateInZone date_in_zone durationRound htmlDate htmlDateInZone mustToDate now toDate`,
	generate.Unordered: `keys values`,
	// Helm removes env and expandenv, and its getHostByName returns nothing.
	generate.Repeatable: `abbrev abbrevboth add add1 add1f addf adler32sum all any append atoi b32dec b32enc b64dec b64enc base biggest
		buildCustomCert camelcase cat ceil chunk clean coalesce compact concat contains dateModify date_modify
		decryptAES deepCopy deepEqual default derivePassword dict dig dir div divf duration empty env expandenv ext
		fail first float64 floor fromJson get getHostByName has hasKey hasPrefix hasSuffix hello indent initial
		initials int int64 isAbs join kebabcase kindIs kindOf last list lower max maxf merge mergeOverwrite min minf
		mod mul mulf mustAppend mustChunk mustCompact mustDateModify mustDeepCopy mustFirst mustFromJson mustHas
		mustInitial mustLast mustMerge mustMergeOverwrite mustPrepend mustPush mustRegexFind mustRegexFindAll
		mustRegexMatch mustRegexReplaceAll mustRegexReplaceAllLiteral mustRegexSplit mustRest mustReverse mustSlice
		mustToJson mustToPrettyJson mustToRawJson mustUniq mustWithout must_date_modify nindent nospace omit osBase
		osClean osDir osExt osIsAbs pick pluck plural prepend push quote regexFind regexFindAll regexMatch
		regexQuoteMeta regexReplaceAll regexReplaceAllLiteral regexSplit repeat replace rest reverse round semver
		semverCompare seq set sha1sum sha256sum sha512sum slice snakecase sortAlpha split splitList splitn squote sub
		subf substr swapcase ternary title toDecimal toJson toPrettyJson toRawJson toString toStrings trim trimAll
		trimPrefix trimSuffix trimall trunc tuple typeIs typeIsLike typeOf uniq unixEpoch unset until untilStep
		untitle upper urlJoin urlParse without wrap wrapWith
		fromJsonArray fromToml fromYaml fromYamlArray include lookup required toToml toYaml toYamlPretty tpl
		mustToToml mustToYaml mustToDuration durationSeconds durationMilliseconds durationMicroseconds durationNanoseconds
		durationMinutes durationHours durationDays durationWeeks durationRoundTo durationTruncateTo`,
}

func TestKinds(t *testing.T) {
	listed := map[string]bool{}
	for kind, names := range known {
		for name := range strings.FieldsSeq(names) {
			listed[name] = true
			if got := generate.KindOf(name); got != kind {
				t.Errorf("%s has kind %d, want %d", name, got, kind)
			}
		}
	}
	functions := append(functionsOfHelm(t, "helm.sh/helm/v3/pkg/engine"), functionsOfHelm(t, "helm.sh/helm/v4/pkg/engine")...)
	for name := range sprig.TxtFuncMap() {
		functions = append(functions, name)
	}
	for _, name := range functions {
		if !listed[name] {
			t.Errorf("%s is new: is it random, does it read the clock, or does it depend on the order of a map?", name)
		}
	}
	for name := range listed {
		if !slices.Contains(functions, name) {
			t.Errorf("%s does not exist any more", name)
		}
	}
}

// functionsOfHelm reads the names from Helm's source, since Helm does not export its functions.
func functionsOfHelm(t *testing.T, engine string) []string {
	t.Helper()
	folder, err := exec.CommandContext(t.Context(), "go", "list", "-find", "-f", "{{.Dir}}", engine).Output()
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, name := range []string{"funcs.go", "engine.go"} {
		parsed, err := parser.ParseFile(token.NewFileSet(), filepath.Join(strings.TrimSpace(string(folder)), name), nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		enter := func(node ast.Expr) {
			if key, ok := node.(*ast.BasicLit); ok && key.Kind == token.STRING {
				text, _ := strconv.Unquote(key.Value)
				names = append(names, text)
			}
		}
		ast.Inspect(parsed, func(node ast.Node) bool {
			switch n := node.(type) {
			case *ast.CompositeLit: // template.FuncMap{"name": …}
				if selector, ok := n.Type.(*ast.SelectorExpr); ok && selector.Sel.Name == "FuncMap" {
					for _, element := range n.Elts {
						enter(element.(*ast.KeyValueExpr).Key)
					}
				}
			case *ast.IndexExpr: // funcMap["name"] = …
				if indexed, ok := n.X.(*ast.Ident); ok && indexed.Name == "funcMap" {
					enter(n.Index)
				}
			}
			return true
		})
	}
	if !slices.Contains(names, "toYaml") || !slices.Contains(names, "lookup") {
		t.Fatalf("Helm's functions are defined somewhere else now: %v", names)
	}
	return names
}
