package template

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	_ "time/tzdata" // as in the sandbox, because Windows has no such files

	"github.com/Masterminds/sprig/v3"
	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
)

// calls has one call of every function that templates have, and what it gives:
// a text, or, between slashes, a pattern.
var calls = map[string]struct{ text, want string }{
	"abbrev": {`{{ abbrev 5 "hello world" }}`, "he..."}, "abbrevboth": {`{{ abbrevboth 5 10 "1234 5678 9123" }}`, "...5678..."},
	"add": {`{{ add 1 .big }}`, "9007199254740994"}, "add1": {`{{ add1 .big }}`, "9007199254740994"}, "add1f": {`{{ add1f 1.5 }}`, "2.5"},
	"addf":       {`{{ addf 1.5 2 }}`, "3.5"},
	"adler32sum": {`{{ adler32sum "a" }}`, "6422626"}, "ago": {`{{ ago (toDate "2006-01-02" "2026-02-03") }}`, "4h5m6s"},
	"all": {`{{ all 1 0 }}`, "false"}, "any": {`{{ any 1 0 }}`, "true"}, "append": {`{{ append (list 1) 2 }}`, "[1 2]"},
	"atoi": {`{{ atoi "7" }}`, "7"},
	"apiResources": {`{{ range apiResources }}{{ .GroupVersion }}:{{ range .APIResources }}{{ .Kind }}{{ end }} {{ end }}`,
		"apps/v1:Deployment v1:Pod "},
	"b32dec": {`{{ b32dec "ME======" }}`, "a"}, "b32enc": {`{{ b32enc "a" }}`, "ME======"}, "b64dec": {`{{ b64dec "YQ==" }}`, "a"},
	"b64enc": {`{{ b64enc "a" }}`, "YQ=="},
	"base":   {`{{ base "a/b" }}`, "b"}, "bcrypt": {`{{ bcrypt "a" }}`, `/^\$2a\$10\$.{53}$/`},
	"biggest":    {`{{ biggest 1 .big 2 }}`, "9007199254740993"},
	"bitwiseAnd": {`{{ bitwiseAnd 12 10 "0xff" }}`, "8"}, "bitwiseOr": {`{{ bitwiseOr 12 10 }}`, "14"},
	"bitwiseXor":       {`{{ bitwiseXor 12 10 }}`, "6"},
	"bitwiseShiftLeft": {`{{ bitwiseShiftLeft 4 3 }}`, "48"}, "bitwiseShiftRight": {`{{ .big | bitwiseShiftRight 52 }}`, "2"},
	"buildCustomCert": {`{{ $ca := genCA "ca" 1 }}{{ (buildCustomCert (b64enc $ca.Cert) (b64enc $ca.Key)).Cert }}`, `/BEGIN CERTIFICATE/`},
	"camelcase":       {`{{ camelcase "a_b" }}`, "AB"}, "cat": {`{{ cat "a" 1 }}`, "a 1"}, "ceil": {`{{ ceil 1.1 }}`, "2"},
	"chunk": {`{{ chunk 2 (list 1 2 3) }}`, "[[1 2] [3]]"},
	"clean": {`{{ clean "a/../b" }}`, "b"}, "coalesce": {`{{ coalesce .missing "" "a" }}`, "a"},
	"compact": {`{{ compact (list 1 "" .missing) }}`, "[1]"},
	"component": {
		`{{ with component }}{{ .Namespace }}/{{ .Name }} {{ .Spec.Namespace }}/{{ .Spec.Name }} {{ .Spec.Values.small }} ` +
			`{{ .Status.Revision }}{{ range .Spec.Dependencies }} {{ .Namespace }}/{{ .Name }}{{ end }}{{ end }}`,
		"infra/shop-eu web/shop 5 3 infra/database",
	},
	"componentDigest": {`{{ componentDigest }}`, "sha256:0"}, "componentRevision": {`{{ componentRevision }}`, "3"},
	"concat": {`{{ concat (list 1) (list 2 3) }}`, "[1 2 3]"}, "contains": {`{{ contains "b" "abc" }}`, "true"},
	"date":       {`{{ date "2006-01-02 15:04" now }} {{ date "2006" "what is no time" }}`, "2026-02-03 04:05 2026"},
	"dateInZone": {`{{ dateInZone "15:04" now "Europe/Berlin" }}`, "05:05"},
	"dateModify": {`{{ now | dateModify "1h" | date "15" }}`, "05"}, "date_in_zone": {`{{ date_in_zone "15:04" now "UTC" }}`, "04:05"},
	"date_modify": {`{{ now | date_modify "1h" | date "15" }}`, "05"},
	"decryptAES":  {`{{ "a" | encryptAES "key" | decryptAES "key" }}`, "a"}, "deepCopy": {`{{ deepCopy (dict "a" 1) }}`, "map[a:1]"},
	"deepEqual":      {`{{ deepEqual (list 1) (list 1) }}`, "true"},
	"default":        {`{{ default "a" "" }}`, "a"},
	"derivePassword": {`{{ derivePassword 1 "long" "password" "user" "example.com" }}`, "ZedaFaxcZaso9*"},
	"dict":           {`{{ dict "a" 1 }}`, "map[a:1]"}, "dig": {`{{ dict "a" (dict "b" 1) | dig "a" "b" 2 }}{{ dict | dig "a" "b" 2 }}`, "12"},
	"dir": {`{{ dir "a/b" }}`, "a"},
	"div": {`{{ div 7 2 }}`, "3"}, "divf": {`{{ divf 7 2 }}`, "3.5"}, "duration": {`{{ duration "95" }}`, "1m35s"},
	"durationRound": {`{{ durationRound "2h10m5s" }} {{ durationRound (now | dateModify "-26h") }}`, "2h 1d"},
	"empty":         {`{{ empty 0 }}`, "true"}, "encryptAES": {`{{ encryptAES "key" "a" }}`, `/^[\w+/=]+$/`},
	"existsFile": {`{{ existsFile "a.yaml" }}{{ existsFile "/a.yaml" }}`, "truefalse"}, "ext": {`{{ ext "a.b" }}`, ".b"},
	"fail": {`{{ if false }}{{ fail "no" }}{{ end }}`, ""}, "first": {`{{ first (list 1 2) }}`, "1"},
	"float64": {`{{ float64 "1.5" }} {{ float64 21600000 }}`, "1.5 21600000"}, "floor": {`{{ floor 1.9 }}`, "1"},
	"formatIPv4Address":        {`{{ formatIPv4Address 3232235777 }}`, "192.168.1.1"},
	"parseIPv4Address":         {`{{ parseIPv4Address "192.168.1.1" | add 1 | formatIPv4Address }}`, "192.168.1.2"},
	"fromJson":                 {`{{ (fromJson "{\"a\": 9007199254740993}").a }}`, "9007199254740993"},
	"fromJsonArray":            {`{{ index (fromJsonArray "[9007199254740993]") 0 }}`, "9007199254740993"},
	"fromYaml":                 {`{{ (fromYaml "a: 9007199254740993").a }}`, "9007199254740993"},
	"fromYamlArray":            {`{{ index (fromYamlArray "[9007199254740993]") 0 }}`, "9007199254740993"},
	"genCA":                    {`{{ (genCA "ca" 1).Cert }}`, `/BEGIN CERTIFICATE/`},
	"genCAWithKey":             {`{{ (genCAWithKey "ca" 1 (genPrivateKey "ed25519")).Cert }}`, `/BEGIN CERTIFICATE/`},
	"genPrivateKey":            {`{{ genPrivateKey "ecdsa" }}`, `/PRIVATE KEY/`},
	"genSelfSignedCert":        {`{{ (genSelfSignedCert "a" (list) (list "b") 1).Key }}`, `/PRIVATE KEY/`},
	"genSelfSignedCertWithKey": {`{{ (genSelfSignedCertWithKey "a" (list) (list) 1 (genPrivateKey "ed25519")).Cert }}`, `/BEGIN CERTIFICATE/`},
	"genSignedCert":            {`{{ (genSignedCert "a" (list) (list) 1 (genCA "ca" 1)).Cert }}`, `/BEGIN CERTIFICATE/`},
	"genSignedCertWithKey": {`{{ (genSignedCertWithKey "a" (list) (list) 1 (genCA "ca" 1) (genPrivateKey "ed25519")).Cert }}`,
		`/BEGIN CERTIFICATE/`},
	"get": {`{{ get (dict "a" 1) "a" }}`, "1"}, "has": {`{{ has 1 (list 1) }}`, "true"},
	"hasKey": {`{{ hasKey . "missing" }}`, "false"}, "hasPrefix": {`{{ hasPrefix "a" "ab" }}`, "true"},
	"hasSuffix": {`{{ hasSuffix "b" "ab" }}`, "true"},
	"hello":     {`{{ hello }}`, "Hello!"}, "html": {`{{ html "<a>" }}`, "&lt;a&gt;"}, "htmlDate": {`{{ htmlDate now }}`, "2026-02-03"},
	"htmlDateInZone": {`{{ htmlDateInZone now "UTC" }}`, "2026-02-03"}, "htpasswd": {`{{ htpasswd "a" "b" }}`, `/^a:\$2a\$/`},
	"include": {`{{ define "x" }}<{{ . }}>{{ end }}{{ include "x" 1 | upper }}`, "<1>"}, "indent": {`{{ indent 2 "a\nb" }}`, "  a\n  b"},
	"initial": {`{{ initial (list 1 2) }}`, "[1]"}, "initials": {`{{ initials "Ab Cd" }}`, "AC"},
	"int": {`{{ int "7" }}`, "7"}, "int64": {`{{ int64 .big }}`, "9007199254740993"}, "isAbs": {`{{ isAbs "/a" }}`, "true"},
	"join": {`{{ join "," (list 1 2) }}`, "1,2"}, "js": {`{{ js "'" }}`, `\'`},
	"kebabcase": {`{{ kebabcase "aB" }}`, "a-b"}, "keys": {`{{ keys (dict "a" 1) }}`, "[a]"},
	"kindIs": {`{{ kindIs "map" (dict) }}`, "true"}, "kindOf": {`{{ kindOf .big }}`, "int64"}, "last": {`{{ last (list 1 2) }}`, "2"},
	"kubernetesVersion": {`{{ kubernetesVersion.GitVersion }} {{ kubernetesVersion.Major }} {{ kubernetesVersion.Minor }}`, "v1.31.2+k3s1 1 31"},
	"list":              {`{{ list 1 2 }}`, "[1 2]"}, "listFiles": {`{{ listFiles "*.yaml" }}`, "[.component-config.yaml a.yaml]"},
	"lower": {`{{ lower "A" }}`, "a"},
	"lookup": {`{{ (lookup "v1" "Pod" "web" "a").metadata.name }}{{ lookup "v1" "Pod" "web" "none" }}` +
		`{{ len (lookup "v1" "Pod" "web" "").items }}`, "target-amap[]2"},
	"lookupList": {`{{ range lookupList "v1" "Pod" "web" "app in (x)" }}{{ .metadata.name }}{{ end }}` +
		`{{ len (lookupList "v1" "Pod" "web" "") }}{{ lookupList "v1" "None" "" "" }}`, "target-b2[]"},
	"localLookup": {`{{ (localLookup "v1" "Pod" "web" "a").metadata.name }}{{ localLookup "v1" "Pod" "web" "none" }}`,
		"local-amap[]"},
	"localLookupList":     {`{{ range localLookupList "v1" "Pod" "web" "app=x" }}{{ .metadata.name }}{{ end }}`, "local-b"},
	"mustLookup":          {`{{ (mustLookup "v1" "Pod" "web" "a").metadata.name }}`, "target-a"},
	"mustLookupList":      {`{{ len (mustLookupList "v1" "Pod" "web" "") }}`, "2"},
	"mustLocalLookup":     {`{{ (mustLocalLookup "v1" "Pod" "web" "a").metadata.name }}`, "local-a"},
	"mustLocalLookupList": {`{{ len (mustLocalLookupList "v1" "Pod" "web" "app=x") }}`, "1"},
	"lookupWithKubeConfig": {`{{ (lookupWithKubeConfig "v1" "Pod" "web" "a" "other").metadata.name }}` +
		`{{ lookupWithKubeConfig "v1" "Pod" "web" "none" "other" }}`, "other-amap[]"},
	"lookupListWithKubeConfig":     {`{{ len (lookupListWithKubeConfig "v1" "Pod" "web" "!app" "other") }}`, "1"},
	"mustLookupWithKubeConfig":     {`{{ (mustLookupWithKubeConfig "v1" "Pod" "web" "a" "other").metadata.name }}`, "other-a"},
	"mustLookupListWithKubeConfig": {`{{ len (mustLookupListWithKubeConfig "v1" "Pod" "web" "" "other") }}`, "2"},
	"max":                          {`{{ max 1 2 }}`, "2"}, "maxf": {`{{ maxf 1 2.5 }}`, "2.5"}, "min": {`{{ min 1 2 }}`, "1"},
	"minf": {`{{ minf 1.5 2 }}`, "1.5"}, "mod": {`{{ mod 7 4 }}`, "3"}, "mul": {`{{ mul 3 .big }}`, "27021597764222979"},
	"mulf":           {`{{ mulf 1.5 2 }}`, "3"},
	"merge":          {`{{ merge (dict "a" 1) (dict "a" 2 "b" 3) }}`, "map[a:1 b:3]"},
	"mergeOverwrite": {`{{ mergeOverwrite (dict "a" 1) (dict "a" 2) }}`, "map[a:2]"},
	"mustAppend":     {`{{ mustAppend (list 1) 2 }}`, "[1 2]"}, "mustChunk": {`{{ mustChunk 1 (list 1 2) }}`, "[[1] [2]]"},
	"mustCompact": {`{{ mustCompact (list 0 1) }}`, "[1]"}, "mustDateModify": {`{{ now | mustDateModify "1h" | date "15" }}`, "05"},
	"mustDeepCopy": {`{{ mustDeepCopy (list 1) }}`, "[1]"}, "mustFirst": {`{{ mustFirst (list 1 2) }}`, "1"},
	"mustFromJson": {`{{ mustFromJson "[1]" }}`, "[1]"}, "mustFromJsonArray": {`{{ mustFromJsonArray "[1]" }}`, "[1]"},
	"mustFromYaml": {`{{ mustFromYaml "[1]" }}`, "[1]"}, "mustFromYamlArray": {`{{ mustFromYamlArray "[1]" }}`, "[1]"},
	"mustHas": {`{{ mustHas 1 (list 1) }}`, "true"}, "mustInitial": {`{{ mustInitial (list 1 2) }}`, "[1]"},
	"mustLast":           {`{{ mustLast (list 1 2) }}`, "2"},
	"mustMerge":          {`{{ mustMerge (dict "a" 1) (dict "a" 2) }}`, "map[a:1]"},
	"mustMergeOverwrite": {`{{ mustMergeOverwrite (dict "a" 1) (dict "a" 2) }}`, "map[a:2]"},
	"mustPrepend":        {`{{ mustPrepend (list 1) 2 }}`, "[2 1]"}, "mustPush": {`{{ mustPush (list 1) 2 }}`, "[1 2]"},
	"mustRegexFind": {`{{ mustRegexFind "a+" "baab" }}`, "aa"}, "mustRegexFindAll": {`{{ mustRegexFindAll "a" "aba" -1 }}`, "[a a]"},
	"mustRegexMatch": {`{{ mustRegexMatch "a" "a" }}`, "true"}, "mustRegexReplaceAll": {`{{ mustRegexReplaceAll "(a)" "ba" "${1}x" }}`, "bax"},
	"mustRegexReplaceAllLiteral": {`{{ mustRegexReplaceAllLiteral "a" "ba" "$1" }}`, "b$1"},
	"mustRegexSplit":             {`{{ mustRegexSplit "," "a,b" -1 }}`, "[a b]"}, "mustRest": {`{{ mustRest (list 1 2) }}`, "[2]"},
	"mustReverse": {`{{ mustReverse (list 1 2) }}`, "[2 1]"},
	"mustSlice":   {`{{ mustSlice (list 1 2 3) 1 2 }}`, "[2]"}, "mustToDate": {`{{ mustToDate "2006" "2020" | date "2006" }}`, "2020"},
	"mustToJson": {`{{ mustToJson (list "<") }}`, `["\u003c"]`}, "mustToPrettyJson": {`{{ mustToPrettyJson (list 1) }}`, "[\n  1\n]"},
	"mustToRawJson": {`{{ mustToRawJson (list "<") }}`, `["<"]`}, "mustToYaml": {`{{ mustToYaml (list 1) }}`, "- 1"},
	"mustUniq": {`{{ mustUniq (list 1 1) }}`, "[1]"}, "mustWithout": {`{{ mustWithout (list 1 2) 1 }}`, "[2]"},
	"must_date_modify": {`{{ now | must_date_modify "1h" | date "15" }}`, "05"},
	"name":             {`{{ name }}`, "shop"}, "namespace": {`{{ namespace }}`, "web"}, "nindent": {`{{ nindent 2 "a" }}`, "\n  a"},
	"nospace": {`{{ nospace "a b" }}`, "ab"}, "now": {`{{ now }}`, "2026-02-03 04:05:06 +0000 UTC"},
	"omit":   {`{{ omit (dict "a" 1 "b" 2) "a" }}`, "map[b:2]"},
	"osBase": {`{{ osBase "a/b" }}`, "b"}, "osClean": {`{{ osClean "a/../b" }}`, "b"}, "osDir": {`{{ osDir "a/b" }}`, "a"},
	"osExt": {`{{ osExt "a.b" }}`, ".b"}, "osIsAbs": {`{{ osIsAbs "/a" }}`, fmt.Sprint(filepath.IsAbs("/a"))},
	"pick": {`{{ pick (dict "a" 1 "b" 2) "a" }}`, "map[a:1]"}, "pluck": {`{{ pluck "a" (dict "a" 1) }}`, "[1]"},
	"plural": {`{{ plural "one" "many" 2 }}`, "many"}, "prepend": {`{{ prepend (list 1) 2 }}`, "[2 1]"},
	"print": {`{{ print 1 "a" 21600000.0 }}`, "1a21600000"}, "printf": {`{{ printf "%03d" .small }}`, "005"},
	"println": {`{{ println 1 }}`, "1\n"}, "push": {`{{ push (list 1) 2 }}`, "[1 2]"}, "quote": {`{{ quote .big 1 }}`, `"9007199254740993" "1"`},
	"randAlpha": {`{{ randAlpha .small }}`, `/^[a-zA-Z]{5}$/`}, "randAlphaNum": {`{{ randAlphaNum 5 }}`, `/^\w{5}$/`},
	"randAscii": {`{{ randAscii 5 | len }}`, "5"}, "randBytes": {`{{ randBytes 3 }}`, `/^.{4}$/`}, "randInt": {`{{ randInt 1 2 }}`, "1"},
	"randNumeric": {`{{ randNumeric 5 }}`, `/^\d{5}$/`},
	"readFile":    {`{{ readFile "./data.txt" }}`, "{{ raw }}"}, "regexFind": {`{{ regexFind "a+" "baab" }}`, "aa"},
	"regexFindAll": {`{{ regexFindAll "a" "aba" -1 }}`, "[a a]"}, "regexMatch": {`{{ regexMatch "a" "b" }}`, "false"},
	"regexQuoteMeta":         {`{{ regexQuoteMeta "a.b" }}`, `a\.b`},
	"regexReplaceAll":        {`{{ regexReplaceAll "(a)" "ba" "${1}x" }}`, "bax"},
	"regexReplaceAllLiteral": {`{{ regexReplaceAllLiteral "a" "ba" "$1" }}`, "b$1"}, "regexSplit": {`{{ regexSplit "," "a,b" -1 }}`, "[a b]"},
	"repeat": {`{{ repeat .small "a" }}`, "aaaaa"}, "replace": {`{{ "a b" | replace " " "-" }}`, "a-b"},
	"required": {`{{ required "x" 1 }}`, "1"}, "rest": {`{{ rest (list 1 2) }}`, "[2]"}, "reverse": {`{{ reverse (list 1 2) }}`, "[2 1]"},
	"round":         {`{{ round 21600000.4 0 }}`, "21600000"},
	"semver":        {`{{ (semver "1.2.3").Minor }}`, "2"},
	"semverCompare": {`{{ semverCompare ">=1.30-0" kubernetesVersion.GitVersion }}`, "true"},
	"seq":           {`{{ seq 3 }} {{ seq 0 2 .small }}`, "1 2 3 0 2 4"}, "set": {`{{ set (dict) "a" 1 }}`, "map[a:1]"},
	"sha1sum": {`{{ sha1sum "a" | trunc 8 }}`, "86f7e437"}, "sha256sum": {`{{ sha256sum "a" | trunc 8 }}`, "ca978112"},
	"sha512sum": {`{{ sha512sum "a" | trunc 8 }}`, "1f40fc92"}, "shuffle": {`{{ shuffle "aa" }}`, "aa"},
	"slice":     {`{{ slice (list 1 2 3) 1 }}`, "[2 3]"},
	"snakecase": {`{{ snakecase "aB" }}`, "a_b"}, "sortAlpha": {`{{ sortAlpha (list "b" "a") }}`, "[a b]"},
	"split": {`{{ (split "/" "a/b")._1 }}`, "b"}, "splitList": {`{{ splitList "/" "a/b" }}`, "[a b]"},
	"splitn": {`{{ (splitn "/" 2 "a/b/c")._1 }}`, "b/c"}, "squote": {`{{ squote "a" }}`, "'a'"},
	"sub": {`{{ sub .big 1 }}`, "9007199254740992"}, "subf": {`{{ subf 2 0.5 }}`, "1.5"}, "substr": {`{{ substr 1 2 "abc" }}`, "b"},
	"swapcase": {`{{ swapcase "aB" }}`, "Ab"}, "ternary": {`{{ ternary 1 2 true }}`, "1"}, "title": {`{{ title "a" }}`, "A"},
	"toDate": {`{{ toDate "2006-01-02" "2020-03-04" }}`, "2020-03-04 00:00:00 +0000 UTC"}, "toDecimal": {`{{ toDecimal "0777" }}`, "511"},
	"toJson": {`{{ toJson . }}`,
		`{"big":9007199254740993,"digits":123456789012345678901234567890,"half":0.5,"retentionMs":21600000,"small":5,"tag":"20161216"}`},
	"toPrettyJson": {`{{ toPrettyJson (dict "a" .big) }}`, "{\n  \"a\": 9007199254740993\n}"},
	"toRawJson":    {`{{ toRawJson (dict "a" "<") }}`, `{"a":"<"}`}, "toString": {`{{ toString .retentionMs }}`, "21600000"},
	"toStrings": {`{{ toStrings (list 1 .big) }}`, "[1 9007199254740993]"},
	"toYaml":    {`{{ omit . "digits" | toYaml }}`, "big: 9007199254740993\nhalf: 0.5\nretentionMs: 21600000\nsmall: 5\ntag: \"20161216\""},
	"tpl":       {`{{ tpl "{{ .big }}" . }}`, "9007199254740993"}, "trim": {`{{ trim " a " }}`, "a"},
	"trimAll": {`{{ trimAll "$" "$a$" }}`, "a"}, "trimPrefix": {`{{ trimPrefix "a" "ab" }}`, "b"},
	"trimSuffix": {`{{ trimSuffix "b" "ab" }}`, "a"}, "trimall": {`{{ trimall "$" "$a$" }}`, "a"}, "trunc": {`{{ trunc 2 "abc" }}`, "ab"},
	"tuple": {`{{ tuple 1 2 }}`, "[1 2]"}, "typeIs": {`{{ typeIs "int64" .big }}`, "true"},
	"typeIsLike": {`{{ typeIsLike "int64" .big }}`, "true"}, "typeOf": {`{{ typeOf .big }}`, "int64"},
	"uniq": {`{{ uniq (list 1 1 2) }}`, "[1 2]"}, "unixEpoch": {`{{ unixEpoch now }}`, "1770091506"},
	"unset": {`{{ unset (dict "a" 1) "a" }}`, "map[]"}, "until": {`{{ until .small }}`, "[0 1 2 3 4]"},
	"untilStep": {`{{ untilStep 0 .small 2 }}`, "[0 2 4]"}, "untitle": {`{{ untitle "Ab" }}`, "ab"}, "upper": {`{{ upper "a" }}`, "A"},
	"urlJoin":  {`{{ urlJoin (dict "scheme" "http" "host" "h" "path" "/p") }}`, "http://h/p"},
	"urlParse": {`{{ (urlParse "http://h/p").host }}`, "h"}, "urlquery": {`{{ urlquery "a b" }}`, "a+b"},
	"uuidv4": {`{{ uuidv4 }}`, `/^[0-9a-f]{8}-/`},
	"values": {`{{ values (dict "a" 1) }}`, "[1]"}, "without": {`{{ without (list 1 2) 1 }}`, "[2]"},
	"wrap": {`{{ wrap 3 "ab cd" }}`, "ab\ncd"}, "wrapWith": {`{{ wrapWith 3 "-" "abcdef" }}`, "abc-def"},
}

