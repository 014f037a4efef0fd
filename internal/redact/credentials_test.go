package redact

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"
)

func TestKeysOfCredentials(t *testing.T) {
	for want, keys := range map[bool]string{
		true:  "password adminPassword DB_PASSWORD PGPASSWORD db-pass smtpPass token apiToken secret client_secret apiKey API_KEY secretAccessKey secretKey credentials",
		false: "existingSecret existingSecretKey secretName passwordKey passwordFile tokenTTL maxTokens imagePullSecrets pullSecret tlsSecret envFromSecret bypass key tag",
	} {
		for key := range strings.FieldsSeq(keys) {
			if got := IsCredential(key); got != want {
				t.Errorf("IsCredential(%q) = %v", key, got)
			}
		}
	}
}

func TestCredentials(t *testing.T) {
	var values any
	err := yaml.Unmarshal([]byte(`
db: {user: app, password: a}
env: [{name: API_TOKEN, value: b}, {name: LEVEL, value: debug}]
secret: {name: db, create: true, value: c}
passwords: [d, 4711, null]
automountServiceAccountToken: true`), &values)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff([]string{"4711", "a", "b", "c", "d"}, slices.Sorted(slices.Values(Credentials(values)))); diff != "" {
		t.Error(diff)
	}
}

func TestOnlyAWholeVariableIsNoSecret(t *testing.T) {
	for value, secret := range map[string]bool{
		"${DB_PASSWORD}": false, "$(AUTH0_SECRET)": false,
		"${PW:-hunter2}": true, "Summer(2024)": true, "${A}hunter2": true, "x$(NAME)": true, "$HUNTER": true, "${NAME)": true, "$(4711)": true,
	} {
		values, declared := map[string]any{"password": value}, New()
		declared.AddInputs(values)
		inValues, inSecret := Credentials(values), GuessInSecretData(map[string][]byte{"password": []byte(value)}, nil)
		if (len(inValues) > 0) != secret || (len(inSecret) > 0) != secret || !declared.Finds(value) {
			t.Errorf("%s: found %q in values and %q in a Secret; declared, it is %s", value, inValues, inSecret, declared.Redact(value))
		}
	}
}
