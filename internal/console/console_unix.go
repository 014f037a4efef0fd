//go:build unix

package console

import (
	"os"

	"golang.org/x/sys/unix"
)

const (
	device  = "/dev/tty"
	newline = "\n"
)

// isForeground reports whether the terminal belongs to the job of this process. A user can change that
// at any time.
func isForeground(terminal *os.File) bool {
	foreground, err := unix.IoctlGetInt(int(terminal.Fd()), unix.TIOCGPGRP)
	if err != nil {
		return false
	}
	own, err := unix.Getpgid(0)
	return err == nil && own == foreground
}
