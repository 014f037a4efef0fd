package render

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// dataOf are the values of all ConfigMaps of a rendering, by the name of the object and the key.
func dataOf(out *spec.Output) map[string]string {
	all := map[string]string{}
	for _, manifest := range out.Manifests {
		data, _ := manifest.Object.Object["data"].(map[string]any)
		for key, value := range data {
			all[manifest.ID().Name+"/"+key] = fmt.Sprint(value)
		}
	}
	return all
}

// calls are all forms in which templates generate values.
var calls = map[string]string{
	"letters":             `randAlpha 10`,
	"letters-and-digits":  `randAlphaNum 10 | upper | quote`,
	"digits":              `8 | randNumeric | quote`,
	"characters":          `randAscii 10 | b64enc`,
	"bytes":               `randBytes (int .Values.count)`,
	"number":              `randInt 1 1000000000`,
	"shuffled":            `shuffle "abcdefghijklmnopqrstuvwxyz"`,
	"two-ids":             `list uuidv4 uuidv4 | join ","`,
	"hash":                `bcrypt "password" | quote`,
	"login":               `htpasswd "admin" .Values.password`,
	"encrypted":           `encryptAES "key" "text"`,
	"key":                 `genPrivateKey "ed25519" | b64enc`,
	"certificate":         `(genSelfSignedCert "web" nil (list "web.example") 30.0).Cert | b64enc`,
	"time":                `now | date "2006-01-02T15:04:05" | quote`,
	"method":              `now.Unix | quote`,
	"ago":                 `ago (toDate "2006" "2001")`,
	"rounded":             `durationRound (toDate "2006" "2001")`,
	"no-time":             `date "2006-01-02" "" | quote`,
	"day":                 `htmlDate now | quote`,
	"elsewhere":           `dateInZone "2006-01-02T15" now "Asia/Tokyo" | quote`,
	"default":             `.Values.none | default (randAlphaNum 10)`,
	"included":            `include "password" .`,
	"included-in-a-pipe":  `. | include "password" | upper`,
	"included-file":       `include (print $.Template.BasePath "/included.yaml") . | sha256sum`,
	"text":                `tpl "{{ randAlphaNum 10 }}" .`,
	"text-of-values":      `tpl .Values.text . | quote`,
	"text-with-templates": `tpl "{{ define \"own\" }}{{ randAlpha 10 }}{{ end }}{{ include \"own\" . }}" .`,
}

func generating(t testing.TB) spec.Input {
	t.Helper()
	text := "apiVersion: example.org/v1\nkind: Widget\nmetadata: {name: calls}\ndata:\n"
	for _, name := range slices.Sorted(maps.Keys(calls)) {
		text += "  " + name + ": {{ " + calls[name] + " }}\n"
	}
	text += `
  template: {{ template "password" . }}
  variable: {{ $x := randAlphaNum 10 }}{{ $x }}{{ if eq $x "" }}{{ else if $x }}{{ end }}
  loop: "{{ range $i, $x := until 3 }}{{ $i }}{{ $x }}{{ randAlphaNum 5 }}{{ end }}"
  loop-over-a-number: "{{ range 3 }}{{ . }}{{ randAlphaNum 5 }}{{ end }}{{ range $i := 2 }}{{ $i }}{{ randAlphaNum 5 }}{{ end }}"
  loop-over-nothing: "{{ range $i, $x := .Values.none }}{{ randAlphaNum 5 }}{{ else }}{{ $x }}{{ randAlphaNum 5 }}{{ end }}"
  loop-that-ends: "{{ range $x := list 1 2 3 }}{{ if eq $x 1 }}{{ continue }}{{ end }}{{ $x }}{{ randAlphaNum 5 }}{{ break }}{{ end }}"
  braces: '{ {{- "a" -}} {{ randAlpha 10 }} { {{- with randAlpha 10 }}{{ . }}{{ end -}} }}'
`
	in := helmChart(t, map[string]string{
		"templates/calls.yaml":    text,
		"templates/_helpers.tpl":  `{{ define "password" }}{{ randAlphaNum 10 }}{{ end }}`,
		"templates/included.yaml": configMap("included") + "data: {password: {{ randAlphaNum 10 }}}\n",
	})
	in.Values = map[string]any{"password": "secret", "count": int64(10), "text": "{{ randAlphaNum 10 }}"}
	return in
}

