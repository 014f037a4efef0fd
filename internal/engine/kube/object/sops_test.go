package object

import (
	"encoding/base64"
	"strconv"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func TestWhichFieldsHaveCiphertext(t *testing.T) {
	const value = "ENC[AES256_GCM,data:cHc=,iv:a+/=,tag:dGFn,type:str]"
	const file = "password: " + value + "\nsops:\n  mac: " + value + "\n"
	encoded := func(text string) string { return base64.StdEncoding.EncodeToString([]byte(text)) }
	asMap := map[string]any{"password": value, "sops": map[string]any{"mac": value}}

	for name, test := range map[string]struct {
		kind string
		data map[string]any
		want []string
	}{
		"a password in a Secret":        {"Secret", map[string]any{"b": encoded(value), "a": encoded(value)}, []string{"/data/a", "/data/b"}},
		"a part of a URL":               {"ConfigMap", map[string]any{"url": "db://app:" + value + "@db"}, []string{"/data/url"}},
		"an item of a list":             {"Database", map[string]any{"users": []any{"root", value}}, []string{"/data/users/1"}},
		"a key whose name ends in mac":  {"ConfigMap", map[string]any{"a": "hmac: " + value}, []string{"/data/a"}},
		"a password beside its file":    {"ConfigMap", map[string]any{"file": file, "password": value}, []string{"/data/password"}},
		"a password beside its map":     {"Database", map[string]any{"values": asMap, "values2": value}, []string{"/data/values2"}},
		"a whole file in a Secret":      {"Secret", map[string]any{"file": encoded(file)}, nil},
		"a whole file as a map":         {"Database", map[string]any{"values": asMap}, nil},
		"JSON inside a quoted string":   {"ConfigMap", map[string]any{"a": strconv.Quote(`{"sops": {"mac": "` + value + `"}}`)}, nil},
		"dotenv inside a quoted string": {"ConfigMap", map[string]any{"a": strconv.Quote("A=" + value + "\nsops_mac=" + value)}, nil},
		"a text about the format":       {"ConfigMap", map[string]any{"rule": "values begin with ENC[AES256_GCM,data:"}, nil},
	} {
		obj := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": test.kind, "data": test.data}}
		if diff := cmp.Diff(test.want, Ciphertext(obj), cmpopts.EquateEmpty()); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
