package decrypt

import (
	"crypto/rand"
	"fmt"
	"io/fs"
	"maps"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/getsops/sops/v3"
	"github.com/getsops/sops/v3/shamir"
	"github.com/google/go-cmp/cmp"
)

// cases are clear texts in the form in which SOPS prints them, so that what
// comes out can be compared with what went in.
var cases = map[string]struct {
	name, text string
	metadata   sops.Metadata
	values     []string
}{
	"YAML: types are kept, booleans are no values to mask": {
		name:   "a.yaml",
		text:   "text: " + secret + "\nnumber: 8675309\nlong: 9007199254740993\nhalf: 0.5\non-off: true\nquoted: \"0123\"\nempty: \"\"\nnothing: null\n",
		values: []string{"0.5", "0123", "8675309", "9007199254740993", secret},
	},
	"YAML: a text of several lines": {
		name: "deep/a.yml", text: "key: |\n    -----BEGIN-----\n    " + secret + "\n    -----END-----\n",
		values: []string{"-----BEGIN-----\n" + secret + "\n-----END-----\n"},
	},
	"YAML: comments are kept and are values": {
		name: "a.yaml", text: "# the old one was " + secret + "\n# changed\npassword: x-new-x\n",
		values: []string{" changed", " the old one was " + secret, "x-new-x"},
	},
	"YAML: lists": {
		name: "a.yaml", text: "users:\n    - name: root\n      password: " + secret + "\n    - name: app\n", values: []string{secret, "app", "root"},
	},
	"YAML: several documents, encrypted as one file": {
		name: "a.yaml", text: "a: " + secret + "\n---\nb: two-two\n", values: []string{secret, "two-two"},
	},
	"YAML: only what encrypted_regex names is encrypted": {
		name:     "a.yaml",
		text:     "apiVersion: v1\nkind: Secret\nmetadata:\n    name: db\nstringData:\n    password: " + secret + "\n",
		metadata: sops.Metadata{EncryptedRegex: "^(data|stringData)$"},
		values:   []string{secret},
	},
	"JSON": {
		name: "a.json", text: "{\n\t\"password\": \"" + secret + "\",\n\t\"port\": 9007199254740993,\n\t\"on\": true,\n\t\"list\": [\n\t\t\"one-one\"\n\t]\n}\n",
		values: []string{"9007199254740993", secret, "one-one"},
	},
	"dotenv": {
		name: "prod.env", text: "# for " + secret + "\nPASSWORD=" + secret + "\nLINES=a-a\\nb-b\n", values: []string{" for " + secret, secret, "a-a\nb-b"},
	},
	"INI":    {name: "my.ini", text: "[DEFAULT]\n\n[db]\npassword = " + secret + "\n", values: []string{secret}},
	"binary": {name: "tls.key", text: "\x01\x02" + secret + "\nend", values: []string{"\x01\x02" + secret + "\nend"}},
	"a file whose name is only an ending": {
		name: ".env", text: "PASSWORD=" + secret + "\n", values: []string{secret},
	},
}

func TestFilesAreDecrypted(t *testing.T) {
	identity, recipient := ageKey(t)
	entity := pgpKey(t)
	withKeys := map[string]struct {
		keys Keys
		seal sealer
	}{
		"age": {Keys{Age: []string{identity}}, forAge(recipient)},
		"PGP": {Keys{PGP: []string{privateText(t, entity)}}, forPGP(entity)},
	}
	for title, test := range cases {
		for kind, with := range withKeys {
			t.Run(title+", "+kind, func(t *testing.T) {
				source := sourceOf(map[string][]byte{test.name: seal(t, test.name, test.text, test.metadata, with.seal)})
				out := decrypted(t, source, with.keys)
				if diff := cmp.Diff(test.text, textIn(t, out.FS, test.name)); diff != "" {
					t.Errorf("-want +got:\n%s", diff)
				}
				if diff := cmp.Diff(test.values, out.Values); diff != "" {
					t.Errorf("values: -want +got:\n%s", diff)
				}
				if diff := cmp.Diff([]string{test.name}, out.Files); diff != "" {
					t.Errorf("files: -want +got:\n%s", diff)
				}
			})
		}
	}
}

