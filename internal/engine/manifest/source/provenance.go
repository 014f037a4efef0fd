package source

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"

	"github.com/ProtonMail/go-crypto/openpgp"
	"github.com/ProtonMail/go-crypto/openpgp/clearsign"
	pgperrors "github.com/ProtonMail/go-crypto/openpgp/errors"
	"helm.sh/helm/v4/pkg/provenance"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// armorStart is the beginning of an armored public key.
const armorStart = "-----BEGIN PGP PUBLIC KEY BLOCK-----"

// pgpKeys parses armored public keys. The text can contain several.
func pgpKeys(text string) (openpgp.EntityList, error) {
	_, armored, ok := strings.Cut(text, armorStart)
	if !ok {
		return nil, errors.New("the value contains no armored public key (gpg --armor --export)")
	}

	// The library only reads the first armored block of a text.
	var keys openpgp.EntityList
	for part := range strings.SplitSeq(armored, armorStart) {
		some, err := openpgp.ReadArmoredKeyRing(strings.NewReader(armorStart + part))
		if err != nil {
			return nil, errors.New("the value contains a public key that cannot be read (gpg --armor --export)")
		}
		keys = append(keys, some...)
	}
	return keys, nil
}

// checkProvenance returns an error if the archive of a chart does not match its provenance file, or
// if no key of the keyring has signed that file. Helm's own check also demands the original name of the archive.
func checkProvenance(archive, file []byte, keyring string) error {
	keys, err := pgpKeys(keyring)
	if err != nil {
		return fmt.Errorf("keyring: %w", err)
	}

	block, _ := clearsign.Decode(file)
	if block == nil {
		return errors.New("the provenance file has no signature")
	}
	_, err = openpgp.CheckDetachedSignature(keys, bytes.NewReader(block.Bytes), block.ArmoredSignature.Body, nil)
	if errors.Is(err, pgperrors.ErrUnknownIssuer) {
		return errors.New("the provenance file is signed with a key that is not in keyring")
	}
	if err != nil {
		return fmt.Errorf("the signature of the provenance file is not valid: %w", err)
	}

	// The file contains the metadata of the chart first, and then the digests.
	_, text, _ := bytes.Cut(block.Plaintext, []byte("\n...\n"))
	var signed provenance.SumCollection
	if err := object.UnmarshalYAML(text, &signed); err != nil {
		return errors.New("the provenance file contains no digests")
	}
	digests := slices.Sorted(maps.Values(signed.Files))
	if digest := digestOf(archive); !slices.Contains(digests, digest) {
		return fmt.Errorf("the chart does not match its provenance file: expected digest %s, got %s",
			cmp.Or(phrase.Listed(digests), "none"), digest)
	}
	return nil
}

// checkSigner returns an error if no key of the keyring has signed the archive of a chart.
func (c RepositoryChart) checkSigner(ctx context.Context, archive []byte) error {
	// A cached provenance file is checked again, because the keyring may have changed. If it fails, the server may
	// have a newer one.
	key := "provenance of " + c.key()
	if file, ok := c.Access.Cache.Get(key); ok && checkProvenance(archive, file, c.Verify.Keyring) == nil {
		return nil
	}

	fetch := c.provenanceOfRepository
	if c.isOCI() {
		fetch = c.provenanceOfRegistry
	}
	file, err := fetch(ctx)
	if err == nil {
		err = checkProvenance(archive, file, c.Verify.Keyring)
	}
	if err == nil {
		c.Access.Cache.Put(key, file)
	}
	return err
}

// provenanceLayer is the media type of the provenance file of a chart in an OCI registry.
const provenanceLayer = "application/vnd.cncf.helm.chart.provenance.v1.prov"

// maxProvenance is the maximum size of a provenance file.
const maxProvenance = 1 << 20

// provenanceOfRepository downloads the provenance file next to the archive of a chart.
func (c RepositoryChart) provenanceOfRepository(ctx context.Context) ([]byte, error) {
	entry, err := c.findInIndex(ctx, c.pin.Revision)
	if err != nil {
		return nil, err
	}
	at, err := c.urlOf(entry)
	if err != nil {
		return nil, err
	}

	file, err := c.download(ctx, at, provenanceFile)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("the chart is not signed: the repository has no provenance file %s.prov", at)
	}
	if err != nil {
		return nil, fmt.Errorf("downloading %s.prov: %w", at, err)
	}
	return file, nil
}

// provenanceOfRegistry downloads the provenance file that `helm push` has added to the chart.
func (c RepositoryChart) provenanceOfRegistry(ctx context.Context) ([]byte, error) {
	file, err := c.layerOf(ctx, provenanceLayer)
	if errors.Is(err, errNoLayer) {
		return nil, errors.New("the chart is not signed: the registry has no provenance file for it")
	}
	return file, err
}
