package blueprint

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// modules.md: versions that are used stay, others up to the limit.
func TestWhichVersionsStay(t *testing.T) {
	versions := func(names string) []record.BlueprintVersion {
		var all []record.BlueprintVersion
		for name := range strings.FieldsSeq(names) {
			all = append(all, record.BlueprintVersion{Digest: name})
		}
		return all
	}
	for name, test := range map[string]struct {
		versions      string
		limit         int
		used          string
		kept, dropped string
	}{
		"fewer than the limit":             {"c b a", 5, "", "c b a", ""},
		"the oldest go":                    {"d c b a", 1, "", "d c", "b a"},
		"one in use stays":                 {"d c b a", 1, "a", "d c a", "b"},
		"the current one is no former one": {"d c", 1, "", "d c", ""},
	} {
		t.Run(name, func(t *testing.T) {
			kept, dropped := SplitVersions(versions(test.versions), test.limit, map[string]bool{test.used: true})
			if diff := cmp.Diff([][]record.BlueprintVersion{versions(test.kept), versions(test.dropped)},
				[][]record.BlueprintVersion{kept, dropped}); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestSecretsInClearAreNoticed(t *testing.T) {
	for name, test := range map[string]struct {
		file string
		want bool
	}{
		"no Secret":             {"kind: ConfigMap\ndata:\n  password: a\n", false},
		"a value":               {"kind: Secret\nstringData:\n  password: hunter2\n", true},
		"saved on Windows":      {"\ufeffkind: Secret\r\nstringData:\r\n  password: hunter2\r\n", true},
		"after another one":     {"kind: Secret\ndata:\n  a: '{{ .a }}'\n  b: aGVsbG8=\n", true},
		"in one line":           {"kind: Secret\ndata: {password: aGVsbG8=}\n", true},
		"of a second document":  {"kind: ConfigMap\n---\nkind: Secret\ndata:\n  a: aGVsbG8=\n", true},
		"of a template":         {"kind: Secret\nstringData:\n  password: {{ .password }}\n", false},
		"of a template, quoted": {"kind: Secret\nstringData:\n  password: \"{{ .password }}\"\n", false},
		"from yamlencode":       {"\"kind\": \"Secret\"\n\"stringData\":\n  \"password\": \"hunter2\"\n", true},
		"from jsonencode":       {`{"kind":"Secret","stringData":{"password":"hunter2"}}`, true},
		"in a List":             {`{"kind":"List","items":[{"kind":"Secret","stringData":{"pin":4711}}]}`, true},
		"in a block":            {"kind: Secret\nstringData:\n  key: |\n    hunter2\n", true},
		"beside a template":     {"kind: Secret\r\nstringData:\r\n  user: {{ .user }}\r\n  password: hunter2\r\n", true},
		"of a template in JSON": {`{"kind":"Secret","stringData":{"password":"{{ .password }}"}}`, false},
		"of a variable":         {"kind: Secret\nstringData:\n  password: ${PASSWORD}\n", false},
		"none":                  {"kind: Secret\ndata: {}\n", false},
		"encrypted":             {"kind: Secret\ndata:\n  a: ENC[AES256_GCM,data:x]\nsops:\n  version: 3\n", false},
		"a reference to one":    {"kind: Pod\nspec:\n  secret: x\n", false},
	} {
		t.Run(name, func(t *testing.T) {
			got := SecretsInClear(Blueprint{Files: map[string]string{"a.yaml": test.file}})
			if (len(got) > 0) != test.want {
				t.Errorf("the warnings are %v", got)
			}
		})
	}
}

func TestTheCurrentVersionComesFirst(t *testing.T) {
	for applied, want := range map[string]string{"a": "a", "a a": "a", "a b c": "c b a", "a b c a": "a c b"} {
		var opened Opened
		for digest := range strings.FieldsSeq(applied) {
			SetCurrent(session.New(session.Options{}), &opened, Blueprint{}, digest, &Private{})
		}
		var got []string
		for _, version := range opened.Record.Versions {
			got = append(got, version.Digest)
		}
		if strings.Join(got, " ") != want {
			t.Errorf("after %s: got %v, want %s", applied, got, want)
		}
	}
}

func TestTheSizeOfAnObjectIsLimited(t *testing.T) {
	for size, fits := range map[int]bool{MaxObjectSize - 1: true, MaxObjectSize: false} {
		_, err := CheckObject(t.Context(), session.New(session.Options{}), Blueprint{Files: map[string]string{"a": strings.Repeat("x", size)}})
		if (err == nil) != fits {
			t.Errorf("%d bytes: got the error %v", size, err)
		}
	}
}
