package cluster

import (
	"testing"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/managedfields"
)

// servedDocument is the text of an OpenAPI document. All have the same address.
type servedDocument string

func (d servedDocument) Schema(string) ([]byte, error) { return []byte(d), nil }
func (servedDocument) ServerRelativeURL() string       { return "/openapi/v3/api/v1" }

func TestClustersShareOnlyEqualSchemasOfBuiltinTypes(t *testing.T) {
	fetch := func(group, field string) managedfields.TypeConverter {
		t.Helper()
		text := `{"components": {"schemas": {"Thing": {"type": "object", "properties": {"` + field + `": {"type": "string"}}}}}}`
		made, err := fetchConverter(schema.GroupVersion{Group: group, Version: "v1"}, servedDocument(text))
		if err != nil {
			t.Fatal(err)
		}
		return made
	}
	first := fetch("apps", "old")
	if fetch("apps", "old") != first {
		t.Error("the same document was parsed again")
	}
	if fetch("apps", "new") == first {
		t.Error("a cluster with another document has got the schemas of the first one")
	}
	if custom := fetch("shop.example", "own"); fetch("shop.example", "own") == custom {
		t.Error("the schemas of a CRD were kept")
	}
}