// TestGeneratedCalls: whatever form a call has, its value is new in the first rendering and the
// same in all others.
func TestGeneratedCalls(t *testing.T) {
	in := generating(t)
	first := mustRender(t, in)
	values := dataOf(first)
	var nondeterministic []string
	for _, pointers := range first.NondeterministicFields {
		for _, pointer := range pointers {
			nondeterministic = append(nondeterministic, strings.TrimPrefix(pointer, "/data/"))
		}
	}
	for key := range values {
		if _, name, _ := strings.Cut(key, "/"); !slices.Contains(nondeterministic, name) {
			t.Errorf("%s is %q, and not taken for a new value", name, values[key])
		}
	}
	if sum := calls["included-file"]; sum == "" || len(values) != len(calls)+8 {
		t.Errorf("%d values", len(values))
	}

	in.Generated = first.Generated
	again := mustRender(t, in)
	if diff := cmp.Diff(values, dataOf(again)); diff != "" {
		t.Errorf("values (-first +again):\n%s", diff)
	}
	if len(again.Nondeterministic) > 0 {
		t.Errorf("unstable with stored values: %v", again.NondeterministicFields)
	}
	if diff := cmp.Diff(first.Generated, again.Generated); diff != "" {
		t.Errorf("generated values (-first +again):\n%s", diff)
	}
	in.Values = map[string]any{"password": "another", "count": int64(10), "text": "{{ randAlphaNum 10 }}"}
	var changed []string
	for key, value := range dataOf(mustRender(t, in)) {
		if value != values[key] {
			changed = append(changed, key)
		}
	}
	if diff := cmp.Diff([]string{"calls/login"}, changed); diff != "" {
		t.Errorf("changed by another password (-want +got):\n%s", diff)
	}
}

// TestGeneratedIdentities: a call is known by its identity for as long as the component exists. If
// this test fails, all components get new passwords.
func TestGeneratedIdentities(t *testing.T) {
	in := helmChart(t, map[string]string{
		"templates/secret.yaml": `apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-login
data:
  password: {{ randAlphaNum 10 | quote }}
  {{- range $name, $user := .Values.users }}
  {{ $name }}: {{ include "token" $user }}
  {{- end }}
`,
		"templates/_helpers.tpl": "{{ define \"token\" }}{{ $token := randAlpha 20 }}{{ htpasswd \"user\" $token }}{{ end }}",
	})
	in.Values = map[string]any{"users": map[string]any{"jane": map[string]any{}}}
	got := map[string]string{}
	for identity, value := range mustRender(t, in).Generated {
		got[identity] = value.Place + " " + value.SignedBy
	}
	const token = "templates/secret.yaml#6b1b1c30fda7c2fc041b.e44ecd94ff9c65bb850c.1"
	want := map[string]string{
		"templates/secret.yaml#79ba997ce9a4e2169c62.d832578bb9af20744123.1": "templates/secret.yaml: randAlphaNum 10 ",
		token: "templates/_helpers.tpl: randAlpha 20 ",
		"templates/secret.yaml#1399cedeedb8813a10f2.ffb7476e59ed5fbfd8ed.1": `templates/_helpers.tpl: htpasswd "user" $token ` + token,
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("identities (-want +got):\n%s", diff)
	}
}

