package acceptance

import (
	"bytes"
	"compress/gzip"
	"crypto/rand"
	"encoding/base64"
	"io"
	"strings"
	"testing"
	"time"

	"filippo.io/age"
	"github.com/getsops/sops/v3"
	"github.com/getsops/sops/v3/aes"
	sopsage "github.com/getsops/sops/v3/age"
	"github.com/getsops/sops/v3/config"
	"github.com/getsops/sops/v3/keys"
	"github.com/getsops/sops/v3/stores/dotenv"
	sopsyaml "github.com/getsops/sops/v3/stores/yaml"
)

// seal encrypts a YAML or dotenv file for an age recipient, as the command line of SOPS does.
func (s *story) seal(name, text string, recipient *age.X25519Recipient) {
	s.Helper()
	dataKey := make([]byte, 32)
	_, _ = rand.Read(dataKey)
	key := &sopsage.MasterKey{Recipient: recipient.String()}
	if err := key.Encrypt(dataKey); err != nil {
		s.Fatal(err)
	}
	s.sealWith(name, text, dataKey, key)
}

// sealWith encrypts a file with a data key, which a master key holds in encrypted form.
func (s *story) sealWith(name, text string, dataKey []byte, key keys.MasterKey) {
	s.Helper()
	var store sops.Store = sopsyaml.NewStore(&config.YAMLStoreConfig{})
	if strings.HasSuffix(name, ".env") {
		store = dotenv.NewStore(&config.DotenvStoreConfig{})
	}
	branches, err := store.LoadPlainFile([]byte(s.place(text)))
	if err != nil {
		s.Fatal(err)
	}
	tree := sops.Tree{Branches: branches, Metadata: sops.Metadata{
		KeyGroups: []sops.KeyGroup{{key}}, Version: "3.13.3", LastModified: time.Now().UTC().Truncate(time.Second),
	}}
	if name != "manifests/secret.env" {
		tree.Metadata.EncryptedRegex = "^(data|stringData)$"
	}
	mac, err := tree.Encrypt(dataKey, aes.NewCipher())
	if err != nil {
		s.Fatal(err)
	}
	tree.Metadata.MessageAuthenticationCode, err = aes.NewCipher().Encrypt(mac, dataKey, tree.Metadata.LastModified.Format(time.RFC3339))
	if err != nil {
		s.Fatal(err)
	}
	sealed, err := store.EmitEncryptedFile(tree)
	if err != nil {
		s.Fatal(err)
	}
	s.file(name, string(sealed))
}

// A kustomization that is encrypted with SOPS: its clear text is in the cluster, and nowhere else.
func TestAccComponentDecryption(t *testing.T) {
	s := newStory(t, "sops")
	identity, err := age.GenerateX25519Identity()
	if err != nil {
		t.Fatal(err)
	}
	s.makeNamespace()
	s.create(map[string]any{"apiVersion": "v1", "kind": "Secret", "metadata": map[string]any{"name": "sops-keys"},
		"stringData": map[string]any{"age.agekey": identity.String()}})
	s.files(`
-- manifests/kustomization.yaml --
resources: [app.yaml, secret.yaml, settings.yaml]
secretGenerator:
- name: env
  envs: [secret.env]
  options: {disableNameSuffixHash: true}
-- manifests/app.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: plain}
data: {a: b}
`)
	secrets := []string{"clear-text-one", "clear-text-two", "clear-text-three"}
	s.seal("manifests/secret.yaml", "apiVersion: v1\nkind: Secret\nmetadata: {name: manifest}\nstringData: {password: clear-text-one}\n",
		identity.Recipient())
	s.seal("manifests/settings.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\ndata: {url: "+
		"'https://user:clear-text-two@host'}\n", identity.Recipient())
	s.seal("manifests/secret.env", "PASSWORD=clear-text-three\n", identity.Recipient())
	s.dir = s.dir.With("SOPS_AGE_KEY=" + identity.String())
	s.traced()

	// Without the block it is refused; the environment alone is not looked at.
	s.component()
	s.expectSays(s.refused(), "encrypted with SOPS")
	s.component("decryption {}")
	refused := s.refused()
	s.expectSays(refused, "secret.yaml: the file is encrypted", "secret.env: the file is encrypted", identity.Recipient().String())

	const block = `
  decryption {
    secret { name = "sops-keys" }
  }
`
	s.component(block)
	said := s.plan("-out=saved.tfplan")
	s.golden("decryption", said)
	s.expectNoLeak("the plan", said, secrets...)
	s.expectNoLeak("the apply", s.apply(), secrets...)
	for id, want := range map[string]string{"manifest": "clear-text-one", "env": "clear-text-three"} {
		for _, value := range s.field("Secret/NAMESPACE/"+id, "data").(map[string]any) {
			if value != base64Of(want) {
				t.Errorf("Secret %s has %v", id, value)
			}
		}
	}
	if url := s.field("ConfigMap/NAMESPACE/settings", "data", "url"); url != "https://user:clear-text-two@host" {
		t.Errorf("the ConfigMap has %v", url)
	}
	s.expectNoLeak("the record", s.recordText("web"), secrets...)

	// Keys of the provider and of the environment do as well.
	s.component("decryption { environment = true }")
	s.apply()
	s.component("decryption {}")
	s.replace("provider.tf", "provider \"component\" {", "provider \"component\" {\n  decryption { age_keys = [file(\"age.key\")] }")
	s.file("age.key", identity.String())
	s.apply()

	// Another text is planned, and shown as another one.
	secrets = append(secrets, "clear-text-four")
	s.seal("manifests/secret.yaml", "apiVersion: v1\nkind: Secret\nmetadata: {name: manifest}\nstringData: {password: clear-text-four}\n",
		identity.Recipient())
	said = s.plan()
	s.expectSays(said, `(sensitive, v1) -> (sensitive, v2)`)
	s.expectNoLeak("the plan of another text", said, secrets...)
	s.apply()

	// A file that somebody has tampered with.
	s.replace("manifests/secret.yaml", "name: manifest", "name: tampered")
	s.expectSays(s.refused(), "secret.yaml")
	s.replace("manifests/secret.yaml", "name: tampered", "name: manifest")
	s.expectNoLeak("the destruction", s.destroy(), secrets...)
	s.expectNoLeakInFiles(append(secrets, identity.String())...)
}

// recordText is what the record of a component holds, unpacked.
func (s *story) recordText(name string) string {
	s.Helper()
	encoded, _ := s.field("Secret/NAMESPACE/component."+name, "data", "record").(string)
	packed, err := base64.StdEncoding.DecodeString(encoded)
	if err != nil {
		s.Fatal(err)
	}
	reader, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		s.Fatal(err)
	}
	text, err := io.ReadAll(reader)
	if err != nil || len(text) == 0 {
		s.Fatalf("the record has %d bytes: %v", len(text), err)
	}
	return string(text)
}
