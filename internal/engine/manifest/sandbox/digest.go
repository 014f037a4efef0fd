package sandbox

import (
	"crypto/sha256"
	"fmt"
	"reflect"
	"strings"
)

// Digest returns a digest of everything that the rendering process gets. What it asks for later is in a
// [Journal]. The digest is not keyed, and the input can be secret, so don't store it.
func (in Input) Digest() ([]byte, error) { return digestOf(reflect.ValueOf(in)) }

// digestOf hashes the encoded values. Equal values have equal digests, whatever the order of their maps.
func digestOf(values ...reflect.Value) ([]byte, error) {
	e := &encoder{sorted: true, hashesFiles: true}
	if err := e.encode(values...); err != nil {
		return nil, err
	}
	sum := sha256.Sum256(e.text)
	return sum[:], nil
}

// compareKeys orders the keys of a map: strings directly, which is fast, and other types by their Go syntax.
func compareKeys(a, b reflect.Value) int {
	if a.Kind() == reflect.String {
		return strings.Compare(a.String(), b.String())
	}
	return strings.Compare(fmt.Sprintf("%#v", a), fmt.Sprintf("%#v", b))
}
