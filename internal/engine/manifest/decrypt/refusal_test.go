package decrypt

import (
	"context"
	"errors"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/getsops/sops/v3"
	"github.com/getsops/sops/v3/azkv"
	"github.com/getsops/sops/v3/hcvault"
	"github.com/getsops/sops/v3/keys"
	"github.com/getsops/sops/v3/kms"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// counting counts the files that are opened.
type counting struct {
	fs.FS
	opened atomic.Int64
}

func (c *counting) Open(name string) (fs.File, error) {
	file, err := c.FS.Open(name)
	if err == nil {
		if info, err := file.Stat(); err == nil && !info.IsDir() {
			c.opened.Add(1)
		}
	}
	return file, err
}

func TestDamagedFiles(t *testing.T) {
	identity, recipient := ageKey(t)
	sealed := func(name, text string) string {
		return string(seal(t, name, text, sops.Metadata{}, forAge(recipient)))
	}
	text := sealed("a.yaml", "user: name-name\npassword: "+secret+"\n")
	mac := text[strings.Index(text, "mac: "):]
	mac = mac[:strings.Index(mac, "\n")]
	value := strings.TrimPrefix(strings.SplitAfter(text, "\n")[1], "password: ")
	tests := map[string]struct {
		name, text, want string
	}{
		"a value was added in clear":          {"a.yaml", "other: " + secret + "\n" + text, `the value of "other" is not encrypted`},
		"a value was added without a key":     {"a.yaml", "other: 5\n" + text, "it contains values that SOPS cannot have encrypted"},
		"a value was removed":                 {"a.yaml", strings.SplitAfterN(text, "\n", 2)[1], "checksum (MAC) does not match"},
		"a value was moved":                   {"a.yaml", "db:\n    password: " + value + text, `the value of "db:password" cannot be decrypted, because it was changed or moved`},
		"the checksum is another":             {"a.yaml", strings.Replace(text, mac, "mac: "+strings.TrimSpace(value), 1), "checksum (MAC) does not match"},
		"the checksum is empty":               {"a.yaml", strings.Replace(text, mac, `mac: ""`, 1), "checksum (MAC) does not match"},
		"the checksum is gone":                {"a.yaml", strings.Replace(text, mac, "", 1), "checksum (MAC) does not match"},
		"the marks of a merge are in it":      {"a.yaml", "<<<<<<< HEAD\n" + text, "the file is encrypted with SOPS, but cannot be read as YAML (line"},
		"an alias that contains itself":       {"a.yaml", "x: &x [*x]\n" + text, "line 1: the file is encrypted with SOPS, but contains a YAML alias"},
		"an alias in a later document":        {"a.yaml", text + "---\nx: &x [*x]\n" + text, "contains a YAML alias"},
		"the recipients are gone":             {"a.yaml", regexpReplace(text, `(?s)    age:.*?    lastmodified`, "    lastmodified"), "does not name a key"},
		"the date is none":                    {"a.yaml", regexpReplace(text, `lastmodified: .*`, `lastmodified: "soon"`), "cannot be read as YAML"},
		"JSON that ends early":                {"a.json", strings.TrimSuffix(strings.TrimSpace(sealed("a.json", `{"a": "`+secret+`"}`)), "}"), "is not valid JSON"},
		"YAML with another name was changed":  {"a.yaml.enc", strings.SplitAfterN(text, "\n", 2)[1], "checksum (MAC) does not match"},
		"dotenv with a line that is none":     {"a.env", secret + "\n" + sealed("a.env", "A="+secret+"\n"), "cannot be read as dotenv"},
		"INI with metadata of another format": {"a.ini", "[sops]\nmac = x\nage__list_7__map_enc = x\n", "cannot be read as INI"},
	}
	for title, test := range tests {
		t.Run(title, func(t *testing.T) {
			message := refused(t.Context(), t, sourceOf(map[string][]byte{test.name: []byte(test.text)}), Keys{Age: []string{identity}})
			if !strings.Contains(message, test.name+": ") || !strings.Contains(message, test.want) {
				t.Errorf("got %s\nwant %s", message, test.want)
			}
		})
	}
}

func TestMissingKeysAreNamed(t *testing.T) {
	identity, recipient := ageKey(t)
	other, otherRecipient := ageKey(t)
	entity, stranger := pgpKey(t), pgpKey(t)
	inCloud := func(testing.TB, []byte) keys.MasterKey {
		return &kms.MasterKey{Arn: "arn:aws:kms:eu-central-1:1:key/k", EncryptedKey: "eA==", CreationDate: time.Now()}
	}
	sealed := func(recipients ...sealer) []byte {
		return seal(t, "a.yaml", "a: "+secret+"\n", sops.Metadata{}, recipients...)
	}
	tests := map[string]struct {
		text []byte
		keys Keys
		want string
	}{
		"no key at all": {
			sealed(forAge(recipient)), Keys{},
			"a.yaml: the file is encrypted with SOPS for age " + recipient + ". No key is configured. Add one of these keys to the decryption block",
		},
		"another age key": {
			sealed(forAge(recipient)), Keys{Age: []string{other}},
			"for age " + recipient + ". The configured keys do not match (age " + otherRecipient + "). Add one of these keys to the decryption block",
		},
		"another PGP key": {
			sealed(forPGP(entity)), Keys{PGP: []string{privateText(t, stranger)}},
			"for PGP " + fingerprint(entity) + ". The configured keys do not match (PGP " + fingerprint(stranger) + ")",
		},
		"a key of another kind": {
			sealed(forPGP(entity), forAge(recipient)), Keys{PGP: []string{privateText(t, stranger)}},
			"for PGP " + fingerprint(entity) + ", age " + recipient + ". The",
		},
		"a key in a cloud, and the environment may not be used": {
			sealed(inCloud), Keys{Age: []string{identity}},
			"for AWS KMS arn:aws:kms:eu-central-1:1:key/k. The configured keys do not match (age " + recipient + "). Add one of these keys to the decryption block. For keys in a key service, set environment = true",
		},
	}
	for title, test := range tests {
		t.Run(title, func(t *testing.T) {
			message := refused(t.Context(), t, sourceOf(map[string][]byte{"a.yaml": test.text}), test.keys)
			if !strings.Contains(message, test.want) {
				t.Errorf("got %s\nwant %s", message, test.want)
			}
		})
	}
}

func TestAllProblemsComeTogether(t *testing.T) {
	_, recipient := ageKey(t)
	files := map[string][]byte{"plain.yaml": []byte("a: b\n")}
	for _, name := range []string{"c.yaml", "a.json", "b.env"} {
		files[name] = seal(t, name, map[string]string{"c.yaml": "a: b", "a.json": `{"a": "b"}`, "b.env": "a=b"}[name], sops.Metadata{}, forAge(recipient))
	}
	_, err := Files(t.Context(), sourceOf(files), Keys{})
	var names []string
	for _, problem := range object.Problems(err) {
		var known *object.Error
		if !errors.As(problem, &known) {
			t.Fatalf("%v names no file", problem)
		}
		names = append(names, known.Origin.File)
	}
	if got := strings.Join(names, " "); got != "a.json b.env c.yaml" {
		t.Errorf("got the files %s", got)
	}
}

func TestTheEnvironmentIsReadOnlyWhenAllowed(t *testing.T) {
	identity, recipient := ageKey(t)
	source := sourceOf(map[string][]byte{"a.yaml": seal(t, "a.yaml", "a: "+secret+"\n", sops.Metadata{}, forAge(recipient))})
	t.Setenv("HOME", t.TempDir())
	t.Setenv("SOPS_AGE_KEY", identity)
	refused(t.Context(), t, source, Keys{})
	out := decrypted(t, source, Keys{Environment: true})
	if textIn(t, out.FS, "a.yaml") != "a: "+secret+"\n" {
		t.Error("it was not decrypted")
	}
	t.Setenv("SOPS_AGE_KEY", "AGE-SECRET-KEY-1QQQ")
	message := refused(t.Context(), t, source, Keys{Environment: true})
	if !strings.Contains(message, "No key is configured, and the environment has no matching key. Add one") {
		t.Error(message)
	}
}

// The service is a fake: what counts is that its refusal is told, and that an
// answer that never comes is not waited for.
func TestServicesOfTheEnvironment(t *testing.T) {
	asked := make(chan struct{})
	release := make(chan struct{})
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.Contains(r.URL.Path, "silent") {
			close(asked)
			<-release
		}
		w.WriteHeader(http.StatusForbidden)
		_, _ = w.Write([]byte(`{"errors": ["permission denied"]}`))
	}))
	defer server.Close()
	defer close(release)
	t.Setenv("HOME", t.TempDir())
	t.Setenv("VAULT_TOKEN", "token-token")
	t.Setenv("VAULT_ADDR", server.URL)
	sealed := func(key string) fs.FS {
		inVault := func(testing.TB, []byte) keys.MasterKey {
			return &hcvault.MasterKey{VaultAddress: server.URL, EnginePath: "transit", KeyName: key, EncryptedKey: "vault:v1:x", CreationDate: time.Now()}
		}
		return sourceOf(map[string][]byte{"a.yaml": seal(t, "a.yaml", "a: "+secret+"\n", sops.Metadata{}, inVault)})
	}
	message := refused(t.Context(), t, sealed("refusing"), Keys{Environment: true})
	if !strings.Contains(message, "for Vault "+server.URL+"/v1/transit/keys/refusing") || !strings.Contains(message, "failed to decrypt") || strings.Contains(message, "token-token") {
		t.Error(message)
	}
	ctx, cancel := context.WithCancel(t.Context())
	go func() {
		<-asked
		cancel()
	}()
	if _, err := Files(ctx, sealed("silent"), Keys{Environment: true}); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v, want an end by the context", err)
	}
}

