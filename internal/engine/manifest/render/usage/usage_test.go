package usage

import "testing"

func TestMayUse(t *testing.T) {
	for name, test := range map[string]struct {
		text string
		want bool
	}{
		"a field":                       {`{{ .Values.a.key }}`, true},
		"a field in a dead branch":      {`{{ if false }}{{ else }}{{ $.Values.a.key }}{{ end }}`, true},
		"a field of the dot":            {`{{ with .Values.a }}{{ .key }}{{ end }}`, true},
		"a field of a variable":         {`{{ $a := .Values.a | default dict }}{{ $a.key }}`, true},
		"a field in parentheses":        {`{{ ((.Values).a).key }}`, true},
		"a field of an argument":        {`{{ define "t" }}{{ $.key }}{{ end }}{{ template "t" .Values.a }}`, true},
		"a field of a named argument":   {`{{ define "t" }}{{ .x.key }}{{ end }}{{ include "t" (dict "x" .Values.a) }}`, true},
		"a field of an item":            {`{{ define "t" }}{{ (index . 0).key }}{{ end }}{{ include "t" (list .Values.a) }}`, true},
		"a field of a merged map":       {`{{ $m := dict }}{{ $_ := merge $m .Values.a }}{{ $m.key }}`, true},
		"a field of an unknown map":     {`{{ (include "t" . | fromYaml).key }}`, true},
		"a field of a computed map":     {`{{ (index .Values .name).key }}`, true},
		"a field of each map":           {`{{ range $_, $v := .Values }}{{ $v.key }}{{ end }}`, true},
		"a key in quotes":               {`{{ index .Values "a" "key" }}`, true},
		"a key that is dug for":         {`{{ .Values.AsMap | dig "a" "key" 1 }}`, true},
		"a key that is asked for":       {`{{ if hasKey .Values.a "key" }}{{ end }}`, true},
		"a computed key":                {`{{ get .Values.a (print "k" "ey") }}`, true},
		"a computed path":               {`{{ index .Values .part (printf "%sey" "k") }}`, true},
		"a printed map":                 {`{{ with .Values.a }}{{ toYaml . }}{{ end }}`, true},
		"a map that a template prints":  {`{{ define "t" }}{{ .v | toYaml }}{{ end }}{{ include "t" (dict "v" .Values.a) }}`, true},
		"a loop":                        {`{{ range $k, $v := .Values.a }}{{ $k }}{{ end }}`, true},
		"another field":                 {`{{ .Values.a.other }}`, false},
		"the field of another map":      {`{{ .Values.b.key }}{{ .Values.key }}`, false},
		"a condition":                   {`{{ if and .Values.a (not .Values.a) }}{{ end }}`, false},
		"another field of the dot":      {`{{ with .Values.a }}{{ .other }}{{ else }}{{ .Values.key }}{{ end }}`, false},
		"another field of an argument":  {`{{ define "t" }}{{ .x.other }}{{ end }}{{ include "t" (dict "x" .Values.a) }}`, false},
		"a comment":                     {`{{/* .Values.a.key */}} # .Values.a.key`, false},
		"a text that is not a template": {`{{ .Values.a.key `, false},
	} {
		t.Run(name, func(t *testing.T) {
			u := New()
			u.Add("file", test.text)
			if u.MayUse([]string{"a"}, "key") != test.want {
				t.Errorf("%s: want %t", test.text, test.want)
			}
		})
	}
}

func TestMapsWithTheSameKey(t *testing.T) {
	const prints = `{{ define "t" }}{{ toYaml .x.b }}{{ end }}`
	for name, test := range map[string]struct {
		text string
		want bool
	}{
		"the map itself":                      {`{{ toYaml .Values.a.b }}`, true},
		"a parent in a variable":              {`{{ $p := .Values.a }}{{ toYaml $p.b }}`, true},
		"a parent under another key":          {prints + `{{ include "t" (dict "x" .Values.a) }}`, true},
		"a computed parent under another key": {prints + `{{ include "t" (dict "x" (index .Values .name)) }}`, true},
		"a parent for a computed template":    {prints + `{{ include .name (dict "x" .Values.a) }}`, true},
		"a parent as a fallback":              {`{{ toYaml (.Values.z | default .Values.a).b }}`, true},
		"a parent that is merged":             {`{{ $z := .Values.z }}{{ $_ := merge $z .Values.a }}{{ toYaml .Values.z.b }}`, true},
		"a parent that is set":                {`{{ $_ := set .Values "z" .Values.a }}{{ toYaml .Values.z.b }}`, true},
		"a map that is merged":                {`{{ $_ := merge .Values.y.z .Values.a.b }}{{ $y := .Values.y }}{{ toYaml $y.z }}`, true},
		"a map in a new one":                  {`{{ toYaml (merge (dict "z" .Values.a.b) .Values.y).z }}`, true},
		"the map of another parent":           {`{{ toYaml .Values.z.b }}{{ .Values.z.b.key }}`, false},
		"a map at the top":                    {`{{ toYaml .Values.b }}`, false},
		"another parent as the dot":           {`{{ with .Values.z }}{{ toYaml .b }}{{ end }}`, false},
		"another parent under another key":    {prints + `{{ include "t" (dict "x" .Values.z) }}`, false},
	} {
		t.Run(name, func(t *testing.T) {
			u := New()
			u.Add("file", test.text)
			if u.MayUse([]string{"a", "b"}, "key") != test.want {
				t.Errorf("%s: want %t", test.text, test.want)
			}
		})
	}
}

func TestPathsInQuotes(t *testing.T) {
	u := New()
	u.Add("file", `{{ define "at" }}{{ index .context.Values .path }}{{ end }}{{ include "at" (dict "context" $ "path" "auth") }}`)
	if !u.MayUse(nil, "auth") || u.MayUse(nil, "other") {
		t.Errorf("auth: %t, other: %t", u.MayUse(nil, "auth"), u.MayUse(nil, "other"))
	}
}
