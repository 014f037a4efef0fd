package redact

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/testcorpus"
)

// filesWithPasswords have each password between « and ».
var filesWithPasswords = []string{
	"[db]\nuser = postgres\npassword = «postgres»\nport = 1\n",
	"\ufeffpassword = «two words; #more»  \n",
	"# password = «former one»\n",
	"db.password:«hunter2»\n", "db.password=«first\\\n  second»\na=b",
	"export DB_PASSWORD='«it''s mine»'\nAPI_TOKEN=«a$b&c,d»\n",
	"password = \"\"\"«\nhunter2\n»\"\"\"\n",
	"password = «\"never closed»\n",
	"password = «$2y$10$abcdefg»\n", "password = «{noop}hunter2»\n", "password = «$uperS3cret»", "password = «Xk9w(L4b)»",
	"db:\n  password: «correct horse\n    battery»\n  user: shop\n",
	"- password: |-\n    «a: b\n\n    c»\n- user: shop\n",
	"password:\n  «hunter2»\nuser: shop", "password:\n  value: «hunter2»\n", "passwords:\n- «first\n- second»\nuser: shop",
	"db: {password: «two words», user: shop}", "db: {password: «hunter2»}",
	"- name: DB_PASSWORD\n  value: «hunter2»\n- name: A\n  value: shop",
	"client_secret: «my-own-words»", "secret: «swordfish»", "secret: «a8f3-k2j9x»", "credentials: «abcd»",
	`{"user":"shop","password":"«a\"b, c»","pin":«123456»,"port":1}`, `{"passwords": ["«first", "second»"]}`,
	`{"password": "«, and more»"}`, `[{"name": "TOKEN", "value": "«hunter2»"}]`,
	`{"inner": "{\"apiKey\":\"«hunter2»\"}"}`, `{"file": "a = 1\npassword = «hunter2»\nb = 2"}`,
	`{"auths": {"a": {"auth": "«YTpodW50ZXIy»"}}}`,
	"<db><password>«two words»</password></db>", "<password type=\"plain\">\n  «hunter2»\n</password>",
	"<password><![CDATA[«a<b>c»]]></password>", `<user name="shop" password="«hunter2»"/>`,
	`<add key="Password" value="«hunter2»"/>`, `<entry key="db.password">«hunter2»</entry>`,
	"<name>db.password</name>\n<value>«hunter2»</value>",
	"<property name=\"password\">\n  <value>«hunter2»</value>\n</property>", `<entry key="password">«value of mine»</entry>`,
	`<wsse:Password Type="text">«hunter2»</wsse:Password>`,
	"\ufeffrequirepass «hunter2»\n", "\ufeffpassword: |\n  «hunter2»\nuser: shop",
	"args:\n  - --password\n  - «hunter2»\n  - --fast", "- \"--token\"\n- \"«hunter2»\"", "- --use-token\n- --fast",
	"requirepass «hunter2»\nport 1", "  HTTP_Passwd \"«two words»\"\n",
	"shop = host=db password=«a,b;c» port=1", "Server=db;Password=«hunter2»;User Id=shop",
	"--db-password=«hunter2»", "run --token «hunter2» --fast", `["--password", "«hunter2»"]`,
	"CREATE USER shop WITH PASSWORD '«hunter2»';", "define('DB_PASSWORD', '«hunter2»');", "$c['password'] = '«hunter2»';",
	"password: ${DB_PASSWORD:-«hunter2»}",
	"url: postgres://shop:«p@ss%20»@db/shop", "redis://:«abc»@cache", "dsn: shop:«hunter2»@tcp(db)/shop", "shop:«hunter2»@db:5432",
	"https://example.com/?token=«hunter2»&page=1", "Authorization: Bearer «abc.def»",
	"-----BEGIN EC PRIVATE KEY-----\n«abcd\nefgh»\n-----END EC PRIVATE KEY-----\n",
	"password = «Tq7vR2mXk9»\nrun = mysql -p«Tq7vR2mXk9»",
	"<entry\n  key=\"password\" note=\"" + strings.Repeat("long ", 100) + "\">«hunter2»</entry>",
	"PGPASSWORD=«$login psql»", "PASSWORD='«$(not run»'", "password = «`two words`»", "PASSWORD=«`Tq7vR2mXk9 more»",
	"PASSWORD=«`swordfish»\nUSER=shop", "TOKEN=$(login --password «hunter2» \\\n  --fast)",
	"PASSWORD=«`echo aHVudGVyMg== | base64 -d`»\nrun", "PASSWORD=«$(echo -n 'a)b' | rev)»\nrun", `export TOKEN="«$(printf %s "mine")»"`,
	"run --token «$(base64 -d <<< bWluZQ==)» --fast", "TOKEN=«$(\n  echo \\\n  mine\n)»\nrun", "TOKEN=«$(echo '$mine')»", "TOKEN=«$(echo ${A:-mine})»",
	"TOKEN=«$(curl -u admin:mine \\\n  https://example.com)»\nrun", "TOKEN=«$(curl \\\n  --user=\"$A:mine\" a)»", "TOKEN=«$(curl -su mine: a)»",
	"TOKEN=«$(curl -u app:mine -d password=Zq81xW7pLm4 https://example.com)»\nlogin «Zq81xW7pLm4»",
	"TOKEN=«$(mysql -pmine -e a)»", "TOKEN=«$(redis-cli -a mine get a)»", "TOKEN=«$(echo never closed»\nrun",

	"TOKEN=$(echo \"$A\" | base64 -d)\necho done", `TOKEN=$(printf '%s\n' ${A})`, `TOKEN=$(curl -u "admin:$A" https://example.com)`,
	`TOKEN=$(jq -r .a <<< "$A")`, "TOKEN=$(date -u +%H:%M)", "TOKEN=$(psql -p 5432)",
	"TOKEN=$(curl -sf \\\n  https://example.com/a)", "TOKEN=`curl -sf \\\n  https://example.com/a`", "TOKEN=`cat /run/login`",
	"export TOKEN=\"$(/usr/bin/python3 login.py \\\n  --fast)\"", "local token=$( aws-vault exec \\\n  shop)", "run --token `cat login`",
	"password_file: /etc/login\nbearer_token_file: /var/token\nprivate_key: /etc/tls/tls.key",
	"password = ${PASSWORD}\ntoken: \"$(TOKEN)\"\nsecret: $__env{A}\npass: {{ .Values.a }}\nclientSecret: $dex.clientSecret",
	"PGPASSWORD=$PASSWORD psql", "postgres://shop:${PASSWORD}@db", "${PASSWORD:?is missing} ${TOKEN:-}", `password = os.getenv("A")`,
	"secretName: login\nexistingSecret: login\nsecret: db-login\npasswordSecret: login", "--webhook-secret=webhook-cert",
	"password:\n  name: login\n  key: password\nuser: shop", "secret: {name: login}", "password =\nuser = shop", `password: ""`,
	"{\n  \"token\": true,\n  \"secret\": {\n    \"name\": \"login\"}}", `{"uid": "Tq7vR2mXk9wL4b"}`,
	`kube_secret_info{secret=~"shop.+"}`,
	"proxy_pass http://shop;", "redis:7.2.1@sha256:0123abcd", "example.com/vault-token:1.2.3", "# The password is elsewhere",
	"read -p \"Your password: \" answer\necho \"done\"", `{"url":"http://db:80","mail":"a@example.com"}`,
}

