package kustomize

import (
	"path"

	"sigs.k8s.io/kustomize/api/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
)

// findEncrypted notes the files of secret generators that are still encrypted with SOPS.
func (s *survey) findEncrypted(folder string, k *types.Kustomization) {
	add := func(to object.EncryptedFiles, entry string) {
		file := path.Join(folder, entry)
		text, _ := s.readFile(file) // The survey reports a missing file with its entry.
		to.Add(s.src.Origin(file).File, text)
	}
	for _, args := range k.SecretGenerator {
		for _, entry := range args.EnvSources {
			add(s.encryptedEnvs, entry)
		}
		for _, entry := range args.FileSources {
			add(s.encryptedFiles, withoutKey(entry))
		}
	}
}

// refuseCiphertext returns an error for each Secret with variables from an encrypted file in envs, because their
// ciphertext would replace passwords. A whole file in the field files passes, because an application may decrypt it.
func (s *survey) refuseCiphertext(manifests []object.Manifest) (problems []error) {
	for _, manifest := range manifests {
		for _, file := range s.encryptedEnvs.In(manifest.Object) {
			err := spec.EncryptedError("the file " + file)
			problems = append(problems, &object.Error{ID: manifest.ID(), Origin: manifest.Origin, Err: err})
		}
	}
	return problems
}
