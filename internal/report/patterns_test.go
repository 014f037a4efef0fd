package report

import "testing"

func TestPatternsOfSensitiveFields(t *testing.T) {
	for _, c := range []struct {
		pattern, id string
		want        bool
	}{
		{"*", "ConfigMap/shop/main", true},
		{"Database.example.com/*/*", "Database.example.com/main", true},
		{"Database.example.com/shop/main", "Database.example.com/main", true},
		{"Database.example.com/main", "Database.example.com/shop/main", true},
		{"Database.example.com/other/main", "Database.example.com/shop/main", false},
		{"Database.example.com/*/other", "Database.example.com/main", false},
		{"Deployment.apps/web", "Deployment.apps/shop/web", false},
	} {
		if got := matchesID(c.pattern, c.id); got != c.want {
			t.Errorf("%s matches %s: got %t", c.pattern, c.id, got)
		}
	}
}
