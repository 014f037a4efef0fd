package source

import (
	"crypto/x509"
	"errors"
	"net/http"
)

// withCertificateAdvice says how to trust a server whose certificate has a private CA.
type withCertificateAdvice struct {
	next http.RoundTripper
	// hasCA means that the registry block sets ca_certificate.
	hasCA bool
}

// RoundTrip implements [http.RoundTripper].
func (w withCertificateAdvice) RoundTrip(req *http.Request) (*http.Response, error) {
	resp, err := w.next.RoundTrip(req)
	if errors.As(err, new(x509.UnknownAuthorityError)) {
		return nil, unknownAuthorityError{cause: err, hasCA: w.hasCA}
	}
	return resp, err
}

// unknownAuthorityError is the error of Go about an unknown CA, with advice.
type unknownAuthorityError struct {
	cause error
	hasCA bool
}

// Error returns the cause and the advice.
func (e unknownAuthorityError) Error() string {
	if e.hasCA {
		return e.cause.Error() + ". Add the server's CA to ca_certificate in the registry block"
	}
	return e.cause.Error() + ". Set ca_certificate in a registry block of the provider"
}

// Unwrap returns the cause.
func (e unknownAuthorityError) Unwrap() error { return e.cause }
