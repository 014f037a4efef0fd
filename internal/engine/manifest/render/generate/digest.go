package generate

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"encoding/json/jsontext"
	jsonv2 "encoding/json/v2"
	"errors"
	"fmt"
	"strings"
	"unicode/utf8"
)

// digestEncoding is part of the format of records, which store generated values under digests.
var digestEncoding = jsonv2.JoinOptions(
	json.DefaultOptionsV1(),
	jsonv2.WithMarshalers(jsonv2.MarshalToFunc(escapeInvalidUTF8)),
)

// digest returns a digest of a value. The order of maps does not matter.
func digest(value any) string {
	text, err := jsonv2.Marshal(value, digestEncoding)
	if err != nil {
		text = fmt.Appendf(nil, "%v", value)
	}
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:10])
}

// escapeInvalidUTF8 writes each invalid byte of a text as the escape of the replacement character. The library writes
// that character itself, which would give the call another identity, and so a new password.
func escapeInvalidUTF8(encoder *jsontext.Encoder, text string) error {
	if utf8.ValidString(text) {
		return errors.ErrUnsupported // The library writes the text.
	}

	// A replacement character that the text already has is not escaped.
	const replacement = string(utf8.RuneError)
	parts := strings.Split(text, replacement)
	for i, part := range parts {
		quoted, _ := json.Marshal(part) // A string always has an encoding.
		parts[i] = strings.ReplaceAll(string(quoted[1:len(quoted)-1]), replacement, `\ufffd`)
	}
	return encoder.WriteValue(jsontext.Value(`"` + strings.Join(parts, replacement) + `"`))
}
