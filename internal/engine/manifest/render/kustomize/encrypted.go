package kustomize

import (
	"path"

	"sigs.k8s.io/kustomize/api/types"
)

// findEncrypted notes the files that secret generators read whole, and that are still encrypted with SOPS. They are no
// error, because an application may decrypt them.
func (s *survey) findEncrypted(folder string, k *types.Kustomization) {
	for _, args := range k.SecretGenerator {
		for _, entry := range args.FileSources {
			file := path.Join(folder, withoutKey(entry))
			text, _ := s.readFile(file) // The survey reports a missing file with its entry.
			s.encryptedFiles.Add(s.src.Origin(file).File, text)
		}
	}
}
