package report

import (
	"bufio"
	"io"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// asUTF8 reads a file in the encoding that its byte order mark names. Windows PowerShell writes UTF-16 for ">".
func asUTF8(from io.Reader) *bufio.Reader {
	return bufio.NewReader(transform.NewReader(from, unicode.BOMOverride(transform.Nop)))
}