// A loop over the lines of a file in Latin-1, or over names that trunc has cut inside a letter, has items that are not
// UTF-8. Records have the identities below.
func TestGeneratedIdentitiesOfInvalidUTF8(t *testing.T) {
	tests := map[string]struct{ line, function, want string }{
		"a line in UTF-8":                   {"jürgen", "randAlpha 10", "b9063599678ef2cceeb7.1c6d3b018b745197006e.1"},
		"a line in Latin-1":                 {"j\xfcrgen", "randAlpha 10", "32da025404b8ea128cfc.43f3e4e18eeac934b5a0.1"},
		"a line that an editor has damaged": {"j\ufffdrgen", "randAlpha 10", "ce34e12ca170035381dc.e4090890111b128da557.1"},
		"a line with both, and escapes":     {"<\"j\ufffd\xfc\xfc\\ufffd\">", "randAlpha 10", "25afd8880c3768396c55.c6d69da2ac47e98e1bcb.1"},
		"an argument that is cut":           {"jürgen", `htpasswd (trunc 2 .) "password" | b64enc`, "3eed95d7cf7ddffc0900.dce571e4f1ab8a1aaa09.1"},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			in := helmChart(t, map[string]string{
				"users.txt": test.line,
				"templates/secret.yaml": configMap("login") +
					`data: {password: {{ range .Files.Lines "users.txt" }}{{ ` + test.function + " }}{{ end }}}\n",
			})
			got := slices.Collect(maps.Keys(mustRender(t, in).Generated))
			if diff := cmp.Diff([]string{"templates/secret.yaml#" + test.want}, got); diff != "" {
				t.Errorf("identities (-want +got):\n%s", diff)
			}
		})
	}
}

