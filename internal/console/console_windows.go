package console

import "os"

const (
	device  = "CONOUT$"
	newline = "\r\n"
)

// isForeground is always true, because a console of Windows has no job control.
func isForeground(*os.File) bool { return true }
