package jsonvalue

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

const pointed = `{"data":{"a.b":"1","c/d":"2","~é":"3"},"list":[{"n":"x","v":1},{"n":"y"}]}`

func TestExpand(t *testing.T) {
	t.Parallel()
	for pattern, want := range map[string][]string{
		"/data":         {"/data"},
		"/data/a.b":     {"/data/a.b"},
		"/data/c~1d":    {"/data/c~1d"},
		"/data/~0é":     {"/data/~0é"},
		"/data/*":       {"/data/a.b", "/data/c~1d", "/data/~0é"},
		"/list/*/v":     {"/list/0/v"},
		"/list/1/n":     {"/list/1/n"},
		"/list/2":       nil,
		"/list/01":      nil,
		"/list/-":       nil,
		"/data/a.b/c":   nil,
		"/nothing/here": nil,
	} {
		value := Object(pointed)
		if diff := cmp.Diff(want, Expand(value, pattern)); diff != "" {
			t.Errorf("%s: %s", pattern, diff)
		}
	}
}

func TestWithout(t *testing.T) {
	t.Parallel()
	for patterns, want := range map[string]string{
		"/data":                 `{"list":[{"n":"x","v":1},{"n":"y"}]}`,
		"/data/c~1d /list/0":    `{"data":{"a.b":"1","~é":"3"},"list":[{"n":"y"}]}`,
		"/list/0 /list/1":       `{"data":{"a.b":"1","c/d":"2","~é":"3"},"list":[]}`,
		"/list/*/v /data/*":     `{"data":{},"list":[{"n":"x"},{"n":"y"}]}`,
		"/nothing /list/7/what": pointed,
	} {
		value := Object(pointed)
		got, err := json.Marshal(Without(value, strings.Fields(patterns)))
		if err != nil || string(got) != want {
			t.Errorf("%s: %s, %v", patterns, got, err)
		}
		if unchanged, _ := json.Marshal(value); string(unchanged) != pointed {
			t.Errorf("%s: the value itself became %s", patterns, unchanged)
		}
	}
}

func TestCheckPointer(t *testing.T) {
	t.Parallel()
	for pointer, ok := range map[string]bool{
		"/spec/replicas": true, "/data/a~1b": true, "/data/~0": true, "/*": true, "/data/": true,
		"": false, "/": false, "spec": false, "/a/~": false, "/a/~2": false, ".spec.replicas": false,
	} {
		if err := CheckPointer(pointer); (err == nil) != ok {
			t.Errorf("%s: %v", pointer, err)
		}
	}
}