// TestGeneratedValuesStay: a new version of a chart, and other values, change no generated value,
// and give none to somebody else.
func TestGeneratedValuesStay(t *testing.T) {
	const head = "apiVersion: example.org/v1\nkind: Widget\nmetadata:\n  name: "
	users := func(names ...string) map[string]any {
		var list []any
		for _, name := range names {
			list = append(list, map[string]any{"name": name, "role": "of-" + strings.Join(names, "-")})
		}
		return map[string]any{"users": list}
	}
	plain := func(names ...any) map[string]any { return map[string]any{"users": names} }
	type version struct {
		files  map[string]string
		values map[string]any
	}
	file := func(text string) map[string]string { return map[string]string{"templates/a.yaml": text} }
	tests := map[string]struct {
		old, new version
		// changed are the values that are to be new.
		changed []string
	}{
		"lines above, and another indentation": {
			old: version{files: file(head + "a\ndata:\n  x: {{ randAlpha 10 }}\n  y: {{ randAlpha 10 }}\n")},
			new: version{files: file("# a comment\n{{- $z := randAlpha 10 }}\n" + head +
				"a\n  labels: {a: b}\ndata:\n    z: {{ $z }}\n    w: {{ randAlpha 10 }}\n    x: {{ randAlpha 10 }}\n    y: {{ randAlpha 10 }}\n")},
		},
		"another order": {
			old: version{files: file(head + "a\ndata:\n  x: {{ randAlpha 10 }}\n  y: {{ randAlpha 10 }}\n")},
			new: version{files: file(head + "a\ndata:\n  y: {{ randAlpha 10 }}\n  x: {{ randAlpha 10 }}\n")},
		},
		"an edited action": {
			old: version{files: file(head + "a\ndata:\n  x: {{ randAlpha 10 }}\n")},
			new: version{files: file(head + "a\ndata:\n  {{- if .Values.x }}\n  x: {{ .Values.x }}\n  {{- else }}\n  x: {{ .Values.y | default " +
				"(randAlpha 10) | quote }}\n  {{- end }}\n")},
		},
		"other arguments": {
			old:     version{files: file(head + "a\ndata:\n  x: {{ randAlpha 10 }}\n  y: {{ randAlpha 10 }}\n")},
			new:     version{files: file(head + "a\ndata:\n  x: {{ randAlpha 12 }}\n  y: {{ randAlpha 10 }}\n")},
			changed: []string{"a/x"},
		},
		"an object above with the same keys": {
			old: version{files: file(head + "{{ .Release.Name }}-a\ndata:\n  x: {{ randAlpha 10 }}\n")},
			new: version{files: file(head + "{{ .Release.Name }}-b\ndata:\n  x: {{ randAlpha 10 }}\n---\n" + head +
				"{{ .Release.Name }}-a\ndata:\n  x: {{ randAlpha 10 }}\n")},
		},
		"an object above, and a condition around both": {
			old: version{files: file("{{ if true }}\n" + head + "{{ .Release.Name }}-a\ndata:\n  x: {{ randAlpha 10 }}\n{{ end }}")},
			new: version{files: file("{{ if true }}\n" + head + "{{ .Release.Name }}-b\ndata:\n  x: {{ randAlpha 10 }}\n---\n" + head +
				"{{ .Release.Name }}-a\ndata:\n  x: {{ randAlpha 10 }}\n{{ end }}")},
		},
		"variables": {
			old: version{files: file("{{ $x := randAlpha 10 }}{{ $y := randAlpha 10 }}" + head + "a\ndata:\n  x: {{ $x }}\n  y: {{ $y }}\n")},
			new: version{files: file("{{ $z := randAlpha 10 }}\n{{ $y := randAlpha 10 }}\n{{ $x := .Values.x | default (randAlpha 10) }}\n" + head +
				"a\ndata:\n  x: {{ $x }}\n  y: {{ $y }}\n  z: {{ $z }}\n")},
		},
		"a dictionary": {
			old: version{files: file("{{ $d := dict \"x\" (randAlpha 10) }}{{ $_ := set $d \"y\" (randAlpha 10) }}" + head +
				"a\ndata: {{ toJson $d }}\n")},
			new: version{files: file("{{ $d := dict }}{{ $_ := set $d \"z\" (randAlpha 10) }}{{ $_ := set $d \"y\" (randAlpha 10) }}" + head +
				"a\ndata: {{ toJson $d }}\n")},
		},
		"a renamed file and a moved helper": {
			old: version{files: map[string]string{"templates/a.yaml": head + "a\ndata:\n  x: {{ randAlpha 10 }}\n  y: {{ include \"y\" . }}\n",
				"templates/_a.tpl": "{{ define \"y\" }}{{ randAlpha 10 }}{{ end }}"}},
			new: version{files: map[string]string{"templates/b.yaml": head + "a\ndata:\n  x: {{ randAlpha 10 }}\n  y: {{ include \"y\" . }}\n",
				"templates/_b.tpl": "{{ define \"z\" }}{{ randAlpha 10 }}{{ end }}\n{{ define \"y\" }}\n{{- randAlpha 10 }}{{ end }}"}},
		},
		"items of a list in front": {
			old: version{file(head + "a\ndata:\n  {{- range .Values.users }}\n  {{ .name }}: {{ randAlpha 10 }}\n  {{- end }}\n"),
				users("jane", "john")},
			new: version{file(head + "a\ndata:\n  {{- range $i, $user := .Values.users }}\n  {{ $user.name }}: {{ randAlpha 10 }}\n  {{- end }}\n"),
				users("anna", "jane", "otto", "john")},
		},
		"plain items of a list in front": {
			old: version{file(head + "a\ndata:\n  {{- range .Values.users }}\n  {{ . " +
				"}}: {{ include \"p\" $ }}\n  {{- end }}\n{{ define \"p\" }}{{ randAlpha 10 }}{{ end }}"), plain("jane", "john")},
			new: version{file(head + "a\ndata:\n  {{- range .Values.users }}\n  {{ . " +
				"}}: {{ include \"p\" $ }}\n  {{- end }}\n{{ define \"p\" }}{{ randAlpha 10 }}{{ end }}"), plain("anna", "john", "jane")},
		},
		"an item that is replaced": {
			old: version{file("{{ range .Values.users }}---\n" + head +
				"{{ .name }}\ndata: {x: {{ randAlpha 10 }}, y: {{ tpl \"{{ randAlpha 10 }}\" $ }}}\n{{ end }}"), users("jane")},
			new: version{file("{{ range .Values.users }}---\n" + head +
				"{{ .name }}\ndata: {x: {{ randAlpha 10 }}, y: {{ tpl \"{{ randAlpha 10 }}\" $ }}}\n{{ end }}"), users("john")},
		},
		"entries of a map in front": {
			old: version{file(head + "a\ndata:\n  {{- range $name, $_ := .Values.users }}\n  {{ $name }}: {{ randAlpha 10 }}\n  {{- end }}\n"),
				map[string]any{"users": map[string]any{"jane": true}}},
			new: version{file(head + "a\ndata:\n  {{- range $name, $_ := .Values.users }}\n  {{ $name }}: {{ randAlpha 10 }}\n  {{- end }}\n"),
				map[string]any{"users": map[string]any{"anna": true, "jane": false}}},
		},
		"another helper": {
			old: version{files: file(head + "a\ndata:\n  x: {{ include \"old\" . }}\n  y: {{ include \"old\" . " +
				"}}\n{{ define \"old\" }}{{ randAlpha 10 }}{{ end }}")},
			new: version{files: file(head + "a\ndata:\n  x: {{ include \"new\" . | quote }}\n  y: {{ include \"new\" . " +
				"}}\n{{ define \"new\" }}{{ $x := randAlpha 10 }}{{ $x }}{{ end }}")},
		},
		"environment variables": {
			old: version{files: file(head + "a\ndata:\n  list: # of X\n  - name: X\n    value: {{ randAlpha 10 }}\n")},
			new: version{files: file(head + "a\ndata:\n  list:\n  - name: X\n    value: {{ randAlpha 10 }}\n  other:\n  - name: Y\n    value: {{ " +
				"randAlpha 10 }}\n")},
		},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			old := helmChart(t, test.old.files)
			old.Values = test.old.values
			first := mustRender(t, old)
			next := helmChart(t, test.new.files)
			next.Values, next.Generated = test.new.values, first.Generated
			before, after := dataOf(first), dataOf(mustRender(t, next))
			var changed []string
			for key, value := range after {
				was, known := before[key]
				if known && was != value {
					changed = append(changed, key)
				}
				if !known && slices.Contains(slices.Collect(maps.Values(before)), value) {
					t.Errorf("%s has the value of another key", key)
				}
			}
			if diff := cmp.Diff(test.changed, changed); diff != "" {
				t.Errorf("new values (-want +got):\n%s", diff)
			}
		})
	}
}

