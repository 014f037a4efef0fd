package provider

import (
	"bytes"
	"fmt"
	"strconv"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/vmihailenco/msgpack/v5"
	"github.com/vmihailenco/msgpack/v5/msgpcode"
)

// numbersAsText replaces the numbers of a refreshed state by texts, which the protocol allows. Terraform then
// parses them like those in its state file. It would read an integer of the protocol with another precision, and take
// that for a change. Then `terraform plan -refresh-only -detailed-exitcode` would end with exit code 2.
func numbersAsText(state *tfprotov6.DynamicValue) error {
	if state == nil || len(state.MsgPack) == 0 {
		return nil // The response has no state in MessagePack, as after some errors.
	}

	var text bytes.Buffer
	err := copyAsText(msgpack.NewDecoder(bytes.NewReader(state.MsgPack)), msgpack.NewEncoder(&text))
	if err == nil {
		state.MsgPack = text.Bytes()
	}
	return err
}

// copyAsText copies one MessagePack value, with all numbers in it as text. Its first byte says what kind of
// value it is.
func copyAsText(from *msgpack.Decoder, to *msgpack.Encoder) error {
	code, err := from.PeekCode()
	if err != nil {
		return err
	}

	switch {
	case msgpcode.IsFixedMap(code), code == msgpcode.Map16, code == msgpcode.Map32:
		length, err := from.DecodeMapLen()
		if err != nil {
			return err
		}
		// Each entry has a key and a value.
		return copyAll(2*length, from, to, to.EncodeMapLen(length))
	case msgpcode.IsFixedArray(code), code == msgpcode.Array16, code == msgpcode.Array32:
		length, err := from.DecodeArrayLen()
		if err != nil {
			return err
		}
		return copyAll(length, from, to, to.EncodeArrayLen(length))
	case msgpcode.IsFixedNum(code), code >= msgpcode.Float && code <= msgpcode.Int64:
		// The codes from Float to Int64 are those of all floats and integers that do not fit into the first byte.
		return copyNumber(from, to)
	}

	// Any other value, such as a text or a null, is copied as it is.
	raw, err := from.DecodeRaw()
	if err != nil {
		return err
	}
	return to.Encode(raw)
}

// copyAll copies the count elements of a list or a map. err is the result of writing its length. If that has
// failed, nothing is copied.
func copyAll(count int, from *msgpack.Decoder, to *msgpack.Encoder, err error) error {
	for range count {
		if err != nil {
			return err
		}
		err = copyAsText(from, to)
	}
	return err
}

// copyNumber writes a number as a decimal text. A float gets no exponent, and as many digits as it needs.
func copyNumber(from *msgpack.Decoder, to *msgpack.Encoder) error {
	number, err := from.DecodeInterfaceLoose()
	if err != nil {
		return err
	}
	if fraction, ok := number.(float64); ok {
		return to.EncodeString(strconv.FormatFloat(fraction, 'f', -1, 64))
	}
	return to.EncodeString(fmt.Sprint(number))
}
