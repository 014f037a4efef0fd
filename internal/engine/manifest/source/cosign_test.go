package source

import (
	"archive/tar"
	"crypto"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"net/http"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/test/servers/registry"
)

// signers are one of each type of key.
func signers(t *testing.T) map[string]crypto.Signer {
	t.Helper()
	long, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		t.Fatal(err)
	}
	short, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	_, edwards, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	return map[string]crypto.Signer{"RSA": long, "ECDSA": short, "Ed25519": edwards}
}

func publicKey(t *testing.T, signer crypto.Signer) string {
	t.Helper()
	text, err := registry.PublicKey(signer)
	if err != nil {
		t.Fatal(err)
	}
	return text
}

// sign signs an artifact as cosign does.
func sign(t *testing.T, known Registries, address, digest string, signatures ...registry.Signature) {
	t.Helper()
	repository, err := known.ociRepository(address)
	if err != nil {
		t.Fatal(err)
	}
	for _, signature := range signatures {
		if err := registry.Sign(t.Context(), repository, digest, signature); err != nil {
			t.Fatal(err)
		}
	}
}

func TestCosign(t *testing.T) {
	_, address, known := openRegistry(t, nil)
	keys := signers(t)
	key, other := keys["ECDSA"], keys["Ed25519"]
	const approved = registry.ApprovedPredicate
	elsewhere := digestOf([]byte("elsewhere"))
	for name, test := range map[string]struct {
		key        string
		signatures []registry.Signature
		want       string
	}{
		"ECDSA":                       {publicKey(t, key), []registry.Signature{{Signer: key}}, ""},
		"RSA":                         {publicKey(t, keys["RSA"]), []registry.Signature{{Signer: keys["RSA"]}}, ""},
		"Ed25519":                     {publicKey(t, other), []registry.Signature{{Signer: other}}, ""},
		"a bundle":                    {publicKey(t, key), []registry.Signature{{Signer: key, Predicate: approved}}, ""},
		"the second key":              {publicKey(t, other) + publicKey(t, key), []registry.Signature{{Signer: key}}, ""},
		"a bundle beside another one": {publicKey(t, key), []registry.Signature{{Signer: other}, {Signer: key, Predicate: approved}}, ""},
		"nothing":                     {publicKey(t, key), nil, "the artifact is not signed: the registry has no cosign signature for sha256:"},
		"another key":                 {publicKey(t, key), []registry.Signature{{Signer: other}}, "the artifact is signed, but not with cosign_key"},
		"another key in a bundle": {publicKey(t, key), []registry.Signature{{Signer: other, Predicate: approved}},
			"the artifact is signed, but not with cosign_key"},
		"of another artifact": {publicKey(t, key), []registry.Signature{{Signer: key, Of: elsewhere}},
			"the signature is for a different artifact: expected sha256:"},
		"a bundle of another one": {publicKey(t, key), []registry.Signature{{Signer: key, Of: elsewhere, Predicate: approved}},
			"the signature is for a different artifact: expected sha256:"},
		"a statement about its build": {publicKey(t, key), []registry.Signature{{Signer: key, Predicate: "https://slsa.dev/provenance/v1"}},
			"the artifact is not signed"},
	} {
		t.Run(name, func(t *testing.T) {
			at := address + "/app"
			packed := tarred(t, tar.Header{Name: "a.yaml", Linkname: name})
			from := OCI{URL: at, Digest: pushed(t, at, known, ociLayer{"application/vnd.x.tar+gzip", "", packed}),
				Verify: Verify{CosignKey: test.key}, Access: Downloader{Registries: known}}
			sign(t, known, at, from.Digest, test.signatures...)
			_, err := from.Load(t.Context())
			if test.want != "" {
				wantError(t, err, from.String()+": "+test.want)
			} else if err != nil {
				t.Error(err)
			}
		})
	}
}