// TestGeneratedCertificates: a certificate belongs to its key and its CA, in each rendering.
func TestGeneratedCertificates(t *testing.T) {
	in := helmChart(t, map[string]string{"templates/a.yaml": `
{{- $ca := genCA "ca" 365 }}
{{- $signed := genSignedCert "web" (list "10.0.0.1") (list "web.example") (int .Values.days) $ca }}
{{- $key := genPrivateKey "ecdsa" }}
{{- $caWithKey := genCAWithKey "ca" 365 $key }}
{{- $withKey := genSignedCertWithKey "web" nil (list "web.example") 30 $caWithKey (genPrivateKey "ecdsa") }}
{{- $self := genSelfSignedCertWithKey "web" nil (list "web.example") 30 $key }}
{{- $given := buildCustomCert (b64enc $ca.Cert) (b64enc $ca.Key) }}
{{- $byGiven := genSignedCert "other" nil (list "web.example") 30 $given }}
apiVersion: example.org/v1
kind: Widget
metadata: {name: a}
data: {{ dict "ca" $ca "signed" $signed "caWithKey" $caWithKey "withKey" $withKey "self" $self "byGiven" $byGiven | toJson }}
`})
	in.Values = map[string]any{"days": int64(30)}
	type pair struct{ Cert, Key string }
	pairs := func(out *spec.Output) map[string]pair {
		all := map[string]pair{}
		text, _ := json.Marshal(manifest(t, out, "Widget.example.org/a").Object.Object["data"])
		if err := json.Unmarshal(text, &all); err != nil {
			t.Fatal(err)
		}
		return all
	}
	check := func(all map[string]pair) {
		t.Helper()
		for name, signer := range map[string]string{"signed": "ca", "withKey": "caWithKey", "self": "self", "byGiven": "ca"} {
			if _, err := tls.X509KeyPair([]byte(all[name].Cert), []byte(all[name].Key)); err != nil {
				t.Errorf("%s: %v", name, err)
			}
			block, _ := pem.Decode([]byte(all[name].Cert))
			certificate, err := x509.ParseCertificate(block.Bytes)
			if err != nil {
				t.Fatal(err)
			}
			roots := x509.NewCertPool()
			roots.AppendCertsFromPEM([]byte(all[signer].Cert))
			if _, err := certificate.Verify(x509.VerifyOptions{Roots: roots, DNSName: "web.example"}); err != nil {
				t.Errorf("%s: %v", name, err)
			}
		}
	}
	first := mustRender(t, in)
	all := pairs(first)
	check(all)
	signers := map[string]string{}
	for _, value := range first.Generated {
		if value.SignedBy != "" {
			signers[value.Place] = first.Generated[value.SignedBy].Place
		}
	}
	const file = "templates/a.yaml: "
	if diff := cmp.Diff(map[string]string{
		file + `genSignedCert "web" (list "10.0.0.1") (list "web.example") (int .Values.days) $ca`: file + `genCA "ca" 365`,
		file + `genCAWithKey "ca" 365 $key`: file + `genPrivateKey "ecdsa"`,
		file + `genSignedCertWithKey "web" nil (list "web.example") 30 $caWithKey (genPrivateKey "ecdsa")`: file + `genCAWithKey "ca" 365 $key`,
		file + `genSelfSignedCertWithKey "web" nil (list "web.example") 30 $key`:                           file + `genPrivateKey "ecdsa"`,
		file + `genSignedCert "other" nil (list "web.example") 30 $given`:                                  file + `genCA "ca" 365`,
	}, signers); diff != "" {
		t.Errorf("signers (-want +got):\n%s", diff)
	}

	in.Generated = first.Generated
	if diff := cmp.Diff(all, pairs(mustRender(t, in))); diff != "" {
		t.Errorf("certificates (-first +again):\n%s", diff)
	}
	// One certificate gets another lifetime, and one is generated again.
	in.Values = map[string]any{"days": int64(60)}
	in.Generated = maps.Clone(first.Generated)
	maps.DeleteFunc(in.Generated, func(_ string, value component.GeneratedValue) bool { return strings.Contains(value.Place, `"other"`) })
	renewed := pairs(mustRender(t, in))
	check(renewed)
	var changed []string
	for _, name := range slices.Sorted(maps.Keys(all)) {
		if all[name] != renewed[name] {
			changed = append(changed, name)
		}
	}
	if diff := cmp.Diff([]string{"byGiven", "signed"}, changed); diff != "" {
		t.Errorf("changed certificates (-want +got):\n%s", diff)
	}
}

