package sandbox

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"reflect"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/postbuild"
)

// dynamic are the possible types of a value of type any. Their indexes are sent.
var dynamic = []reflect.Type{
	nil, // no value
	reflect.TypeFor[bool](), reflect.TypeFor[string](), reflect.TypeFor[int64](), reflect.TypeFor[float64](), reflect.TypeFor[json.Number](),
	reflect.TypeFor[map[string]any](), reflect.TypeFor[[]any](),
	reflect.TypeFor[int](), reflect.TypeFor[[]string](), reflect.TypeFor[map[string]string](), reflect.TypeFor[[]map[string]any](),
}

// mapTag is the index of map[string]any in [dynamic].
const mapTag = 6

// typedErrors are the errors that callers look for by type, and knownErrors are those that they
// compare with. For all others, only the text and the wrapped errors are kept.
var (
	typedErrors = []reflect.Type{reflect.TypeFor[*object.Error](), reflect.TypeFor[*postbuild.SpecError](), reflect.TypeFor[*lookup.AbsentError]()}
	knownErrors = []error{context.Canceled, context.DeadlineExceeded, fs.ErrNotExist}
)

// The forms of an error.
const (
	noError = iota
	knownError
	typedError
	joinedErrors
	otherError
)

var (
	anyType     = reflect.TypeFor[any]()
	errorType   = reflect.TypeFor[error]()
	contextType = reflect.TypeFor[context.Context]()
	filesType   = reflect.TypeFor[fs.FS]()
)

// maxDepth is the maximum depth of nested values.
const maxDepth = 10_000

// encoder writes values. Functions stay in this process. The other one receives their numbers, to
// call them.
//
// Both processes run the same program, so values are sent without names: the exported fields in
// their order. Unlike gob and JSON, this preserves the type of every number, and distinguishes an
// empty list from none.
type encoder struct {
	text      []byte
	functions []reflect.Value
	// known are the files that the other side has.
	known fs.FS
	// sorted gives equal values equal texts, by writing maps in the order of their keys.
	sorted bool
	// hashesFiles writes the digests of files instead of their contents, for a text that is only hashed.
	hashesFiles bool
}

func (e *encoder) number(n uint64) { e.text = binary.AppendUvarint(e.text, n) }

func (e *encoder) bytes(text []byte) {
	e.number(uint64(len(text)))
	e.text = append(e.text, text...)
}

// length writes the length of a list or a map, which may be nil.
func (e *encoder) length(v reflect.Value) {
	if v.IsNil() {
		e.number(0)
		return
	}
	e.number(uint64(v.Len()) + 1)
}

func (e *encoder) value(v reflect.Value) error {
	switch v.Kind() {
	case reflect.Bool:
		e.number(map[bool]uint64{true: 1}[v.Bool()])
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		e.text = binary.AppendVarint(e.text, v.Int())
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		e.number(v.Uint())
	case reflect.Float32, reflect.Float64:
		e.text = binary.BigEndian.AppendUint64(e.text, math.Float64bits(v.Float()))
	case reflect.String:
		e.number(uint64(v.Len()))
		e.text = append(e.text, v.String()...)
	case reflect.Func:
		e.function(v)
	case reflect.Interface:
		return e.interfaceValue(v)
	default:
		return e.compound(v)
	}
	return nil
}

func (e *encoder) compound(v reflect.Value) error {
	switch v.Kind() {
	case reflect.Slice:
		e.length(v)
		if v.Type().Elem().Kind() == reflect.Uint8 {
			e.text = append(e.text, v.Bytes()...)
			return nil
		}
		for i := range v.Len() {
			if err := e.value(v.Index(i)); err != nil {
				return err
			}
		}
	case reflect.Map:
		e.length(v)
		keys := v.MapKeys()
		if e.sorted {
			slices.SortFunc(keys, compareKeys)
		}
		for _, key := range keys {
			if err := errors.Join(e.value(key), e.value(v.MapIndex(key))); err != nil {
				return err
			}
		}
	case reflect.Pointer:
		if v.IsNil() {
			e.number(0)
			return nil
		}
		e.number(1)
		return e.value(v.Elem())
	case reflect.Struct:
		for i := range v.NumField() {
			if v.Type().Field(i).IsExported() {
				if err := e.value(v.Field(i)); err != nil {
					return err
				}
			}
		}
	default:
		return fmt.Errorf("a value of type %s cannot be sent", v.Type())
	}
	return nil
}