// TestForeignServices: a file cannot have the credentials of the environment sent to a
// server of its own choice.
func TestForeignServices(t *testing.T) {
	var requests atomic.Int64
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		requests.Add(1)
		w.WriteHeader(http.StatusForbidden)
	}))
	defer server.Close()
	t.Setenv("HOME", t.TempDir())
	t.Setenv("VAULT_TOKEN", "token-token")
	t.Setenv("VAULT_ADDR", "https://vault.example.org")
	for want, key := range map[string]keys.MasterKey{
		"sends your token only to the address in VAULT_ADDR": &hcvault.MasterKey{VaultAddress: server.URL, EnginePath: "transit", KeyName: "k", EncryptedKey: "vault:v1:x", CreationDate: time.Now()},
		"whose address does not belong to Azure":             &azkv.MasterKey{VaultURL: server.URL, Name: "k", Version: "1", EncryptedKey: "eA", CreationDate: time.Now()},
	} {
		text := seal(t, "a.yaml", "a: "+secret+"\n", sops.Metadata{}, func(testing.TB, []byte) keys.MasterKey { return key })
		message := refused(t.Context(), t, sourceOf(map[string][]byte{"a.yaml": text}), Keys{Environment: true})
		if !strings.Contains(message, want) || requests.Load() > 0 {
			t.Errorf("the server got %d requests, and the error is %s", requests.Load(), message)
		}
	}
}
