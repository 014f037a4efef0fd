package redact

import (
	"math/rand/v2"
	"strings"
	"testing"
)

var objectsBeside = []string{"Service/shop/db-0815x", "Deployment.apps/shop/web-front", "Service/shop/cache"}

func searchFor(key, value string) *Redactor {
	r := New()
	r.AddChoices(GuessInSecretData(map[string][]byte{key: []byte(value)}, objectsBeside))
	return r
}

func TestInSecretFindsSecrets(t *testing.T) {
	for name, test := range map[string]struct{ key, value, secret string }{
		"a word under a telling key":     {"password", "sunshine", "sunshine"},
		"a name under a telling key":     {"DB_PASS", "web-front", "web-front"},
		"a PIN":                          {"pin", "0850", "0850"},
		"a key":                          {"key", "sunshine\n", "sunshine"},
		"letters and digits":             {"a", "hunter2", "hunter2"},
		"random letters":                 {"a", "xKqPzRtWmN", "xKqPzRtWmN"},
		"a phrase":                       {"a", "correct-horse-battery", "correct-horse-battery"},
		"a word that says what it is":    {"a", "supersecret", "supersecret"},
		"a random user":                  {"username", "u7Gx92Lq", "u7Gx92Lq"},
		"the password of a URL":          {"url", "postgres://app:sunshine@cache/x", "sunshine"},
		"an escaped password":            {"url", "postgres://app:sun%2Fshine@cache/x", "sun/shine"},
		"a password without a scheme":    {"dsn", "app:sunshine@tcp(cache)/x", "sunshine"},
		"a query":                        {"url", "http://cache/x?a=b&token=sunshine&c=d", "sunshine"},
		"a foreign address":              {"url", "https://push.example/our-topic", "https://push.example/our-topic"},
		"a connection string":            {"db", "Server=cache;Password=sunshine;", "sunshine"},
		"YAML":                           {"a.yaml", "level: info\npassword: sun and shine\n", "sun and shine"},
		"a variable in YAML":             {"a.yaml", "env:\n- name: API_TOKEN\n  value: sunshine\n", "sunshine"},
		"a later YAML document":          {"a.yaml", "a: b\n---\ntoken:\n- sunshine\n", "sunshine"},
		"JSON":                           {"a.json", `{"a":{"apiKey":"sun\"shine"}}`, `sun"shine`},
		"a file of variables":            {".env", "A=b\nexport DB_PASSWORD=sun;shine\n", "sun;shine"},
		"a setting without a sign":       {"a.conf", "[OUTPUT]\n  Host cache\n  HTTP_Passwd sunshine\n", "sunshine"},
		"XML":                            {"a.xml", "<a>\n<password>sunshine</password>\n</a>", "sunshine"},
		"a login of Docker":              {".dockerconfigjson", `{"auths":{"r":{"auth":"YXBwOnN1bnNoaW5l"}}}`, "sunshine"},
		"something random in a document": {"a.yaml", "a: b\nhook: https://chat.example/T01/Xq7bK2mZ\n", "Xq7bK2mZ"},
		"a chosen password in a comment": {"a.yaml", "a: b\n# Correct-Horse-09\n", "Correct-Horse-09"},
		"a list of lines":                {"tokens", "sunshine\nmoonlight\n", "moonlight"},
		"a private key": {
			"tls.key", "-----BEGIN PRIVATE KEY-----\nMC4CAQAw/BQ+YDK2VwBCIEIF86\n-----END PRIVATE KEY-----\n", "MC4CAQAw/BQ+YDK2VwBCIEIF86",
		},
		"binary data": {"a", "\xff\xfeabcdef", "\xff\xfeabcdef"},
	} {
		if got := searchFor(test.key, test.value).Redact("<" + test.secret + ">"); got != "<"+Redacted+">" {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestInSecretLeavesWords(t *testing.T) {
	for name, test := range map[string]struct{ key, value, public string }{
		"a user":                  {"admin-user", "admin", ".data.admin-password"},
		"a user of two words":     {"auth-username", "shop-admin", "shop-admin"},
		"a word":                  {"a", "production", "production"},
		"a port":                  {"port", "5432", "5432"},
		"a version":               {"a", "1.2.3", "web:1.2.3"},
		"the name of an object":   {"a", "db-0815x", "db-0815x"},
		"the host of a Service":   {"a", "db-0815x.shop:5432", "db-0815x.shop:5432"},
		"the host of a pod":       {"a", "cache-0.cache", "cache-0.cache"},
		"a foreign Service":       {"a", "loki.logs.svc.cluster.local", "loki.logs.svc.cluster.local"},
		"the URL of a Service":    {"a", "http://loki.logs.svc:3100/api/v1/push", "http://loki.logs.svc:3100/api/v1/push"},
		"the rest of a URL":       {"a", "postgres://orders:Xq7bK2mZ@db-0815x/orders", "postgres:17 orders db-0815x"},
		"a configuration":         {"a.yaml", "labels: [component, image]\npassword: Xq7bK2mZ\n", "labels: component image password"},
		"a secret configuration":  {"secret.yaml", "labels:\n- component\n", "labels: - component"},
		"terms with digits":       {"a.yaml", "a: [sha256, v1beta1, 512Mi, 30s]\nb: 1048576\n", "sha256 v1beta1 512Mi 30s 1048576"},
		"names in camel case":     {"a.yaml", "a: StatefulSet\nb: clusterIP\n", "StatefulSet clusterIP"},
		"a reference":             {"a.yaml", "a: b\npassword: ${PASSWORD}\n", "${PASSWORD}"},
		"the path of a token":     {"a.yaml", "a: b\ntoken_file: /var/run/token\n", "/var/run/token"},
		"JSON with a telling key": {"credentials", `{"type":"account","token":"Xq7bK2mZ"}`, "account"},
		"a certificate":           {"ca.crt", "-----BEGIN CERTIFICATE-----\nMIIBxQ7bK2mZ\n-----END CERTIFICATE-----\n", "MIIBxQ7bK2mZ"},
	} {
		if got := searchFor(test.key, test.value).Redact(test.public); got != test.public {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestInSecretFindsGeneratedPasswords(t *testing.T) {
	const lower, digits = "abcdefghijklmnopqrstuvwxyz", "0123456789"
	random := rand.New(rand.NewPCG(1, 2))
	alphanumeric := lower + strings.ToUpper(lower) + digits
	for _, alphabet := range []string{alphanumeric, alphanumeric + "+/", digits + "abcdef", digits} {
		for range 300 {
			password := make([]byte, 16+random.IntN(30))
			for i := range password {
				password[i] = alphabet[random.IntN(len(alphabet))]
			}
			for _, value := range []string{string(password), "a: b\nc: " + string(password)} {
				if got := searchFor("a", value).Redact(string(password)); got != Redacted {
					t.Errorf("%q: got %q", value, got)
				}
			}
		}
	}
}
