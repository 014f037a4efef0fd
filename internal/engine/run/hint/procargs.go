package hint

import (
	"bytes"
	"encoding/binary"
)

// decodeProcargs returns the arguments in the sysctl kern.procargs2 of macOS, or nil if they are incomplete.
// It is built on all systems, so that all of them test it.
//
// The block has the number of arguments, the path of the program, padding, and the arguments. The
// environment follows, and is left alone because it contains secrets.
func decodeProcargs(block []byte) []string {
	const countSize = 4
	if len(block) < countSize {
		return nil
	}

	// Skip the path of the program, and the zeros that pad it.
	_, rest, _ := bytes.Cut(block[countSize:], []byte{0})
	rest = bytes.TrimLeft(rest, "\x00")

	var arguments []string
	for range binary.LittleEndian.Uint32(block) {
		argument, after, complete := bytes.Cut(rest, []byte{0})
		if !complete {
			return nil
		}
		arguments = append(arguments, string(argument))
		rest = after
	}
	return arguments
}