// functionInput has values of all kinds of numbers, and three clusters.
func functionInput(text string) Input {
	in := input(map[string]string{".component-config.yaml": "", ".component-ignore": "data.txt", "a.yaml": text, "data.txt": "{{ raw }}"})
	in.Values = map[string]any{
		"big": json.Number("9007199254740993"), "small": int64(5), "retentionMs": float64(21600000), "half": 0.5, "tag": "20161216",
		"digits": json.Number("123456789012345678901234567890"),
	}
	in.Component, in.Dependencies = "infra/shop-eu", []string{"infra/database"}
	in.Lookup = func(q lookup.Query) (map[string]any, error) {
		names := map[lookup.Cluster]string{lookup.Own: "target", lookup.Main: "local", lookup.Other: q.Kubeconfig}
		return pods(names[q.Cluster])(q)
	}
	return in
}

// pods finds two pods in the namespace web, one with a label.
func pods(cluster string) lookup.Func {
	pod := func(name string, labels map[string]any) map[string]any {
		return map[string]any{"apiVersion": "v1", "kind": "Pod", "metadata": map[string]any{"name": cluster + "-" + name, "labels": labels}}
	}
	all := map[string]map[string]any{"a": pod("a", nil), "b": pod("b", map[string]any{"app": "x"})}
	return func(q lookup.Query) (map[string]any, error) {
		switch {
		case q.Kind == "Broken":
			return nil, errors.New("no connection")
		case q.Kind != "Pod" || q.Namespace != "web":
			return nil, nil
		case q.Name == "":
			return map[string]any{"items": []any{all["a"], all["b"]}}, nil
		}
		return all[q.Name], nil
	}
}

