package kustomize

import (
	"bytes"
	"fmt"
	"io/fs"
	"maps"
	"math"
	"math/big"
	"regexp"
	"slices"
	"strconv"
	"time"

	"sigs.k8s.io/kustomize/kyaml/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// scalars are the numbers and dates of a source that kustomize may change. It rounds whole numbers
// of more than 53 bits in a JSON patch, and turns unquoted dates into timestamps.
type scalars struct {
	numbers map[float64]string // by the number to which they are rounded
	dates   map[string]string  // by the timestamp that they become
	texts   map[string]bool    // all scalars as they are written
}

// alteredValues returns an error for every value that kustomize has silently changed, so that it
// does not reach the cluster.
func alteredValues(source fs.FS, fetched map[string][]byte, manifests []object.Manifest) []error {
	written := scalarsOf(source)
	for _, text := range fetched {
		if suspicious.Match(text) {
			written.read(text)
		}
	}
	if len(written.numbers) == 0 && len(written.dates) == 0 {
		// Most sources have no such value.
		return nil
	}

	var problems []error
	for _, manifest := range manifests {
		for _, found := range written.altered("", manifest.Object.Object) {
			problem := &object.Error{ID: manifest.ID(), Origin: manifest.Origin, Err: found.explain(manifest)}
			problems = append(problems, problem)
		}
	}
	return problems
}

// alteration is a value that kustomize has changed.
type alteration struct{ field, was, is string }

// explain returns the error for the user. For a Secret, it does not quote the value.
func (a alteration) explain(manifest object.Manifest) error {
	if manifest.ID().GroupKind().String() == "Secret" {
		return fmt.Errorf("%s: kustomize would change this number or date. Quote it in the manifest", a.field)
	}
	return fmt.Errorf("%s: kustomize would change %s to %s. Quote it in the manifest, or use a strategic merge patch instead of a JSON patch",
		a.field, a.was, a.is)
}

// altered returns the changed values in and below a field of a built object, in a fixed order.
func (s scalars) altered(field string, value any) []alteration {
	var found []alteration
	switch v := value.(type) {
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			found = append(found, s.altered(field+"."+key, v[key])...)
		}
	case []any:
		for i, item := range v {
			found = append(found, s.altered(fmt.Sprintf("%s[%d]", field, i), item)...)
		}
	case string:
		// A date of the source becomes this timestamp. It only counts as changed if no file has the timestamp itself.
		if was, ok := s.dates[v]; ok && !s.texts[v] {
			found = append(found, alteration{field, was, v})
		}
	case int64:
		found = s.rounded(field, float64(v), strconv.FormatInt(v, 10))
	case float64:
		found = s.rounded(field, v, strconv.FormatFloat(v, 'f', -1, 64))
	}
	return found
}

// rounded returns the alteration if a number of the source is rounded to this one, and no file has this one itself.
// text is the number as the object has it.
func (s scalars) rounded(field string, number float64, text string) []alteration {
	was, ok := s.numbers[number]
	if !ok || s.texts[text] {
		return nil
	}
	return []alteration{{field, was, text}}
}

// suspicious matches texts with a long number or a date at the beginning of a value. Other files
// are not parsed.
var suspicious = regexp.MustCompile(`(?m)(?:[:\-\[,{]\s*|^\s*)["']?(?:[-+]?\d{16,}|\d{4}-\d\d?-\d\d?)`)

// scalarsOf reads the scalars of those manifests of a source that may have a long number or a date.
func scalarsOf(source fs.FS) scalars {
	found := scalars{numbers: map[float64]string{}, dates: map[string]string{}, texts: map[string]bool{}}
	_ = fs.WalkDir(source, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || !object.IsManifestFile(name) {
			return err
		}
		if text, err := fs.ReadFile(source, name); err == nil && suspicious.Match(text) {
			found.read(text)
		}
		return nil
	})
	return found
}

// read records the scalars of a stream of documents, up to the first one that cannot be parsed.
func (s scalars) read(text []byte) {
	decoder := yaml.NewDecoder(bytes.NewReader(text))
	for {
		var document yaml.Node
		if err := decoder.Decode(&document); err != nil {
			return
		}
		s.addNode(&document)
	}
}

// addNode records the scalars in and below a node.
func (s scalars) addNode(node *yaml.Node) {
	for _, inner := range node.Content {
		s.addNode(inner)
	}
	if node.Kind != yaml.ScalarNode {
		return
	}

	s.texts[node.Value] = true
	switch node.ShortTag() {
	case yaml.NodeTagInt, yaml.NodeTagFloat:
		s.addNumber(node.Value)
	case "!!timestamp":
		var moment time.Time
		if err := node.Decode(&moment); err == nil {
			s.dates[moment.Format(time.RFC3339Nano)] = node.Value
		}
	}
}

// addNumber records a whole number that a float64 cannot represent.
func (s scalars) addNumber(text string) {
	exact, ok := new(big.Int).SetString(text, 0)
	// The number has a fraction or an exponent, or it fits into the 53 bits of a float64.
	if !ok || exact.BitLen() <= 53 {
		return
	}

	rounded, _ := new(big.Float).SetInt(exact).Float64()
	if math.IsInf(rounded, 0) {
		// The number is beyond the range of a float64, so no value of an object can equal it.
		return
	}
	// Some large numbers, such as powers of two, survive the conversion.
	if back, _ := big.NewFloat(rounded).Int(nil); back.Cmp(exact) != 0 {
		s.numbers[rounded] = text
	}
}
