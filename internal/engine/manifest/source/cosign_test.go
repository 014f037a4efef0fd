package source

import (
	"archive/tar"
	"bytes"
	"crypto"
	"crypto/ecdh"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"maps"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	ocispec "github.com/opencontainers/image-spec/specs-go/v1"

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
	_, keyring := pgpSigner(t)
	for name, test := range map[string]struct {
		verify Verify
		want   string
	}{
		"a good one":     {Verify{CosignKey: good}, ""},
		"a good keyring": {Verify{Keyring: keyring}, ""},
		"no PEM":         {Verify{CosignKey: "secret"}, "the value contains no PEM-encoded public key"},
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

// signedClaim returns a claim with the signature of an Ed25519 key.
func signedClaim(key ed25519.PrivateKey, envelope, payload string) claim {
	text := payload
	if envelope != "" {
		text = fmt.Sprintf("DSSEv1 %d %s %d %s", len(envelope), envelope, len(payload), payload)
	}
	return claim{Type: envelope, Payload: []byte(payload), Signature: ed25519.Sign(key, []byte(text))}
}

func TestWhichClaimsApproveAnArtifact(t *testing.T) {
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	stranger := ed25519.NewKeyFromSeed(bytes.Repeat([]byte{1}, ed25519.SeedSize))
	simple := func(kind, hash string) string {
		return `{"critical": {"type": "` + kind + `", "image": {"docker-manifest-digest": "sha256:` + hash + `"}}}`
	}
	statement := func(predicate string) string {
		return `{"predicateType": "` + predicate + `", "subject": [{"digest": {"sha256": "b"}}, {"digest": {"sha256": "a"}}]}`
	}
	good := signedClaim(key, "", simple(simpleType, "a"))
	edited := signedClaim(key, "", simple(simpleType, "b"))
	edited.Payload = good.Payload
	rewrapped := signedClaim(key, "text/plain", statement(signPredicate))
	rewrapped.Type = statementType
	attestation := signedClaim(key, statementType, statement("https://slsa.dev/provenance/v1"))

	const unsigned, otherKey, otherArtifact = "is not signed", "not with cosign_key", "for a different artifact"
	for name, c := range map[string]struct {
		claims []claim
		want   string
	}{
		"a signature":                           {[]claim{good}, ""},
		"a statement about two artifacts":       {[]claim{signedClaim(key, statementType, statement(signPredicate))}, ""},
		"a signature after a stranger's":        {[]claim{signedClaim(stranger, "", simple(simpleType, "a")), good}, ""},
		"a signature of another type":           {[]claim{signedClaim(key, "", simple("an attestation", "a"))}, unsigned},
		"a signature in an envelope":            {[]claim{signedClaim(key, statementType, simple(simpleType, "a"))}, unsigned},
		"a statement without an envelope":       {[]claim{signedClaim(key, "", statement(signPredicate))}, unsigned},
		"a statement in another envelope":       {[]claim{signedClaim(key, "text/plain", statement(signPredicate))}, unsigned},
		"a statement about the build":           {[]claim{attestation}, unsigned},
		"a payload with a malformed field":      {[]claim{signedClaim(key, "", `{"subject": 1, `+simple(simpleType, "a")[1:])}, unsigned},
		"the payload is edited":                 {[]claim{edited}, otherKey},
		"the envelope is edited":                {[]claim{rewrapped}, otherKey},
		"a stranger signs what the key attests": {[]claim{signedClaim(stranger, "", simple(simpleType, "a")), attestation}, otherKey},
		"the key has signed another artifact":   {[]claim{signedClaim(key, "", simple(simpleType, "b"))}, otherArtifact},
	} {
		t.Run(name, func(t *testing.T) {
			wantOutcome(t, checkClaims(c.claims, []crypto.PublicKey{key.Public()}, "sha256:a"), c.want)
		})
	}
}

func TestWhichSignaturesAreThoseOfAKey(t *testing.T) {
	keys, strangers := signers(t), signers(t)
	for name, c := range map[string]struct {
		key  string
		hash crypto.Hash
	}{
		"ECDSA":              {"ECDSA", crypto.SHA256},
		"ECDSA with SHA-384": {"ECDSA", crypto.SHA384},
		"RSA":                {"RSA", crypto.SHA256},
		"RSA with SHA-512":   {"RSA", crypto.SHA512},
		"Ed25519":            {"Ed25519", 0},
		"Ed25519ph":          {"Ed25519", crypto.SHA512},
	} {
		signed := []byte("a text")
		if c.hash != 0 {
			hasher := c.hash.New()
			hasher.Write(signed)
			signed = hasher.Sum(nil)
		}
		signature, err := keys[c.key].Sign(rand.Reader, signed, c.hash)
		if err != nil {
			t.Fatal(err)
		}

		got := map[string]bool{
			"its text":     hasSigned(keys[c.key].Public(), []byte("a text"), signature),
			"another text": hasSigned(keys[c.key].Public(), []byte("a test"), signature),
			"another key":  hasSigned(strangers[c.key].Public(), []byte("a text"), signature),
		}
		if !maps.Equal(got, map[string]bool{"its text": true, "another text": false, "another key": false}) {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestWhichTypesOfKeysAreRead(t *testing.T) {
	long, _ := signers(t)["RSA"].Public().(*rsa.PublicKey)
	exchange, err := ecdh.X25519().GenerateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	forExchange, err := x509.MarshalPKIXPublicKey(exchange.PublicKey())
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		block pem.Block
		want  string
	}{
		"RSA in PKCS #1":        {pem.Block{Type: "RSA PUBLIC KEY", Bytes: x509.MarshalPKCS1PublicKey(long)}, ""},
		"a key that can't sign": {pem.Block{Type: "PUBLIC KEY", Bytes: forExchange}, "are not supported"},
	} {
		t.Run(name, func(t *testing.T) {
			wantOutcome(t, Verify{CosignKey: string(pem.EncodeToMemory(&c.block))}.Check(), c.want)
		})
	}
}

func TestWhichReferrersMayBeBundles(t *testing.T) {
	const other = "application/spdx+json"
	for name, c := range map[string]struct {
		at   ocispec.Descriptor
		want bool
	}{
		"it has the type of a bundle": {ocispec.Descriptor{ArtifactType: bundleType + ".v0.3+json"}, true},
		"it has its annotation":       {ocispec.Descriptor{ArtifactType: other, Annotations: map[string]string{bundleContent: "dsse-envelope"}}, true},
		"it has no type":              {ocispec.Descriptor{}, true},
		"it has the empty type":       {ocispec.Descriptor{ArtifactType: ocispec.MediaTypeEmptyJSON}, true},
		"it is a list of packages":    {ocispec.Descriptor{ArtifactType: other}, false},
	} {
		if got := mayBeBundle(c.at); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestAMalformedBundleHasNoClaims(t *testing.T) {
	const envelope = `{"dsseEnvelope": {"signatures": [{"sig": "YQ=="}, {"sig": "Yg=="}], "payload": %s}}`
	for payload, want := range map[string]int{`"e30="`: 2, "1": 0} {
		if got := claimsOf(fmt.Appendf(nil, envelope, payload)); len(got) != want {
			t.Errorf("with the payload %s, got %v", payload, got)
		}
	}
}

func TestWhichLayersHaveASignature(t *testing.T) {
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	for name, c := range map[string]struct{ mediaType, suffix, want string }{
		"a layer of cosign":           {simpleSigning, "", ""},
		"a layer of another type":     {"application/json", "", "is not signed"},
		"its signature is not base64": {simpleSigning, "!", "is not signed"},
	} {
		t.Run(name, func(t *testing.T) {
			p := newPublisher(t)
			digest := digestOf([]byte("an artifact"))
			signed := signedClaim(key, "", `{"critical": {"type": "`+simpleType+`", "image": {"docker-manifest-digest": "`+digest+`"}}}`)
			layer := p.layer(c.mediaType, signed.Payload)
			layer.Annotations = map[string]string{simpleSignature: base64.StdEncoding.EncodeToString(signed.Signature) + c.suffix}
			if err := p.repository.Tag(t.Context(), p.manifest(layer), strings.Replace(digest, ":", "-", 1)+".sig"); err != nil {
				t.Fatal(err)
			}
			wantOutcome(t, p.chart.Access.checkCosignSignature(t.Context(), p.chart.address(), digest, publicKey(t, key)), c.want)
		})
	}
}

func TestSignaturesThatCannotBeRead(t *testing.T) {
	const unreadable = "the signatures cannot be read"
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	for name, c := range map[string]struct{ predicate, refused, want string }{
		"a bundle is enough":         {registry.ApprovedPredicate, ".sig", ""},
		"a signature is enough":      {"", "/referrers/", ""},
		"the signature is refused":   {"", ".sig", unreadable},
		"its layer is refused":       {"", "/blobs/", unreadable},
		"its manifest is refused":    {"", "/manifests/sha256:", unreadable},
		"the list of bundles is":     {registry.ApprovedPredicate, "/referrers/", unreadable},
		"the layer of the bundle is": {registry.ApprovedPredicate, "/blobs/", unreadable},
	} {
		t.Run(name, func(t *testing.T) {
			var refuses atomic.Bool
			_, address, known := openRegistry(t, func(next http.Handler) http.Handler {
				return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
					if refuses.Load() && strings.Contains(r.URL.Path, c.refused) {
						w.WriteHeader(http.StatusBadRequest)
						return
					}
					next.ServeHTTP(w, r)
				})
			})
			digest := tagged(t, address+"/app", known, "a")
			sign(t, known, address+"/app", digest, registry.Signature{Signer: key, Predicate: c.predicate})
			refuses.Store(true)
			wantOutcome(t, Downloader{Registries: known}.checkCosignSignature(t.Context(), address+"/app", digest, publicKey(t, key)), c.want)
		})
	}
}

func TestAnArtifactOfThisProcessStillNeedsItsSignature(t *testing.T) {
	_, address, known := openRegistry(t, nil)
	from := OCI{URL: address + "/app", Digest: tagged(t, address+"/app", known, "a"), Access: Downloader{Registries: known}}
	wantOutcome(t, loadAll(t, from), "")

	from.Verify.CosignKey = "no key"
	wantOutcome(t, loadAll(t, from), "cosign_key: the value contains no PEM-encoded public key")
}
