package report

import (
	"strings"
	"testing"
)

func TestAUserNameHidesNoImage(t *testing.T) {
	const id = "Deployment.apps/prod/shop-web"
	running := func(tag string) map[string]any {
		return state(texts{id: "updated (" + tag + ")"}, texts{id: `{"spec":{"containers":[{"name":"a","image":"shop-web:` + tag + `"}]}}`})
	}
	for name, c := range map[string]struct {
		attribute string
		value     any
		shown     bool
	}{
		"a user in sensitive_values":                       {"sensitive_values", "db: {username: shop, password: Zq81xLw7}", true},
		"a user in set_sensitive":                          {"set_sensitive", []any{texts{"name": "auth.username", "value": "shop"}}, true},
		"a password":                                       {"sensitive_values", "db: {username: shop, password: shop}", false},
		"a password in a URL":                              {"sensitive_values", "db: {username: shop, url: 'redis://a:shop@db'}", false},
		"a marked value, which the provider does not mask": {"values", texts{"username": "shop"}, false},
	} {
		t.Run(name, func(t *testing.T) {
			after := running("2")
			after[c.attribute] = c.value
			marks := map[string]any{"sensitive_values": true, "set_sensitive": true, "values": map[string]bool{"username": true}}
			r := planOf(t, []string{"update"}, map[string]any{"before": running("1"), "after": after, "after_sensitive": marks})
			text := r.Markdown(CommentLimit)
			if !c.shown && strings.Contains(strings.ReplaceAll(text, "shop-web", ""), "shop") {
				t.Errorf("the password shows outside the name:\n%s", text)
			}
			if strings.Contains(text, "shop-web:2") != c.shown || strings.Contains(text, "shop-web 1 -> 2") != c.shown {
				t.Errorf("want shown = %v:\n%s", c.shown, text)
			}
		})
	}
}

func TestAPasswordCutsNoName(t *testing.T) {
	const id = "ConfigMap/prod/postgres-backups"
	for name, c := range map[string]struct {
		attribute string
		value     any
		whole     bool
	}{
		"in sensitive_values":                            {"sensitive_values", "password: postgres", true},
		"in set_sensitive":                               {"set_sensitive", []any{texts{"name": "password", "value": "postgres"}}, true},
		"a marked value, from which the name may derive": {"values", texts{"password": "postgres"}, false},
	} {
		t.Run(name, func(t *testing.T) {
			before := state(texts{id: "created (1)"}, texts{id: `{"data":{"a":"b"}}`})
			after := state(texts{id: "updated (2)"}, texts{id: `{"data":{"a":"postgres"}}`})
			after[c.attribute] = c.value
			r := planOf(t, []string{"update"}, map[string]any{"before": before, "after": after, "after_sensitive": map[string]bool{c.attribute: true}})
			r.SetMessages([]Message{{Severity: "warning", Summary: "About " + id, Detail: id + " has --password postgres"}})

			text := r.Markdown(CommentLimit)
			if strings.Contains(text, "postgres-backups") != c.whole || strings.Contains(text, "(sensitive)-backups") == c.whole {
				t.Errorf("want whole names: %v, got:\n%s", c.whole, text)
			}
			if strings.Contains(strings.ReplaceAll(text, "postgres-backups", ""), "postgres") {
				t.Errorf("the password shows outside the name:\n%s", text)
			}
		})
	}
}