// What is kept on this machine needs a signature, too; one that was seen needs no server.
func TestCosignOfWhatIsKept(t *testing.T) {
	server, address, known := openRegistry(t, nil)
	address += "/app"
	keys := signers(t)
	from := OCI{URL: address, Digest: pushed(t, address, known, ociLayer{"text/yaml", "a.yaml", []byte("a")}),
		Access: Downloader{Registries: known, Cache: NewCache(t.TempDir())}}
	load := func(verify Verify) error {
		// As another process would.
		artifacts.values.Clear()
		from.Verify = verify
		_, err := from.Load(t.Context())
		return err
	}
	if err := load(Verify{}); err != nil {
		t.Fatal(err)
	}
	trusted := Verify{CosignKey: publicKey(t, keys["ECDSA"])}
	wantError(t, load(trusted), "the artifact is not signed")
	sign(t, known, address, from.Digest, registry.Signature{Signer: keys["ECDSA"]})
	if err := load(trusted); err != nil {
		t.Fatal(err)
	}
	server.Close()
	if err := load(trusted); err != nil {
		t.Errorf("a signature that was seen: %v", err)
	}
	wantError(t, load(Verify{CosignKey: publicKey(t, keys["RSA"])}), "the signatures cannot be read: ")
}

// Registries that cannot list what refers to an artifact have a tag for that.
func TestCosignWithoutReferrers(t *testing.T) {
	_, address, known := openRegistry(t, func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if strings.Contains(r.URL.Path, "/referrers/") {
				w.WriteHeader(http.StatusNotFound)
				return
			}
			next.ServeHTTP(w, r)
		})
	})
	key := signers(t)["ECDSA"]
	from := OCI{URL: address + "/app", Verify: Verify{CosignKey: publicKey(t, key)}, Access: Downloader{Registries: known}}
	from.Digest = tagged(t, from.URL, known, "one")
	_, err := from.Load(t.Context())
	wantError(t, err, "the artifact is not signed")
	sign(t, known, from.URL, from.Digest, registry.Signature{Signer: key, Predicate: registry.ApprovedPredicate})
	if _, err := from.Load(t.Context()); err != nil {
		t.Error(err)
	}
}

func TestCosignOfAChart(t *testing.T) {
	_, address, known := openRegistry(t, nil)
	push(t, address+"/charts", "1.0.0")
	key := signers(t)["ECDSA"]
	chart := RepositoryChart{
		Repository: address + "/charts", Name: "page", Version: "1.0.0", Verify: Verify{CosignKey: publicKey(t, key)}, Access: Downloader{
			Registries: known,
		},
	}
	expectChart(t.Context(), t, chart, "the artifact is not signed")
	sign(t, known, chart.address(), resolved(t, chart).Digest, registry.Signature{Signer: key})
	expectChart(t.Context(), t, chart, "")
	known[0].RequireSignature = true
	expectChart(t.Context(), t, chart, "")
	artifact := OCI{URL: chart.address(), Digest: resolved(t, chart).Digest, Access: chart.Access}
	chart.Verify = Verify{}
	expectChart(t.Context(), t, chart, "the provider requires signatures for this registry")
	_, err := artifact.Load(t.Context())
	wantError(t, err, "the provider requires signatures for this registry")
}

func TestKeysThatCannotBeRead(t *testing.T) {
	good := publicKey(t, signers(t)["ECDSA"])
	for name, test := range map[string]struct {
		verify Verify
		want   string
	}{
		"a good one": {Verify{CosignKey: good}, ""},
		"no PEM":     {Verify{CosignKey: "secret"}, "the value contains no PEM-encoded public key"},
		"a private key": {Verify{CosignKey: "-----BEGIN ENCRYPTED SIGSTORE PRIVATE KEY-----\nc2VjcmV0\n-----END ENCRYPTED SIGSTORE " +
			"PRIVATE KEY-----\n"}, "the value contains a private key"},
		"a certificate": {Verify{CosignKey: "-----BEGIN CERTIFICATE-----\nc2VjcmV0\n-----END CERTIFICATE-----\n"},
			"expected a public key, got a CERTIFICATE"},
		"half a key":        {Verify{CosignKey: "-----BEGIN PUBLIC KEY-----\nc2VjcmV0\n-----END PUBLIC KEY-----\n"}, "cannot be read"},
		"no armor":          {Verify{Keyring: "secret"}, "the value contains no armored public key"},
		"half of a keyring": {Verify{Keyring: armorStart + "\n\nc2VjcmV0\n-----END PGP PUBLIC KEY BLOCK-----\n"}, "cannot be read"},
	} {
		t.Run(name, func(t *testing.T) {
			err := test.verify.Check()
			if test.want != "" {
				wantError(t, err, test.want)
			} else if err != nil {
				t.Error(err)
			}
			if err != nil && strings.Contains(err.Error(), "secret") {
				t.Errorf("the error quotes the key: %v", err)
			}
		})
	}
}