func TestPasswordsInFiles(t *testing.T) {
	for _, file := range filesWithPasswords {
		for _, want := range []string{file, strings.ReplaceAll(file, "\n", "\r\n")} {
			text := strings.NewReplacer("«", "", "»", "").Replace(want)
			got := ReplacePasswords(text, Passwords(text), func(password string) string { return "«" + password + "»" })
			if got != want || (len(Passwords(text)) > 0) != (text != want) {
				t.Errorf("got %q, want %q", got, want)
			}
		}
	}
}

func TestPasswordsInFilesThatAreCutAnywhere(t *testing.T) {
	for _, file := range filesWithPasswords {
		file = strings.NewReplacer("«", "", "»", "").Replace(file)
		for i := range file {
			for _, text := range []string{file[:i], file[i:], file[:i] + "\n" + file[i:]} {
				if got := ReplacePasswords(text, nil, func(password string) string { return password }); got != text {
					t.Errorf("%q has become %q", text, got)
				}
			}
		}
	}
}

func TestPublicDashboardsHaveNoPasswords(t *testing.T) {
	files, err := filepath.Glob(filepath.Join(testcorpus.Large(t), "kube-prometheus-stack", "templates", "grafana", "dashboards-*", "*.yaml"))
	if err != nil || len(files) == 0 {
		t.Fatalf("found no dashboards: %v", err)
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if found := Passwords(string(text)); err != nil || len(found) > 0 {
			t.Errorf("%s: found %q (%v)", file, found, err)
		}
	}
}

// A search that reads on from each key takes many minutes for these texts, and a linear one under a second.
func TestTheSearchForPasswordsIsLinear(t *testing.T) {
	const size, limit = 512 << 10, 30 * time.Second
	for _, part := range []string{
		"- name: db-secret\n  key: password\n", "- name: db-secret\n  note: >\n    text\n", "key: password >\n",
		"name = \"db-secret\"\n", "${TOKEN:-abc ", "TOKEN=$(curl -sf \\\n  a)\n",
	} {
		began := time.Now()
		passwordSpans(strings.Repeat(part, size/len(part)))
		if took := time.Since(began); took > limit {
			t.Fatalf("the search in repetitions of %q takes %v", part, took)
		}
	}
}