func TestFunctions(t *testing.T) {
	for _, name := range slices.Sorted(maps.Keys(calls)) {
		t.Run(name, func(t *testing.T) {
			call := calls[name]
			result, err := Evaluate(t.Context(), functionInput(call.text))
			if err != nil {
				t.Fatal(err)
			}
			got := contents(t, result)["a.yaml"]
			if pattern, ok := strings.CutPrefix(call.want, "/"); ok {
				if !regexp.MustCompile(strings.TrimSuffix(pattern, "/")).MatchString(got) {
					t.Errorf("got %q, want %s", got, pattern)
				}
			} else if got != call.want {
				t.Errorf("got  %q\nwant %q", got, call.want)
			}
			if !strings.Contains(call.text, name) {
				t.Errorf("%s does not call %s", call.text, name)
			}
		})
	}
}

// TestFunctionList: the table above has all functions, and no other.
func TestFunctionList(t *testing.T) {
	groups, _, err := gather(input(map[string]string{"a": ""}))
	if err != nil {
		t.Fatal(err)
	}
	have := slices.Sorted(maps.Keys(newSet(groups[0], nil).functions))
	if diff := cmp.Diff(slices.Sorted(maps.Keys(calls)), have); diff != "" {
		t.Errorf("functions (-tested +there):\n%s", diff)
	}
	for _, name := range removedFunctions {
		if _, err := one(t, nil, fmt.Sprintf("{{ %s %q }}", name, "HOME")); err == nil || !strings.Contains(err.Error(),
			fmt.Sprintf("the function %q does not exist", name)) {
			t.Errorf("%s gives %v", name, err)
		}
	}
}

