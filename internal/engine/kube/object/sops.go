package object

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// EncryptedFiles are the checksums of files that SOPS has encrypted, by the names of the files. A checksum is
// unique, so it finds the Secret of a generator under any name, and misses one that an overlay has replaced.
type EncryptedFiles map[string]string

// sopsChecksum matches the field "mac" of the metadata in YAML, JSON, dotenv and INI.
var sopsChecksum = regexp.MustCompile(`\b(?:sops_)?mac["']?\s*[:=]\s*["']?(ENC\[AES256_GCM,[^\]]+\])`)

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
