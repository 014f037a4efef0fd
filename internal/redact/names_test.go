package redact

import (
	"testing"

	"sigs.k8s.io/yaml"
)

func TestAWordThatThePlanPrintsIsNoSecret(t *testing.T) {
	const message, hidden = "pull of shop-web failed", "pull of (sensitive)-web failed"
	ids := []string{"Deployment.apps/prod/shop-web"}
	for name, c := range map[string]struct {
		values string
		ids    []string
		want   string
	}{
		"a user who is named after the application": {"{auth: {username: shop}}", ids, message},
		"unless no object has that word":            {"{auth: {username: shop}}", []string{"Deployment.apps/prod/workshop"}, hidden},
		"a password stays hidden":                   {"{auth: {password: shop}}", ids, hidden},
		"also if the user has the same name":        {"{a: shop, password: shop, username: shop}", ids, hidden},
		"and under another key of a secret":         {"{a: shop, pin: shop, username: shop}", ids, hidden},
		"and among passwords":                       {"{passwords: {admin: shop}}", ids, hidden},
		"and in a variable":                         {"{env: [{name: ADMIN, value: shop}]}", ids, hidden},
		"and in a list":                             {"{keys: [shop]}", ids, hidden},
		"and inside a URL":                          {"{username: shop, url: 'postgres://app:shop@db'}", ids, hidden},
	} {
		t.Run(name, func(t *testing.T) {
			var values map[string]any
			if err := yaml.Unmarshal([]byte(c.values), &values); err != nil {
				t.Fatal(err)
			}
			r := New()
			r.AddInputs(values)
			if got := r.CopyAllowingWordsOf(c.ids).Redact(message); got != c.want {
				t.Errorf("the copy gives %q, want %q", got, c.want)
			}
			if got := r.Redact(message); got != hidden {
				t.Errorf("the original gives %q", got)
			}
			r.AllowWordsOf(c.ids)
			if got := r.Redact(message); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
			r.Add("shop")
			if got := r.Redact(message); got != hidden {
				t.Errorf("a later secret gives %q", got)
			}
		})
	}
}

func TestAMaskCutsNoNameInAMessage(t *testing.T) {
	t.Parallel()
	r := New("postgres", "sunshine", "correcthorsebattery", "backups-2024-key")
	r.AddChoices("admin")
	r.KeepNamesWhole("postgres", "postgresql", "postgresql-backups", "shop-admin", "horse")

	for text, want := range map[string]string{
		"PersistentVolumeClaim/shop/postgresql-backups": "PersistentVolumeClaim/shop/postgresql-backups",
		"pod data-postgresql-0 of shop-admin":           "pod data-postgresql-0 of shop-admin",
		"postgresql: login postgres, postgresql":        "postgresql: login (sensitive), postgresql",
		"postgresql --password postgres":                "postgresql --password (sensitive)",
		"postgres://app:postgres@postgresql":            "(sensitive)://app:(sensitive)@postgresql",
		"postgresqlpostgres postgresq":                  "postgresql(sensitive) (sensitive)q",
		"shop-admin admin work-admin":                   "shop-admin (sensitive) work-(sensitive)",
		"postgresql-backups-2024-key":                   "postgresql-(sensitive)",
		"https://db/?key=correcthorsebattery":           "https://db/?key=(sensitive)",
		"login xsunshinex failed":                       "login x(sensitive)x failed",
	} {
		if got := r.Clean(text); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}

	// These decide which fields a plan hides.
	if !r.Finds("postgresql-backups") || !r.Holds("postgresql-backups") {
		t.Error("the password is not found outside of messages")
	}
}