// TestFunctionsAreDocumented checks that the table of the manual has all functions beyond those of sprig and Go, and
// none that does not exist.
func TestFunctionsAreDocumented(t *testing.T) {
	const page = "templates/guides/kustomize-and-yaml.md.tmpl"
	manual, err := os.ReadFile("../../../../../" + page)
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(manual), "\n## Template functions\n")
	section, _, _ = strings.Cut(section, "\n## ")
	firstCells := strings.Join(regexp.MustCompile(`(?m)^\|[^|]+`).FindAllString(section, -1), "")
	known := []string{"html", "js", "print", "printf", "println", "urlquery"}
	known = slices.AppendSeq(known, maps.Keys(sprig.TxtFuncMap()))
	for _, match := range regexp.MustCompile("`(\\w+)[^`]*`").FindAllStringSubmatch(firstCells, -1) {
		known = append(known, match[1])
		if _, exists := calls[match[1]]; !exists {
			t.Errorf("%s lists %s, which does not exist", page, match[1])
		}
	}
	for name := range calls {
		if !slices.Contains(known, name) {
			t.Errorf("%s does not list %s", page, name)
		}
	}
}

func TestFunctionErrors(t *testing.T) {
	tests := map[string]struct{ text, want string }{
		"an object that must be there": {`{{ mustLookup "v1" "Pod" "web" "none" }}`,
			`mustLookup: Pod "none" of v1 does not exist in namespace "web"`},
		"a kind that must be there": {`{{ mustLookupList "v1" "None" "web" "" }}`,
			`mustLookupList: the cluster does not serve the kind None of v1`},
		"a cluster that does not answer":           {`{{ lookup "v1" "Broken" "web" "" }}`, `lookup: no connection`},
		"a list of a cluster that does not answer": {`{{ lookupList "v1" "Broken" "web" "" }}`, `lookupList: no connection`},
		"a label selector": {`{{ lookupList "v1" "Pod" "web" "a=(" }}`,
			`lookupList: the label selector "a=(" is not valid: unable to parse requirement: found '(', expected: identifier`},
		"YAML that is none": {`{{ fromYaml "a: [" }}`, `fromYaml: line 1: did not find expected node content`},
		"YAML with a number that would be rounded": {`{{ fromYaml "a: 123456789012345678901" }}`,
			`fromYaml: number 123456789012345678901 does not fit into 64 bits: quote it`},
		"YAML that is no list": {`{{ fromYamlArray "a: b" }}`, `fromYamlArray: the string is not a list`},
		"JSON that is none":    {`{{ fromJson "{" }}`, `fromJson: unexpected EOF`},
		"no JSON at all":       {`{{ mustFromJson "" }}`, `mustFromJson: the string is empty`},
		"JSON twice":           {`{{ fromJson "1 2" }}`, `fromJson: there is more text after the value`},
		"JSON that is no list": {`{{ fromJsonArray "{}" }}`, `fromJsonArray: the string is not a list`},
		"YAML of a number that would be rounded": {`{{ toYaml . }}`,
			`toYaml: number 123456789012345678901234567890 does not fit into 64 bits: make it a string`},
		"what JSON does not have": {`{{ toJson (genPrivateKey "x" | divf 1 0) }}`, `divf: decimal division by 0`},
		"a file that is not there": {`{{ readFile "none" }}`,
			`readFile: the file "none" does not exist in the folder. To read files outside the folder, ` +
				`add them to includedFiles in .component-config.yaml`},
		"a pattern of files":            {`{{ listFiles "[" }}`, `listFiles: "[" is not a valid pattern: unexpected end of input`},
		"bits of a text":                {`{{ bitwiseOr "a" }}`, `bitwiseOr: a is not a whole number from 0 to 2^64-1`},
		"bits of a negative number":     {`{{ bitwiseShiftLeft 1 -1 }}`, `bitwiseShiftLeft: -1 is not a whole number from 0 to 2^64-1`},
		"places of a fraction":          {`{{ bitwiseShiftLeft 0.5 1 }}`, `bitwiseShiftLeft: 0.5 is not a whole number from 0 to 2^64-1`},
		"an address of version 6":       {`{{ parseIPv4Address "::1" }}`, `parseIPv4Address: "::1" is not an IPv4 address`},
		"an address of more bits":       {`{{ formatIPv4Address 4294967296 }}`, `formatIPv4Address: 4294967296 is not a 32-bit number`},
		"too many numbers":              {`{{ until 1000001 }}`, `until: 1000001 exceeds the limit of 1000000`},
		"too many steps":                {`{{ untilStep 0 1000001 1 }}`, `untilStep: the sequence has more than 1000000 numbers`},
		"no step":                       {`{{ untilStep 0 1 0 }}`, `untilStep: the step is 0`},
		"a sequence that is too long":   {`{{ seq 9223372036854775807 }}`, `seq: the sequence has more than 1000000 numbers`},
		"a repetition that is too long": {`{{ repeat 60000000 "ab" }}`, `repeat: the string would be larger than 64 MiB`},
		"a replacement that is too long": {`{{ $x := repeat 10000 "a" }}{{ replace "a" $x $x }}`,
			`replace: the string would be larger than 64 MiB`},
		"an indentation that is too long": {`{{ repeat 1000 "a\n" | indent 100000 }}`, `indent: the string would be larger than 64 MiB`},
		"a negative indentation":          {`{{ nindent -1 "a" }}`, `nindent: -1 is not a valid number of spaces`},
		"a join that is too long":         {`{{ join (repeat 10000 "a") (until 10000) }}`, `join: the string would be larger than 64 MiB`},
		"a list that is too long": {`{{ concat (until 900000) (until 900000) }}`,
			`concat: the list would have more than 1000000 items`},
		"no list":              {`{{ concat (first (list)) }}`, `concat: a list is null`},
		"many random letters":  {`{{ randAlpha 1000001 }}`, `randAlpha: 1000001 exceeds the limit of 1000000`},
		"many random bytes":    {`{{ randBytes 1000001 }}`, `randBytes: 1000001 exceeds the limit of 1000000`},
		"a count that is none": {`{{ until "a" }}`, `until: a is not a whole number`},
		"a map in itself":      {`{{ $d := dict }}{{ set $d "a" (dict "b" $d) }}`, `set: the map would contain itself`},
		"a map merged into itself": {`{{ $d := dict }}{{ mergeOverwrite $d (dict "b" (list $d)) }}`,
			`mergeOverwrite: the map would contain itself`},
		"text and map are merged": {`{{ mustMergeOverwrite (dict "a" "b") 1 }}`, `can't handle 1 for arg of type map`},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			_, err := Evaluate(t.Context(), functionInput(test.text))
			wantErrors(t, err, "a.yaml, line 1: "+test.want)
		})
	}
	t.Run("no clusters", func(t *testing.T) {
		got, err := one(t, nil, `{{ lookup "v1" "Pod" "web" "a" }}{{ localLookupList "v1" "Pod" "" "" }}`)
		if err != nil || got != "map[][]" {
			t.Errorf("got %q, %v", got, err)
		}
	})
}

