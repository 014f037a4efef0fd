package source

import (
	"bytes"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"

	"github.com/ProtonMail/go-crypto/openpgp"
	"github.com/ProtonMail/go-crypto/openpgp/armor"
	"github.com/ProtonMail/go-crypto/openpgp/clearsign"
	"helm.sh/helm/v3/pkg/provenance"
	helmregistry "helm.sh/helm/v3/pkg/registry"
	"helm.sh/helm/v3/pkg/repo"
)

// pgpSigner is a new key, with its armored public part.
func pgpSigner(t *testing.T) (signer *openpgp.Entity, public string) {
	t.Helper()
	signer, err := openpgp.NewEntity("me", "", "me@shop.example", nil)
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	writer, err := armor.Encode(&out, openpgp.PublicKeyType, nil)
	if err == nil {
		err = signer.Serialize(writer)
	}
	if err == nil {
		err = writer.Close()
	}
	if err != nil {
		t.Fatal(err)
	}
	return signer, out.String() + "\n"
}

// signedChart is what `helm package --sign` writes: the archive of the chart page, and its provenance file.
func signedChart(t *testing.T, signer *openpgp.Entity) (file string, archive, signature []byte) {
	t.Helper()
	name, archive := packaged(t, page("1.0.0"))
	file = filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(file, archive, 0o600); err != nil {
		t.Fatal(err)
	}
	text, err := (&provenance.Signatory{Entity: signer}).ClearSign(file)
	if err != nil {
		t.Fatal(err)
	}
	return file, archive, []byte(text)
}

func TestProvenance(t *testing.T) {
	signer, public := pgpSigner(t)
	_, other := pgpSigner(t)
	for name, test := range map[string]struct {
		keyring string
		spoil   func(archive, signature string) error
		want    string
	}{
		"signed": {other + public, nil, ""},
		"not signed": {public, func(_, signature string) error { return os.Remove(signature) },
			"the chart is not signed: the repository has no provenance file http://"},
		"by another one": {other, nil, "is signed with a key that is not in keyring"},
		"a changed file": {public, changeMetadata, "the signature of the provenance file is not valid"},
		"a changed chart": {public, func(archive, _ string) error { return os.WriteFile(archive, changed(t), 0o600) },
			"the chart does not match its provenance file: expected digest sha256:"},
		"no signature": {public, func(_, signature string) error { return os.WriteFile(signature, []byte("hello"), 0o600) },
			"the provenance file has no signature"},
	} {
		t.Run(name, func(t *testing.T) {
			archive, _, signature := signedChart(t, signer)
			if err := os.WriteFile(archive+".prov", signature, 0o600); err != nil {
				t.Fatal(err)
			}
			if test.spoil != nil {
				if err := test.spoil(archive, archive+".prov"); err != nil {
					t.Fatal(err)
				}
			}
			folder := filepath.Dir(archive)
			index, err := repo.IndexDirectory(folder, "")
			if err == nil {
				err = index.WriteFile(filepath.Join(folder, "index.yaml"), 0o600)
			}
			if err != nil {
				t.Fatal(err)
			}
			server := httptest.NewServer(http.FileServer(http.Dir(folder)))
			t.Cleanup(server.Close)
			chart := RepositoryChart{Repository: server.URL, Name: "page", Version: "1.0.0", Access: Downloader{Cache: NewCache(t.TempDir())}}
			expectChart(t.Context(), t, chart, "")
			// The archive is cached now, and its signature is looked at all the same.
			chart.Verify.Keyring = test.keyring
			expectChart(t.Context(), t, chart, test.want)
		})
	}
}

// changeMetadata changes a provenance file after it was signed.
func changeMetadata(_, signature string) error {
	text, err := os.ReadFile(signature)
	if err != nil {
		return err
	}
	return os.WriteFile(signature, bytes.Replace(text, []byte("name: page"), []byte("name: pace"), 1), 0o600)
}

// changed is another archive of the chart page.
func changed(t *testing.T) []byte {
	t.Helper()
	files := page("1.0.0")
	files["values.yaml"] = "a: 2"
	files["templates/page.yaml"] = "version: 1.0.0 # changed"
	_, content := packaged(t, files)
	return content
}

// In a registry the provenance file is a layer beside the chart.
func TestProvenanceInARegistry(t *testing.T) {
	_, address, known := openRegistry(t, nil)
	signer, public := pgpSigner(t)
	_, archive, signature := signedChart(t, signer)
	client, err := helmregistry.NewClient(helmregistry.ClientOptPlainHTTP(), helmregistry.ClientOptWriter(&bytes.Buffer{}))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := client.Push(archive, address[len(ociScheme):]+"/charts/page:1.0.0", helmregistry.PushOptProvData(signature)); err != nil {
		t.Fatal(err)
	}
	push(t, address+"/unsigned", "1.0.0")
	chart := RepositoryChart{
		Repository: address + "/charts", Name: "page", Version: "1.0.0", Verify: Verify{Keyring: public}, Access: Downloader{Registries: known},
	}
	expectChart(t.Context(), t, chart, "")
	chart.Repository = address + "/unsigned"
	expectChart(t.Context(), t, chart, "the registry has no provenance file for it")
}

func TestWhichSignedDigestsAreThoseOfAChart(t *testing.T) {
	signer, public := pgpSigner(t)
	archive := []byte("an archive")
	own, other := digestOf(archive), digestOf(nil)
	for name, c := range map[string]struct{ keyring, text, want string }{
		"it is the second file":       {public, "name: a\n...\nfiles: {a.tgz: '" + other + "', b.tgz: '" + own + "'}", ""},
		"only the metadata has it":    {public, "files: {a.tgz: '" + own + "'}\n...\nfiles: {}", "expected digest none"},
		"another field is malformed":  {public, "name: a\n...\nfiles: {a.tgz: '" + own + "'}\nimages: [a]", "contains no digests"},
		"the keyring has no real key": {"no key", "name: a\n...\nfiles: {a.tgz: '" + own + "'}", "keyring: the value contains no armored public key"},
	} {
		t.Run(name, func(t *testing.T) {
			var file bytes.Buffer
			writer, err := clearsign.Encode(&file, signer.PrivateKey, nil)
			if err != nil {
				t.Fatal(err)
			}
			if _, err := io.WriteString(writer, c.text); errors.Join(err, writer.Close()) != nil {
				t.Fatal("the text cannot be signed")
			}
			wantOutcome(t, checkProvenance(archive, file.Bytes(), c.keyring), c.want)
		})
	}
}

func TestACachedProvenanceFileIsCheckedAgain(t *testing.T) {
	signer, public := pgpSigner(t)
	_, other := pgpSigner(t)
	file, _, signature := signedChart(t, signer)
	folder := filepath.Dir(file)
	for name, content := range map[string]string{
		file + ".prov":                      string(signature),
		filepath.Join(folder, "index.yaml"): "{apiVersion: v1, entries: {page: [{version: 1.0.0, urls: [page-1.0.0.tgz]}]}}",
	} {
		if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	server := serving(t, httptest.NewServer, http.FileServer(http.Dir(folder)))
	chart := RepositoryChart{Repository: server.URL, Name: "page", Version: "1.0.0", Access: Downloader{Cache: NewCache(t.TempDir())}}
	chart.pin = resolved(t, chart)
	expect := func(keyring, want string) {
		t.Helper()
		forget()
		chart.Verify.Keyring = keyring
		expectChart(t.Context(), t, chart, want)
	}

	expect(public, "")
	expect(other, "a key that is not in keyring")
	server.Close()
	expect(public, "")
}
