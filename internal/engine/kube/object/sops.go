package object

import (
	"encoding/base64"
	"maps"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// EncryptedFiles are the checksums of files that SOPS has encrypted, by the names of the files. A checksum is
// unique, so it finds the Secret of a generator under any name, and misses one that an overlay has replaced.
type EncryptedFiles map[string]string

// sopsChecksum matches the field "mac" of the metadata in YAML, JSON, dotenv and INI, also inside a quoted string.
var sopsChecksum = regexp.MustCompile(`(?:\b|sops_)mac[\\"']*\s*[:=]\s*[\\"']*(ENC\[AES256_GCM,[^\]]+\])`)

// Add adds a file if it is encrypted.
func (e EncryptedFiles) Add(name string, text []byte) {
	if match := sopsChecksum.FindSubmatch(text); match != nil {
		e[name] = string(match[1])
	}
}

// In returns the files whose ciphertext a Secret contains.
func (e EncryptedFiles) In(secret *unstructured.Unstructured) []string {
	if len(e) == 0 {
		return nil
	}
	data := strings.Join(SecretData(secret), "\n")
	names := slices.Sorted(maps.Keys(e))
	return slices.DeleteFunc(names, func(name string) bool { return !strings.Contains(data, e[name]) })
}

// sopsValue matches one value that SOPS has encrypted.
var sopsValue = regexp.MustCompile(`ENC\[AES256_GCM,data:[\w+/=]*,iv:[\w+/=]+,tag:[\w+/=]+,type:\w+\]`)

// HasCiphertext reports whether a text contains a value that SOPS has encrypted.
func HasCiphertext(text string) bool {
	// Most texts have none, so the faster search comes first.
	return strings.Contains(text, "ENC[AES256_GCM,") && sopsValue.MatchString(text)
}

// DecryptAnnotation, with the value "Disabled", tells Flux that something in the cluster decrypts an object.
const DecryptAnnotation = "kustomize.toolkit.fluxcd.io/decrypt"

// IsDecryptedInCluster reports whether an operator decrypts an object, so that it must be applied as it is. annotation is
// the value of its [DecryptAnnotation].
func IsDecryptedInCluster(kind, annotation string) bool {
	return strings.HasSuffix(kind, "SopsSecret") || strings.EqualFold(annotation, "Disabled")
}

// Ciphertext returns the sorted JSON pointers to the fields with a value that SOPS has encrypted. It leaves out whole
// files, because an application or an operator may decrypt them. Such a file is a text or a map with the metadata of SOPS.
func Ciphertext(obj *unstructured.Unstructured) (pointers []string) {
	kind := obj.GroupVersionKind().GroupKind()
	if kind == CRDKind {
		return nil // A schema is large, and has ciphertext only as an example.
	}

	var wholeFiles []string
	for at, text := range jsonvalue.Texts(obj.Object) {
		if kind == SecretKind && at[0] == "data" {
			decoded, _ := base64.StdEncoding.DecodeString(text) // Normalise refuses invalid base64.
			text = string(decoded)
		}
		if !HasCiphertext(text) || sopsChecksum.MatchString(text) {
			continue
		}

		pointers = append(pointers, at.Pointer())
		if file, isChecksum := strings.CutSuffix(at.Pointer(), "/sops/mac"); isChecksum {
			wholeFiles = append(wholeFiles, file+"/")
		}
	}

	slices.Sort(pointers)
	return slices.DeleteFunc(pointers, func(pointer string) bool {
		return slices.ContainsFunc(wholeFiles, func(file string) bool { return strings.HasPrefix(pointer, file) })
	})
}
