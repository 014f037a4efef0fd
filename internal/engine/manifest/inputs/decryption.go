package inputs

import (
	"context"
	"io/fs"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/decrypt"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// readKeys stores the keys for SOPS files in in.keys, if the component has a decryption block. These are the keys of
// the provider's configuration, followed by those in the Secret that the block names, if any.
func readKeys(ctx context.Context, s *session.Access, c component.Component, in *Set) error {
	if c.Decryption == nil {
		return nil
	}
	in.keys = decrypt.Keys{Age: s.Options.AgeKeys, PGP: s.Options.PGPKeys, Environment: c.Decryption.Environment}
	if c.Decryption.Secret == nil {
		return nil
	}

	data, err := ReadReference(ctx, s, "decryption", *c.Decryption.Secret)
	if err != nil {
		return err
	}
	keys, err := decrypt.KeysOf(data)
	if err != nil {
		return &fault.InputError{Field: "decryption", Err: err}
	}

	// The lists are copied, because all components share those of the provider.
	in.keys.Age = append(append([]string{}, in.keys.Age...), keys.Age...)
	in.keys.PGP = append(append([]string{}, in.keys.PGP...), keys.PGP...)
	return nil
}

// Decrypt returns the files of a source with SOPS files decrypted, and the texts that were encrypted. It has these
// texts redacted in all later messages. Without a decryption block, the files stay as they are.
func Decrypt(
	ctx context.Context, s *session.Access, c component.Component, in *Set, source fs.FS,
) (fs.FS, []string, error) {
	if c.Decryption == nil {
		return source, nil, nil
	}
	found, err := decrypt.Files(ctx, source, in.keys)
	if err != nil {
		return nil, nil, err
	}
	for _, text := range found.Values {
		s.Secrets.Add(text)
	}
	return found.FS, found.Values, nil
}
