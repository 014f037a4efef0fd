package generate

import (
	"bytes"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"reflect"
	"sync"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// ShareKeys is for a rendering that is only compared with another one, and whose values are never
// stored. Its new certificates and RSA keys use keys that the process generates once, because an RSA
// key takes as long as a whole chart. They have the usual type and size, and differ from all kept keys.
func (s *Session) ShareKeys() { s.sharesKeys = true }

// The shared keys have the sizes that sprig uses for certificates and for genPrivateKey.
var (
	sharedCertificateKey = sharedKey(2048)
	sharedPrivateKey     = sharedKey(4096)
)

// sharedKey returns a function that generates an RSA key at its first call, and always returns that key as PEM.
func sharedKey(bits int) func() (string, error) {
	return sync.OnceValues(func() (string, error) {
		key, err := rsa.GenerateKey(rand.Reader, bits)
		if err != nil {
			return "", err
		}

		return string(pem.EncodeToMemory(&pem.Block{
			Type:  "RSA PRIVATE KEY",
			Bytes: x509.MarshalPKCS1PrivateKey(key),
		})), nil
	})
}

// Avoid makes new values differ from those of another rendering. If randInt 0 60 gave the same minute in both, the
// plan would take it for a constant, and Terraform would refuse the other minute of its second plan.
func (s *Session) Avoid(values component.Generated) { s.avoided = values }

// generateUnlikeAvoided generates a value until it differs from the one that [Session.Avoid] has for the call. It
// gives up after some attempts, because a call such as randInt 1 2 has only one possible result.
func (s *Session) generateUnlikeAvoided(c call, arguments []reflect.Value) (results []reflect.Value) {
	const attempts = 40
	for range attempts {
		results = s.callOriginal(c.function, arguments)
		text, err := json.Marshal(results[0].Interface())
		if err != nil || !bytes.Equal(text, s.avoided[c.identity].Value) {
			break
		}
	}
	return results
}

// callOriginal calls the original function. After [Session.ShareKeys], it uses a shared RSA key instead of generating
// one, unless creating the shared key has failed.
func (s *Session) callOriginal(function string, arguments []reflect.Value) []reflect.Value {
	// Each function for certificates has a variant that takes the key as its last argument.
	withKey := reflect.ValueOf(s.functions[function+"WithKey"])
	switch {
	case s.sharesKeys && withKey.IsValid():
		if key, err := sharedCertificateKey(); err == nil {
			return withKey.Call(append(arguments, reflect.ValueOf(key)))
		}
	case withKey.IsValid():
		// This certificate will be stored, so it gets its own key below. Because it is new, the templates will be
		// rendered a second time, with the shared key. Generate that key in the background now, to save time.
		go func() { _, _ = sharedCertificateKey() }()
	case s.sharesKeys && function == "genPrivateKey" && arguments[0].String() == "rsa":
		if key, err := sharedPrivateKey(); err == nil {
			return []reflect.Value{reflect.ValueOf(key)}
		}
	}
	return reflect.ValueOf(s.functions[function]).Call(arguments)
}