func (e *encoder) function(v reflect.Value) {
	if v.IsNil() {
		e.number(0)
		return
	}
	e.functions = append(e.functions, v)
	e.number(uint64(len(e.functions)))
}

func (e *encoder) interfaceValue(v reflect.Value) error {
	switch v.Type() {
	case contextType:
		return nil // each side has its own
	case filesType:
		files, _ := reflect.TypeAssert[fs.FS](v)
		return e.files(files)
	case errorType:
		err, _ := reflect.TypeAssert[error](v)
		return e.err(err)
	}
	return e.any(v.Interface())
}

// any writes a value with its type. Most are those of Kubernetes objects.
func (e *encoder) any(value any) error {
	switch v := value.(type) {
	case nil:
		e.number(0)
		return nil
	case map[string]any:
		if e.sorted {
			break
		}
		e.number(mapTag)
		e.length(reflect.ValueOf(v))
		if v == nil {
			return nil
		}
		for key, item := range v {
			e.number(uint64(len(key)))
			e.text = append(e.text, key...)
			if err := e.any(item); err != nil {
				return err
			}
		}
		return nil
	}
	for tag, known := range dynamic {
		if known == reflect.TypeOf(value) {
			e.number(uint64(tag))
			return e.value(reflect.ValueOf(value))
		}
	}
	return fmt.Errorf("a value of type %T cannot be sent", value)
}

func (e *encoder) err(err error) error {
	if err == nil {
		e.number(noError)
		return nil
	}
	for i, known := range knownErrors {
		if err == known { //nolint:errorlint // what wraps it has a text of its own
			e.number(knownError)
			e.number(uint64(i))
			return nil
		}
	}
	for i, known := range typedErrors {
		if reflect.TypeOf(err) == known {
			e.number(typedError)
			e.number(uint64(i))
			return e.value(reflect.ValueOf(err).Elem())
		}
	}
	joined, wrapsSeveral := err.(interface{ Unwrap() []error })
	if wrapsSeveral && errors.Join(joined.Unwrap()...).Error() == err.Error() {
		e.number(joinedErrors)
		return e.value(reflect.ValueOf(joined.Unwrap()))
	}
	e.number(otherError)
	e.bytes([]byte(err.Error()))
	return e.err(errors.Unwrap(err))
}

// otherErr is an error of the other process, with only its text and the error that it wraps.
type otherErr struct {
	text  string
	cause error
}

func (e *otherErr) Error() string { return e.text }
func (e *otherErr) Unwrap() error { return e.cause }

var (
	errGarbled = errors.New("the rendering process sent an invalid answer")
	errTooMuch = errors.New("the answer of the rendering process is too large")
)

// maxValues is the maximum number of values of type any, because each takes more memory than it has
// bytes in the message. The largest public charts have some hundred thousand.
const maxValues = 10_000_000

// decoder reads the output of an encoder. If the input is invalid, it panics with one of the errors
// above, which [decoder.decode] returns.
type decoder struct {
	text   []byte
	depth  int
	values int
	// known are the files that were received last.
	known fs.FS
	// call calls a function of the other side.
	call func(number uint64, function reflect.Type, arguments []reflect.Value) []reflect.Value
}

func (d *decoder) number() uint64 {
	n, length := binary.Uvarint(d.text)
	if length <= 0 {
		panic(errGarbled)
	}
	d.text = d.text[length:]
	return n
}

func (d *decoder) take(length uint64) []byte {
	if length > uint64(len(d.text)) {
		panic(errGarbled)
	}
	taken := d.text[:length]
	d.text = d.text[length:]
	return taken
}

// index reads an index of a list.
func (d *decoder) index(length int) int {
	n := d.number()
	if n >= uint64(length) {
		panic(errGarbled)
	}
	return int(n)
}

// length reads the length of a list or a map. It returns false if that is nil. Every item has at
// least one byte, so the length cannot reserve more memory than the size of the message.
func (d *decoder) length() (int, bool) {
	n := d.number()
	if n > uint64(len(d.text))+1 {
		panic(errGarbled)
	}
	return int(n) - 1, n > 0
}

