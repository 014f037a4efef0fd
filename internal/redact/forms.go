package redact

import (
	"bytes"
	"crypto/md5"
	"crypto/sha1"
	"crypto/sha256"
	"crypto/sha512"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
)

// form is one way in which a sensitive text may be written.
type form struct {
	text string
	// secret is the sensitive text that this is a form of. A [Redactor] sets it.
	secret string
	// wholeWord means that the form counts only where no letter or digit stands beside it.
	wholeWord bool
	// inBase64 means that the form is the inner part of a base64 text, all of which is sensitive.
	inBase64 bool
}

// formsOf returns the forms of a sensitive text: the text itself, its lines and the values inside
// it. Each also comes escaped, encoded, reversed, in other case, and as a checksum.
func formsOf(text string) []form {
	found := map[form]bool{}
	add := func(texts ...string) {
		for _, t := range texts {
			if len(strings.TrimSpace(t)) >= minLength && !isCommon(t) {
				// A short form would occur by chance inside other words and numbers.
				found[form{text: t, wholeWord: len(t) < minPartLength}] = true
			}
		}
	}

	for _, part := range partsOf(text) {
		add(part)
		if len(part) < largeText {
			add(otherSpellings(part)...)
			add(checksums(part)...)
		}
		for _, core := range base64Cores(part) {
			found[form{text: core, inBase64: true}] = true
		}
	}

	all := make([]form, 0, len(found))
	for f := range found {
		all = append(all, f)
	}
	return all
}

// partsOf returns a text and the values it consists of: its lines, the leaves of a JSON or YAML
// document, and the password of a URL. It omits those that are too short or too common to search for.
func partsOf(text string) []string {
	parts := []string{text, strings.TrimSpace(text), setEscapes.Replace(text)}
	if lines := strings.Split(text, "\n"); len(lines) > 1 {
		for _, line := range lines {
			// Comments, and the first and last line of a PEM block, do not count as secrets of their own.
			line = strings.TrimSpace(line)
			if !strings.HasPrefix(line, "-----") && !strings.HasPrefix(line, "#") {
				parts = append(parts, line)
			}
		}
	}

	// Only a text with one of these signs can be a map, or a list in JSON.
	if strings.ContainsAny(text, ":{[") && len(text) < largeText {
		var document yaml.Node
		if yaml.Unmarshal([]byte(text), &document) == nil && len(document.Content) > 0 {
			parts = append(parts, leafTexts(document.Content[0])...)
		}
	}

	if address, err := url.Parse(strings.TrimSpace(text)); err == nil && address.User != nil {
		password, _ := address.User.Password()
		parts = append(parts, password)
	}

	slices.Sort(parts)
	return slices.DeleteFunc(slices.Compact(parts), func(part string) bool {
		return len(part) < minLength || isCommon(part)
	})
}