func TestACertificateFollowsTheKeyAndTheCAOfTheUser(t *testing.T) {
	const head = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: "
	draw := func() map[string]string {
		return dataOf(mustRender(t, helmChart(t, map[string]string{"templates/a.yaml": head +
			`{{ $ca := genCAWithKey "ca" 9 (genPrivateKey "ecdsa") }}` +
			`{{ dict "ca" $ca.Cert "caKey" $ca.Key "key" (genPrivateKey "ecdsa") | toJson }}`})))
	}
	one, other := draw(), draw()
	in := helmChart(t, map[string]string{"templates/a.yaml": head +
		`{{ $ca := buildCustomCert (b64enc .Values.ca) (b64enc .Values.caKey) }}` +
		`{{ dict "cert" (genSignedCertWithKey "web" nil nil 9 $ca .Values.key).Cert | toJson }}`})
	in.Values = map[string]any{"ca": one["a/ca"], "caKey": one["a/caKey"], "key": one["a/key"]}
	first := mustRender(t, in)
	in.Generated = first.Generated

	for name, test := range map[string]struct {
		ofCA, ofKey map[string]string
		stays       bool
	}{
		"both stay":       {one, one, true},
		"the CA changes":  {other, one, false},
		"the key changes": {one, other, false},
	} {
		in.Values = map[string]any{"ca": test.ofCA["a/ca"], "caKey": test.ofCA["a/caKey"], "key": test.ofKey["a/key"]}
		cert := dataOf(mustRender(t, in))["a/cert"]
		if stays := cert == dataOf(first)["a/cert"]; stays != test.stays {
			t.Errorf("%s: the certificate stays: %t", name, stays)
		}

		pair, err := tls.X509KeyPair([]byte(cert), []byte(test.ofKey["a/key"]))
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		roots := x509.NewCertPool()
		roots.AppendCertsFromPEM([]byte(test.ofCA["a/ca"]))
		if _, err := pair.Leaf.Verify(x509.VerifyOptions{Roots: roots}); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// TestGeneratedErrors: messages name the places that the author of a chart finds.
func TestGeneratedErrors(t *testing.T) {
	for name, test := range map[string]struct{ text, want string }{
		"the words of the author": {"\n{{ randAlpha 5 }} {{ fail \"give a name\" }}", `execution error at (app/templates/a.yaml:2:21): give a name`},
		"a wrong argument": {"\n\n{{ randAlpha \"x\" }}",
			`template: app/templates/a.yaml:3:13: executing "app/templates/a.yaml" at <"x">: expected integer; found "x"`},
		"an included template": {"{{ now }}\n{{ include \"none\" . }}",
			`template: app/templates/a.yaml:2:3: executing "app/templates/a.yaml" at <include "none" .>: error calling include`},
		"what does not parse": {"{{ randAlpha 5 }}\n{{ if }}", `parse error at (app/templates/a.yaml:2): missing value for if`},
	} {
		t.Run(name, func(t *testing.T) {
			in := helmChart(t, map[string]string{"templates/a.yaml": test.text})
			_, err := new(Renderer).Render(t.Context(), in)
			wantProblems(t, err, test.want)
			if strings.Contains(err.Error(), "_generated") {
				t.Errorf("the error shows the rewritten template: %v", err)
			}
		})
	}
}

// TestOrderOfMaps: keys and values have the same order each time.
func TestOrderOfMaps(t *testing.T) {
	const text = `{{ $m := dict "e" 1 "d" 2 "c" 3 "b" 4 "a" 5 "f" 6 "g" 7 }}data: {keys: "{{ keys $m (dict "x" 1) | join "" }}", ` +
		`values: "{{ values $m | join "" }}"}`
	chart := helmChart(t, map[string]string{"templates/a.yaml": configMap("a") + text})
	folder := files(t, map[string]string{"a.yaml": configMap("a") + text})
	folder.Values = map[string]any{}
	for name, in := range map[string]spec.Input{"chart": chart, "folder": folder} {
		if diff := cmp.Diff(map[string]string{"a/keys": "abcdefgx", "a/values": "5432167"}, dataOf(mustRender(t, in))); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

// TestGeneratedInFolders: templates of folders and kustomizations generate their values once, too.
func TestGeneratedInFolders(t *testing.T) {
	text := func(before string) string {
		return before + configMap("a") + `data:
  x: {{ randAlphaNum 10 }}
  y: {{ include "y" . }}
  z: {{ tpl "{{ randAlphaNum 10 }}" . }}
  now: {{ now | date "2006-01-02T15:04:05" | quote }}
  {{- range .users }}
  {{ .name }}: {{ htpasswd .name .password | quote }}
  {{- end }}
{{ define "y" }}{{ randAlphaNum (.length | default 10) }}{{ end }}`
	}
	users := func(names ...string) map[string]any {
		var list []any
		for _, name := range names {
			list = append(list, map[string]any{"name": name, "password": "of-" + name})
		}
		return map[string]any{"users": list}
	}
	for name, more := range map[string]map[string]string{
		"plain files":     {},
		"a kustomization": {"kustomization.yaml": "resources: [a.yaml]\nnamePrefix: p-\n"},
	} {
		t.Run(name, func(t *testing.T) {
			contents := map[string]string{"a.yaml": text("")}
			maps.Copy(contents, more)
			in := files(t, contents)
			in.Values = users("jane")
			first := mustRender(t, in)
			if len(first.Nondeterministic) != 1 || len(first.Generated) != 5 {
				t.Errorf("%d objects are unstable, and there are %d values", len(first.Nondeterministic), len(first.Generated))
			}
			contents["a.yaml"] = text("# moved\n\n")
			in = files(t, contents)
			in.Values, in.Generated = users("anna", "jane"), first.Generated
			again := dataOf(mustRender(t, in))
			for key, value := range dataOf(first) {
				if again[key] != value {
					t.Errorf("%s was %q, and is %q", key, value, again[key])
				}
			}
		})
	}
	_, err := new(Renderer).Render(t.Context(), func() spec.Input {
		in := files(t, map[string]string{"a.yaml": "a: {{ now }}\nb: {{ randAlpha 1000001 }}"})
		in.Values = map[string]any{}
		return in
	}())
	wantProblems(t, err, "a.yaml, line 2: randAlpha: 1000001 exceeds the limit of 1000000")
}

// TestCorpusUpgrades: a new version of a public chart generates nothing that the old one had.
func TestCorpusUpgrades(t *testing.T) {
	corpus, _ := corpusFolders(t)
	charts, err := filepath.Glob(filepath.Join(corpus, "charts", "*", "chart-old"))
	if err != nil || len(charts) == 0 {
		t.Fatal("there are no old charts", err)
	}
	for _, old := range charts {
		name := filepath.Base(filepath.Dir(old))
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			in := spec.Input{Release: spec.Release{Name: "demo", Namespace: "demo", Revision: 1, IsInstall: true}, Files: spec.Files{Chart: true}}
			in.Files.FS = load(t, source.HelmChart{Path: old})
			before := mustRender(t, in)
			if before.Generated == nil {
				return
			}
			next := in
			next.Files.FS = load(t, source.HelmChart{Path: filepath.Join(filepath.Dir(old), "chart")})
			next.Generated, next.Release.Revision = before.Generated, 2
			after := mustRender(t, next)
			had := map[object.ID]object.Manifest{}
			for _, manifest := range before.Manifests {
				had[manifest.ID()] = manifest
			}
			for id, pointers := range before.NondeterministicFields {
				for _, pointer := range pointers {
					was, _ := jsonvalue.ValueAt(had[id].Object.Object, pointer)
					is, exists := jsonvalue.ValueAt(manifest(t, after, id.String()).Object.Object, pointer)
					if exists && id.Kind == "Secret" && !cmp.Equal(was, is) {
						t.Errorf("%s %s has another value", id, pointer)
					}
				}
			}
			for identity, value := range after.Generated {
				if _, known := before.Generated[identity]; !known {
					t.Errorf("the new version generates %s", value.Place)
				}
			}
		})
	}
}

func TestAShortRandomValueIsNeverTakenForAConstant(t *testing.T) {
	const coins = 30
	text := "data:\n  constant: a{{ randInt 1 2 }}\n"
	for i := range coins {
		text += fmt.Sprintf("  coin%d: a{{ randInt 0 2 }}\n", i)
	}
	templates := files(t, map[string]string{"a.yaml": configMap("a") + text})
	templates.Values = map[string]any{}
	for name, in := range map[string]spec.Input{
		"chart":         helmChart(t, map[string]string{"templates/a.yaml": configMap("a") + text}),
		"templates":     templates,
		"kustomization": withCharts(t, "{name: app}", text),
	} {
		out := mustRender(t, in)
		if fields := slices.Concat(slices.Collect(maps.Values(out.NondeterministicFields))...); len(fields) != coins {
			t.Errorf("%s: the unstable fields are %v, want all %d coins", name, fields, coins)
		}
	}
}
