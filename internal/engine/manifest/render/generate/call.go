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
	// identity is the key under which the result is stored. place describes the call for users.
	identity, function, place string
	arguments                 []any
	// generatedSecrets contains, by the index of a secret argument, the identity of the generated value that it is.
	// The entry is empty for any other secret, such as a password from the user's values.
	generatedSecrets map[int]string
}

// secretArguments contains the indexes of secret arguments: passwords, keys and CAs.
var secretArguments = map[string][]int{
	"shuffle": {0}, "bcrypt": {0}, "htpasswd": {1}, "encryptAES": {0, 1},
	"genCAWithKey": {2}, "genSelfSignedCertWithKey": {4}, "genSignedCert": {4}, "genSignedCertWithKey": {4, 5},
}

// identifyingArguments returns the arguments in the form in which they are part of the identity of the call.
// The identity of a generated secret replaces the secret. Any other secret is omitted.
func (c call) identifyingArguments() []any {
	arguments := slices.Clone(c.arguments)
	for _, index := range secretArguments[c.function] {
		arguments[index] = withoutFile(c.generatedSecrets[index])
	}
	return arguments
}

// derivesFrom returns the identity of the first generated secret among the arguments, such as the CA of a
// certificate. It is empty if there is none.
func (c call) derivesFrom() string {
	for _, index := range secretArguments[c.function] {
		if c.generatedSecrets[index] != "" {
			return c.generatedSecrets[index]
		}
	}
	return ""
}

// matchesSecrets reports whether a stored result was made from the secrets that the call gets now. Generated secrets
// are part of the call's identity, so they match. Others are not, so the result has to be verified against them.
func (c call) matchesSecrets(result json.RawMessage) bool {
	indexes := secretArguments[c.function]
	hasOtherSecret := slices.ContainsFunc(indexes, func(index int) bool { return c.generatedSecrets[index] == "" })
	if !hasOtherSecret {
		return true
	}

	var text string
	_ = json.Unmarshal(result, &text) // This fails for a certificate, which is checked below.
	switch c.function {
	case "shuffle":
		return sortedRunes(text) == sortedRunes(c.stringArgument(0))
	case "bcrypt":
		return bcrypt.CompareHashAndPassword([]byte(text), []byte(c.stringArgument(0))) == nil
	case "htpasswd":
		_, hash, _ := strings.Cut(text, ":")
		return bcrypt.CompareHashAndPassword([]byte(hash), []byte(c.stringArgument(1))) == nil
	case "encryptAES":
		decrypt, _ := sprig.TxtFuncMap()["decryptAES"].(func(string, string) (string, error))
		plain, err := decrypt(c.stringArgument(0), text)
		return err == nil && plain == c.stringArgument(1)
	}

	// The remaining functions return certificates.
	found := certificateOf(result)
	for _, index := range indexes {
		switch argument := c.arguments[index].(type) {
		case string:
			// The argument is a private key.
			if c.generatedSecrets[index] == "" && !found.hasKey(argument) {
				return false
			}
		default:
			// The argument is a CA.
			if c.generatedSecrets[index] == "" && !found.isSignedBy(certificateOf(argument)) {
				return false
			}
		}
	}
	return true
}

// stringArgument returns an argument that is a text.
func (c call) stringArgument(index int) string {
	text, _ := c.arguments[index].(string)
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
	// A stored value is JSON already. An argument has a type that sprig does not export, so convert it through JSON.
	text, ok := value.(json.RawMessage)
	if !ok {
		text, _ = json.Marshal(value)
	}
	_ = json.Unmarshal(text, &found) // For a value of another type, found stays empty.
	return found
}

// hasKey reports whether a private key belongs to the certificate.
func (c certificate) hasKey(key string) bool {
	_, err := tls.X509KeyPair([]byte(c.Cert), []byte(key))
	return err == nil
}

// isSignedBy reports whether a CA signed the certificate.
func (c certificate) isSignedBy(ca certificate) bool {
	own := c.parse()
	signer := ca.parse()
	if own == nil || signer == nil {
		return false
	}
	return signer.CheckSignature(own.SignatureAlgorithm, own.RawTBSCertificate, own.Signature) == nil
}

// parse returns the parsed certificate; nil if it is not valid.
func (c certificate) parse() *x509.Certificate {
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