// setEscapes removes backslashes as Helm's --set does. A secret that is passed as a\,b reaches the chart as a,b.
var setEscapes = strings.NewReplacer(`\\`, `\`, `\`, "")

// leafTexts returns the texts and numbers inside a map or list. It does not follow aliases, which
// only repeat values.
func leafTexts(node *yaml.Node) []string {
	var all []string
	for i, item := range node.Content {
		var value any
		// The order matters: the third case decodes the value that the last one uses.
		switch {
		case node.Kind == yaml.MappingNode && i%2 == 0:
			// A map has keys and values in turn, and its keys are no secrets.
		case item.Kind != yaml.ScalarNode:
			all = append(all, leafTexts(item)...)
		case item.Tag == "!!timestamp" || item.Decode(&value) != nil:
			// Go would print a date in another format. So it counts as it is written, like a value with a wrong tag.
			all = append(all, item.Value)
		case value != nil:
			all = append(all, textOf(value))
		}
	}
	return all
}

// otherSpellings returns other notations of a text from which it can be restored.
func otherSpellings(text string) []string {
	raw := []byte(text)
	all := []string{
		strings.ToLower(text), strings.ToUpper(text), reversed(text),
		// These are the escapes of Go, of JSON, and of single quotes in YAML.
		quoted(text), quoted(quoted(text)), jsonEscaped(text, true), jsonEscaped(text, false),
		strings.ReplaceAll(text, "'", "''"),
		// Each part of a URL has its own escapes. [1:] drops the colon before a password.
		url.QueryEscape(text), url.PathEscape(text), (&url.URL{Path: text}).EscapedPath(),
		url.UserPassword("", text).String()[1:],
		hex.EncodeToString(raw), strings.ToUpper(hex.EncodeToString(raw)),
	}

	for _, encoding := range []*base64.Encoding{
		base64.StdEncoding, base64.URLEncoding, base64.RawStdEncoding, base64.RawURLEncoding,
	} {
		all = append(all, encoding.EncodeToString(raw))
	}
	if number, err := strconv.ParseFloat(text, 64); err == nil {
		// Helm reads numbers as floats, so it prints 10000000 as 1e+07.
		all = append(all, fmt.Sprint(number))
	}
	return all
}

// quoted returns a text as %q prints it, without the quotes around it.
func quoted(text string) string {
	inner := strconv.Quote(text)
	return inner[1 : len(inner)-1]
}

// jsonEscaped returns a text as a JSON string, without the quotes around it. With html, it also escapes <, > and &.
func jsonEscaped(text string, html bool) string {
	var out bytes.Buffer
	encoder := json.NewEncoder(&out)
	encoder.SetEscapeHTML(html)
	if err := encoder.Encode(text); err != nil {
		return text
	}
	inner := strings.TrimSuffix(out.String(), "\n")
	return inner[1 : len(inner)-1]
}

func reversed(text string) string {
	runes := []rune(text)
	slices.Reverse(runes)
	return string(runes)
}

// checksums returns the checksums that templates compute of a text.
func checksums(text string) []string {
	raw := []byte(text)
	ofMD5 := md5.Sum(raw)
	ofSHA1 := sha1.Sum(raw)
	ofSHA256 := sha256.Sum256(raw)
	ofSHA512 := sha512.Sum512(raw)
	var all []string
	for _, sum := range [][]byte{ofMD5[:], ofSHA1[:], ofSHA256[:], ofSHA512[:]} {
		all = append(all, hex.EncodeToString(sum), base64.StdEncoding.EncodeToString(sum))
	}
	return all
}

// base64Cores returns the characters that appear in the base64 of every longer text that contains
// the given one. There is one core for each position within a group of three bytes.
func base64Cores(text string) []string {
	var cores []string
	for before := range 3 {
		padded := append(make([]byte, before), text...)
		for _, encoding := range []*base64.Encoding{base64.RawStdEncoding, base64.RawURLEncoding} {
			encoded := encoding.EncodeToString(padded)
			// A character has 6 bits, and a byte 8. Leave out the characters that also contain bits of a neighbour.
			from := (before*8 + 5) / 6
			to := len(padded) * 8 / 6
			if core := encoded[from:to]; len(core) >= shortestCore {
				cores = append(cores, core)
			}
		}
	}
	return cores
}

// shortestCore is the number of base64 characters that identify a text which is encoded together
// with others.
const shortestCore = 5

// largeText is the size in bytes from which a text is only looked for as it is and in base64.
const largeText = 64 << 10

// matchAt returns where the form starts and ends if it begins at an offset of a text. end is 0 if it
// does not. start is never before limit.
func (f form) matchAt(text string, at, limit int) (start, end int) {
	// A message may cut a long secret, so its beginning is enough.
	same := commonPrefix(text[at:], f.text)
	if same < min(len(f.text), sufficientPrefix) {
		return 0, 0
	}

	start = at
	end = at + same
	followsLetter := start > 0 && isAlphanumeric(text[start-1])
	precedesLetter := end < len(text) && isAlphanumeric(text[end])
	if f.wholeWord && (followsLetter || precedesLetter) {
		return 0, 0 // The PIN 4711 is not in the port 47110.
	}

	// The characters beside the form have bits of the secret, too. So the match covers the whole base64 text.
	for f.inBase64 && start > limit && isBase64(text[start-1]) {
		start--
	}
	for f.inBase64 && end < len(text) && isBase64(text[end]) {
		end++
	}
	return start, end
}

func commonPrefix(a, b string) int {
	n := min(len(a), len(b))
	for i := range n {
		if a[i] != b[i] {
			return i
		}
	}
	return n
}

func isBase64(c byte) bool { return isAlphanumeric(c) || strings.IndexByte("+/-_=", c) >= 0 }

func isAlphanumeric(c byte) bool {
	return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z')
}

// isCommon reports whether a text is a word that occurs in most configurations or messages of API
// servers ("spec.provider: Required value").
func isCommon(text string) bool {
	return slices.Contains([]string{"true", "false", "null", "none", "value"}, strings.ToLower(strings.TrimSpace(text)))
}

func textOf(leaf any) string {
	if text, ok := leaf.(string); ok {
		return text
	}
	return fmt.Sprint(leaf)
}
