package generated

import (
	"crypto/x509"
	"encoding/base64"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Keep returns the fields that keep their live texts, and the pointers to those that lose them. nondeterministic
// are the fields that depend on values which were not read back.
//
// If the inputs are unchanged, every difference comes from generated values. Otherwise, a difference
// may be the change that the user wants. Then only data stays, and only if no other text is visible
// around its values.
func (p Pair) Keep(
	values component.Generated, nondeterministic []string, unchanged bool,
) (helmGenerated []component.HelmGeneratedField, lost []string) {
	forms := formsOf(values)
	for _, pointer := range p.Fields {
		rendered, isText := stringAt(p.Rendered, pointer)
		live, exists := p.liveText(pointer)
		if !isText || !exists {
			continue // Only a string that the live object has can be kept.
		}
		if rendered == live && !slices.Contains(nondeterministic, pointer) {
			continue
		}
		text := textAt(p.Rendered, pointer, rendered)
		fits := len(occurrences(forms, text)) == 0 || readBack(forms, text, textAt(p.Live, pointer, live)) != nil
		isKeptData := fits && strings.HasPrefix(pointer, "/data/") && !slices.Contains(p.Unmatched, pointer)
		if unchanged || isKeptData {
			helmGenerated = append(helmGenerated, component.HelmGeneratedField{
				Object:   p.Key,
				Pointer:  pointer,
				Text:     live,
				Rendered: object.ShortDigest(rendered),
			})
		} else {
			lost = append(lost, pointer)
		}
	}
	return helmGenerated, lost
}

func stringAt(obj *unstructured.Unstructured, pointer string) (string, bool) {
	value, _ := jsonvalue.ValueAt(obj.Object, pointer)
	text, ok := value.(string)
	return text, ok
}

var listIndex = regexp.MustCompile(`/\d+(/|$)`)

// Locate returns the pointer to a Helm-generated field in a rendered object, even if its item has moved in a
// list. It is empty if the rendered text has changed.
func Locate(field component.HelmGeneratedField, obj *unstructured.Unstructured) string {
	moved := jsonvalue.Expand(obj.Object, listIndex.ReplaceAllString(field.Pointer, "/*$1"))
	for _, pointer := range append([]string{field.Pointer}, moved...) {
		if text, ok := stringAt(obj, pointer); ok && object.ShortDigest(text) == field.Rendered {
			return pointer
		}
	}
	return ""
}

var (
	certificateBlock = regexp.MustCompile(`-----BEGIN CERTIFICATE-----([^-]+)-----END`)
	layout           = regexp.MustCompile(`\\[nr]|\s`)
)

// certificatesIn returns the certificates in a Helm-generated field, however they are indented or quoted.
func certificatesIn(field component.HelmGeneratedField) []*x509.Certificate {
	text := field.Text
	if decoded, err := base64.StdEncoding.DecodeString(text); err == nil {
		text = string(decoded)
	}
	var found []*x509.Certificate
	for _, block := range certificateBlock.FindAllStringSubmatch(text, -1) {
		der, _ := base64.StdEncoding.DecodeString(layout.ReplaceAllString(block[1], ""))
		if certificate, err := x509.ParseCertificate(der); err == nil {
			found = append(found, certificate)
		}
	}
	return found
}

// HoldsCertificate reports whether a Helm-generated field contains a certificate.
func HoldsCertificate(field component.HelmGeneratedField) bool { return len(certificatesIn(field)) > 0 }

// Certificates returns the sorted identities of the values that are certificates.
func Certificates(values component.Generated) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(values)), func(id string) bool {
		return Certificate(values[id]) == nil
	})
}

// Due returns the result of [Expiring], or all certificates if one in a Helm-generated field expires. Nothing
// says which value that one stands for.
func Due(values component.Generated, helmGenerated []component.HelmGeneratedField, now time.Time) []string {
	for _, field := range helmGenerated {
		if slices.ContainsFunc(certificatesIn(field), func(c *x509.Certificate) bool { return expires(c, now) }) {
			return Certificates(values)
		}
	}
	return Expiring(values, now)
}

// RestoredFields returns the Helm-generated fields that belong to the values of [Restored].
func RestoredFields(former, failed []component.HelmGeneratedField) []component.HelmGeneratedField {
	added := slices.DeleteFunc(slices.Clone(failed), func(field component.HelmGeneratedField) bool {
		return slices.Contains(former, field)
	})
	return slices.Concat(former, added)
}
