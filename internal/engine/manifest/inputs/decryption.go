package inputs

import (
	"context"
	"io/fs"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/decrypt"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// readKeys reads the keys for encrypted files.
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
	in.keys.Age = append(append([]string{}, in.keys.Age...), keys.Age...)
	in.keys.PGP = append(append([]string{}, in.keys.PGP...), keys.PGP...)
	return nil
}

// Decrypt returns the files of a source in decrypted form, with the texts that must not be printed.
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
