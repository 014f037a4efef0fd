package provider

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// An id is [helm:][CLUSTER:]NAMESPACE/NAME.
func TestImportIDs(t *testing.T) {
	for text, want := range map[string]*importID{
		"shop/web":         {Identity: component.Identity{Namespace: "shop", Name: "web"}},
		"eu:shop/web":      {Identity: component.Identity{Cluster: "eu", Namespace: "shop", Name: "web"}},
		"helm:shop/web":    {Identity: component.Identity{Namespace: "shop", Name: "web"}, helm: true},
		"helm:eu:shop/web": {Identity: component.Identity{Cluster: "eu", Namespace: "shop", Name: "web"}, helm: true},
		"":                 nil, "web": nil, "/web": nil, "shop/": nil, "shop/web/x": nil, ":shop/web": nil, "helm:": nil, "helm:web": nil,
		"eu:": nil, "eu:fr:shop/web": nil, "shop/web:1": nil,
	} {
		got, ok := parseImportID(text)
		if ok != (want != nil) || want != nil && got != *want {
			t.Errorf("%q is %+v (%v), want %+v", text, got, ok, want)
		}
	}
}