func (d *decoder) value(v reflect.Value) {
	d.depth++
	if d.depth > maxDepth {
		panic(errTooMuch)
	}
	defer func() { d.depth-- }()
	switch v.Kind() {
	case reflect.Bool:
		v.SetBool(d.number() == 1)
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		n, length := binary.Varint(d.text)
		if length <= 0 {
			panic(errGarbled)
		}
		d.text = d.text[length:]
		v.SetInt(n)
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		v.SetUint(d.number())
	case reflect.Float32, reflect.Float64:
		v.SetFloat(math.Float64frombits(binary.BigEndian.Uint64(d.take(8))))
	case reflect.String:
		v.SetString(string(d.take(d.number())))
	case reflect.Func:
		d.function(v)
	case reflect.Interface:
		d.interfaceValue(v)
	default:
		d.compound(v)
	}
}

func (d *decoder) compound(v reflect.Value) {
	switch v.Kind() {
	case reflect.Slice:
		length, some := d.length()
		if !some {
			return
		}
		if v.Type().Elem().Kind() == reflect.Uint8 {
			v.SetBytes(append([]byte{}, d.take(uint64(length))...))
			return
		}
		v.Set(reflect.MakeSlice(v.Type(), length, length))
		for i := range length {
			d.value(v.Index(i))
		}
	case reflect.Map:
		length, some := d.length()
		if !some {
			return
		}
		v.Set(reflect.MakeMapWithSize(v.Type(), length))
		for range length {
			key := reflect.New(v.Type().Key()).Elem()
			item := reflect.New(v.Type().Elem()).Elem()
			d.value(key)
			d.value(item)
			v.SetMapIndex(key, item)
		}
	case reflect.Pointer:
		if d.number() == 1 {
			v.Set(reflect.New(v.Type().Elem()))
			d.value(v.Elem())
		}
	case reflect.Struct:
		for i := range v.NumField() {
			if v.Type().Field(i).IsExported() {
				d.value(v.Field(i))
			}
		}
	default:
		panic(errGarbled)
	}
}

func (d *decoder) function(v reflect.Value) {
	number := d.number()
	function := v.Type()
	if number == 0 {
		return
	}
	v.Set(reflect.MakeFunc(function, func(arguments []reflect.Value) []reflect.Value {
		return d.call(number, function, arguments)
	}))
}

func (d *decoder) interfaceValue(v reflect.Value) {
	var found any
	switch v.Type() {
	case contextType:
		return
	case filesType:
		found = d.files()
	case errorType:
		found = d.err()
	case anyType:
		found = d.any()
	default:
		panic(errGarbled)
	}
	if found != nil {
		v.Set(reflect.ValueOf(found))
	}
}

func (d *decoder) any() any {
	d.depth++
	d.values++
	if d.depth > maxDepth || d.values > maxValues {
		panic(errTooMuch)
	}
	defer func() { d.depth-- }()
	known := dynamic[d.index(len(dynamic))]
	switch known {
	case nil:
		return nil
	case reflect.TypeFor[map[string]any]():
		length, some := d.length()
		if !some {
			return map[string]any(nil)
		}
		content := make(map[string]any, length)
		for range length {
			key := string(d.take(d.number()))
			content[key] = d.any()
		}
		return content
	}
	v := reflect.New(known).Elem()
	d.value(v)
	return v.Interface()
}

func (d *decoder) err() error {
	switch d.number() {
	case noError:
		return nil
	case knownError:
		return knownErrors[d.index(len(knownErrors))]
	case typedError:
		v := reflect.New(typedErrors[d.index(len(typedErrors))].Elem())
		d.value(v.Elem())
		return v.Interface().(error)
	case joinedErrors:
		var joined []error
		d.value(reflect.ValueOf(&joined).Elem())
		return errors.Join(joined...)
	case otherError:
		text := string(d.take(d.number()))
		return &otherErr{text: text, cause: d.err()}
	}
	panic(errGarbled)
}

// encode writes values one after the other.
func (e *encoder) encode(values ...reflect.Value) error {
	for _, value := range values {
		if err := e.value(value); err != nil {
			return err
		}
	}
	return nil
}

// decode reads values one after the other.
func (d *decoder) decode(values ...reflect.Value) (err error) {
	defer func() {
		if reason := recover(); reason != nil {
			if reason != errGarbled && reason != errTooMuch { //nolint:errorlint // these are the values that are thrown
				panic(reason)
			}
			err = reason.(error)
		}
	}()
	for _, value := range values {
		d.value(value)
	}
	return nil
}
