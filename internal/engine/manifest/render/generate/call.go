package generate

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"slices"
	"strings"

	"github.com/Masterminds/sprig/v3"
	"golang.org/x/crypto/bcrypt"
)

// call is one call of a random function.
type call struct {
	identity, function, place string
	arguments                 []any
	// made contains the identities of the generated values among the secret arguments, by their
	// indexes.
	made map[int]string
}

// secretArguments contains the indexes of secret arguments: passwords, keys and CAs.
var secretArguments = map[string][]int{
	"shuffle": {0}, "bcrypt": {0}, "htpasswd": {1}, "encryptAES": {0, 1},
	"genCAWithKey": {2}, "genSelfSignedCertWithKey": {4}, "genSignedCert": {4}, "genSignedCertWithKey": {4, 5},
}

// identifying returns the arguments in the form in which they are part of the identity of the call.
// The identity of a generated secret replaces the secret. Any other secret is omitted.
func (c call) identifying() []any {
	arguments := slices.Clone(c.arguments)
	for _, place := range secretArguments[c.function] {
		arguments[place] = unfiled(c.made[place])
	}
	return arguments
}

// madeOf returns the identity of the generated value from which the result derives.
func (c call) madeOf() string {
	for _, place := range secretArguments[c.function] {
		if c.made[place] != "" {
			return c.made[place]
		}
	}
	return ""
}

// fits reports whether a stored result derives from the secrets in the arguments. For generated
// secrets, this follows from the identity.
func (c call) fits(result json.RawMessage) bool {
	places := secretArguments[c.function]
	hasOtherSecret := slices.ContainsFunc(places, func(place int) bool { return c.made[place] == "" })
	if !hasOtherSecret {
		return true
	}
	var text string
	_ = json.Unmarshal(result, &text) // a certificate is no text
	switch c.function {
	case "shuffle":
		return sortedRunes(text) == sortedRunes(c.text(0))
	case "bcrypt":
		return bcrypt.CompareHashAndPassword([]byte(text), []byte(c.text(0))) == nil
	case "htpasswd":
		_, hash, _ := strings.Cut(text, ":")
		return bcrypt.CompareHashAndPassword([]byte(hash), []byte(c.text(1))) == nil
	case "encryptAES":
		decrypt, _ := sprig.TxtFuncMap()["decryptAES"].(func(string, string) (string, error))
		plain, err := decrypt(c.text(0), text)
		return err == nil && plain == c.text(1)
	}
	found := certificateOf(result)
	for _, place := range places {
		switch argument := c.arguments[place].(type) {
		case string:
			if c.made[place] == "" && !found.hasKey(argument) {
				return false
			}
		default:
			if c.made[place] == "" && !found.isSignedBy(certificateOf(argument)) {
				return false
			}
		}
	}
	return true
}

// text returns an argument that is a text.
func (c call) text(place int) string {
	text, _ := c.arguments[place].(string)
	return text
}

func sortedRunes(text string) string {
	runes := []rune(text)
	slices.Sort(runes)
	return string(runes)
}

// certificate is the result of sprig for certificates. The tags are the names of sprig's fields, which records store.
type certificate struct {
	Cert string `json:"Cert"`
	Key  string `json:"Key"`
}

// certificateOf returns a certificate of sprig. It is empty if the value is not a certificate.
func certificateOf(value any) (found certificate) {
	text, ok := value.(json.RawMessage)
	if !ok {
		text, _ = json.Marshal(value)
	}
	_ = json.Unmarshal(text, &found) // what is of another type is no certificate
	return found
}

// hasKey reports whether a private key belongs to the certificate.
func (c certificate) hasKey(key string) bool {
	_, err := tls.X509KeyPair([]byte(c.Cert), []byte(key))
	return err == nil
}

// isSignedBy reports whether a CA signed the certificate.
func (c certificate) isSignedBy(ca certificate) bool {
	own := c.parsed()
	signer := ca.parsed()
	if own == nil || signer == nil {
		return false
	}
	return signer.CheckSignature(own.SignatureAlgorithm, own.RawTBSCertificate, own.Signature) == nil
}

// parsed returns the parsed certificate; nil if it is not valid.
func (c certificate) parsed() *x509.Certificate {
	block, _ := pem.Decode([]byte(c.Cert))
	if block == nil {
		return nil
	}
	parsed, err := x509.ParseCertificate(block.Bytes)
	if err != nil {
		return nil
	}
	return parsed
}