// TestNumbers: whole numbers print their digits, whatever type they came in.
func TestNumbers(t *testing.T) {
	numbers := map[string]any{
		"an int64": int64(9007199254740993), "an int": 9007199254740993, "a number of JSON": json.Number("9007199254740993"),
		"a text":       "9007199254740993",
		"the smallest": json.Number("-9223372036854775808"), "a whole float": 21600000.0, "a long one": json.Number("123456789012345678901"),
		"a decimal": json.Number("1.10"), "a fraction": 0.25, "an exponent": 1e21,
	}
	want := map[string]string{
		"a whole float": "21600000", "the smallest": "-9223372036854775808", "a long one": "123456789012345678901", "a decimal": "1.10",
		"a fraction": "0.25", "an exponent": "1e+21",
	}
	for name, number := range numbers {
		digits := want[name]
		if digits == "" {
			digits = "9007199254740993"
		}
		got, err := one(t, map[string]any{"n": number, "m": map[string]any{"l": []any{number}}},
			`{{ .n }} {{ index .m.l 0 }} {{ tpl "{{ .n }}" . }} {{ .n | quote }} {{ toString .n }} {{ print .n }}`)
		if all := fmt.Sprintf("%[1]s %[1]s %[1]s %[1]q %[1]s %[1]s", digits); err != nil || got != all {
			t.Errorf("%s gives %q, %v, want %q", name, got, err, all)
		}
	}
	got, err := one(t, map[string]any{"n": int64(9007199254740993)},
		`{{ (toYaml . | fromYaml).n }} {{ (toJson . | fromJson).n }} {{ (deepCopy .).n }} {{ (merge (dict) .).n }} {{ .n | int64 | add 1 }} `+
			`{{ if gt .n 3 }}>{{ end }}`)
	if all := "9007199254740993 9007199254740993 9007199254740993 9007199254740993 9007199254740994 >"; err != nil || got != all {
		t.Errorf("got %q, %v, want %q", got, err, all)
	}
}