func TestTheContentDecidesIfTheExtensionIsUnknown(t *testing.T) {
	identity, recipient := ageKey(t)
	for title, test := range map[string]struct{ sealedAs, name, text string }{
		"YAML":                     {"a.yaml", "a.yaml.tpl", "password: " + secret + "\n"},
		"dotenv":                   {"a.env", "config.env.encrypted", "A=" + secret + "\n"},
		"INI":                      {"a.ini", "a.cfg", "[DEFAULT]\n\n[db]\npassword = " + secret + "\n"},
		"JSON":                     {"a.json", "ghcr.dockerconfigjson.encrypted", "{\n\t\"auth\": \"" + secret + "\"\n}\n"},
		"JSON with the key data":   {"a.json", "a.json.encrypted", "{\n\t\"data\": \"/srv\",\n\t\"password\": \"" + secret + "\"\n}\n"},
		"JSON with a map in data":  {"a.json", "a.json.encrypted", "{\n\t\"data\": {\n\t\t\"a\": \"" + secret + "\"\n\t}\n}\n"},
		"binary data that is JSON": {"a.bin", "a.json.encrypted", `{"data": "` + secret + `", "other": 1}`},
	} {
		t.Run(title, func(t *testing.T) {
			source := sourceOf(map[string][]byte{test.name: seal(t, test.sealedAs, test.text, sops.Metadata{}, forAge(recipient))})
			out := decrypted(t, source, Keys{Age: []string{identity}})
			if diff := cmp.Diff(test.text, textIn(t, out.FS, test.name)); diff != "" {
				t.Error(diff)
			}
			if !strings.Contains(strings.Join(out.Values, " "), secret) {
				t.Errorf("plans would only mask %q", out.Values)
			}
		})
	}
}

// plain are files that are not encrypted, though some look a little like it.
var plain = map[string][]byte{
	"Chart.yaml":               []byte("name: a\nversion: 1.0.0\n"),
	"values.yaml":              []byte("sops:\n  mac: true-colour\n  enabled: true\n"[:6] + "  enabled: true # lastmodified\n"),
	"templates/broken.yaml":    []byte("{{ if .Values.sops }}\nsops: x\nmac: y\n{{ end }}"),
	"README.md":                []byte("```yaml\nsops:\n    mac: ENC[AES256_GCM,data:x,type:str]\n    lastmodified: now\n```\n"),
	"list.json":                []byte(`["sops", "mac", "lastmodified"]`),
	"null.json":                []byte(`{"sops": null, "mac": "lastmodified"}`),
	"image.bin":                {0, 1, 2, 0xff, 's', 'o', 'p', 's', 'm', 'a', 'c'},
	".sops.yaml":               []byte("creation_rules:\n  - path_regex: secrets\n    age: age1xyz\n"),
	"crlf.yaml":                []byte("a: b\r\n---\r\nc: d\r\n"),
	"empty.yaml":               {},
	"sub/kustomization.yaml":   []byte("resources: []\n# sops mac\n"),
	"docs/sops.ini":            []byte("[other]\nsops = 1\nmac = 2\n"),
	"docs/a.env":               []byte("A=sops\nB=lastmodified\n"),
	"docs/unreadable-yaml.yml": []byte("a: [sops, mac\n"),
}

func TestOtherFilesStayAsTheyAre(t *testing.T) {
	identity, recipient := ageKey(t)
	sealed := seal(t, "sub/secret.yaml", "password: "+secret+"\n", sops.Metadata{}, forAge(recipient))
	files := map[string][]byte{"sub/secret.yaml": sealed}
	maps.Copy(files, plain)
	source := sourceOf(files)
	out := decrypted(t, source, Keys{Age: []string{identity}})
	for name, text := range plain {
		if diff := cmp.Diff(string(text), textIn(t, out.FS, name)); diff != "" {
			t.Errorf("%s: -want +got:\n%s", name, diff)
		}
	}
	if diff := cmp.Diff([]string{"sub/secret.yaml"}, out.Files); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
	if string(source["sub/secret.yaml"].Data) != string(sealed) {
		t.Error("the source was changed")
	}
	names := []string{"sub/secret.yaml"}
	for name := range plain {
		names = append(names, name)
	}
	if err := fstest.TestFS(out.FS, names...); err != nil {
		t.Error(err)
	}
}

func TestASourceWithoutEncryptedFilesIsHandedBack(t *testing.T) {
	source := sourceOf(plain)
	out := decrypted(t, source, Keys{})
	if diff := cmp.Diff(fs.FS(source), out.FS); diff != "" || len(out.Values)+len(out.Files) > 0 {
		t.Errorf("got %v %v, -want +got:\n%s", out.Values, out.Files, diff)
	}
}

