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

// sopsValue matches one value that SOPS has encrypted.
var sopsValue = regexp.MustCompile(`ENC\[AES256_GCM,data:[\w+/=]*,iv:[\w+/=]+,tag:[\w+/=]+,type:\w+\]`)

// Ciphertext returns the sorted JSON pointers to the fields with a value that SOPS has encrypted. It leaves out those
// that come with the metadata of SOPS, because an application or an operator may decrypt them.
func Ciphertext(obj *unstructured.Unstructured) (pointers []string) {
	isSecret := obj.GroupVersionKind().GroupKind() == SecretKind
	for at, text := range jsonvalue.Texts(obj.Object) {
		if isSecret && at[0] == "data" {
			decoded, _ := base64.StdEncoding.DecodeString(text) // The API server refuses invalid base64.
			text = string(decoded)
		}

		switch {
		case !strings.Contains(text, "ENC[AES256_GCM,") || !sopsValue.MatchString(text):
			// This is the usual case, so the faster search comes first.
		case strings.HasSuffix(at.Pointer(), "/sops/mac"):
			return nil
		case !sopsChecksum.MatchString(text):
			pointers = append(pointers, at.Pointer())
		}
	}
	slices.Sort(pointers)
	return pointers
}