func TestDocumentsEncryptedOneByOne(t *testing.T) {
	identity, recipient := ageKey(t)
	one := seal(t, "a.yaml", "a: "+secret+"\n", sops.Metadata{}, forAge(recipient))
	two := seal(t, "a.yaml", "b: two-two\n", sops.Metadata{}, forAge(recipient))
	text := "# all of it\nplain: &x [1]\nagain: *x\n---\n" + string(one) + "---\n" + string(two) + "--- # last\nkind: Namespace\n"
	out := decrypted(t, sourceOf(map[string][]byte{"a.yaml": []byte(text)}), Keys{Age: []string{identity}})
	want := "# all of it\nplain: &x [1]\nagain: *x\n---\na: " + secret + "\n---\nb: two-two\n--- # last\nkind: Namespace\n"
	if diff := cmp.Diff(want, textIn(t, out.FS, "a.yaml")); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
}

func TestSharedKeysNeedEnoughGroups(t *testing.T) {
	first, firstRecipient := ageKey(t)
	second, secondRecipient := ageKey(t)
	third, thirdRecipient := ageKey(t)
	dataKey := make([]byte, 32)
	if _, err := rand.Read(dataKey); err != nil {
		t.Fatal(err)
	}
	parts, err := shamir.Split(dataKey, 3, 2)
	if err != nil {
		t.Fatal(err)
	}
	metadata := sops.Metadata{ShamirThreshold: 2}
	for i, recipient := range []string{firstRecipient, secondRecipient, thirdRecipient} {
		metadata.KeyGroups = append(metadata.KeyGroups, sops.KeyGroup{forAge(recipient)(t, parts[i])})
	}
	source := sourceOf(map[string][]byte{"a.json": sealWith(t, "a.json", `{"a": "`+secret+`"}`, metadata, dataKey)})
	out := decrypted(t, source, Keys{Age: []string{third, first}})
	if !strings.Contains(textIn(t, out.FS, "a.json"), secret) {
		t.Error("it was not decrypted")
	}
	message := refused(t.Context(), t, source, Keys{Age: []string{second}})
	want := fmt.Sprintf("for 2 of these groups of keys: (age %s), (age %s), (age %s). The configured keys do not match (age %[2]s)", firstRecipient, secondRecipient, thirdRecipient)
	if !strings.Contains(message, want) {
		t.Errorf("got %s\nwant %s", message, want)
	}
}

// Thousands of files that are not encrypted are read once and not parsed.
func TestPlainFilesAreReadOnce(t *testing.T) {
	files := map[string][]byte{}
	for i := range 3000 {
		files[fmt.Sprintf("%d/a.yaml", i)] = []byte("a: b\n")
	}
	source := &counting{FS: sourceOf(files)}
	decrypted(t, source, Keys{})
	if got := source.opened.Load(); got != 3000 {
		t.Errorf("%d files were opened, want 3000", got)
	}
}

func TestWhatTheClusterDecryptsStaysEncrypted(t *testing.T) {
	identity, recipient := ageKey(t)
	sealed := func(name, text string) []byte {
		return seal(t, name, text, sops.Metadata{EncryptedRegex: "^spec$"}, forAge(recipient))
	}
	const spec = "spec:\n    password: " + secret + "\n"
	operators := sealed("a.yaml", "kind: SopsSecret\n"+spec)
	files := map[string][]byte{
		"kind.yaml":      operators,
		"kind.json":      sealed("a.json", `{"kind": "ClusterSopsSecret", "spec": {"password": "`+secret+`"}}`),
		"annotated.yaml": sealed("a.yaml", "kind: Vault\nmetadata: {annotations: {kustomize.toolkit.fluxcd.io/decrypt: Disabled}}\n"+spec),
		"joined.yaml":    []byte(string(operators) + "---\n" + string(sealed("a.yaml", "kind: Other\n"+spec))),
	}
	out := decrypted(t, sourceOf(files), Keys{Age: []string{identity}})

	files["joined.yaml"] = []byte(string(operators) + "---\nkind: Other\n" + spec)
	for name, want := range files {
		if diff := cmp.Diff(string(want), textIn(t, out.FS, name)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
