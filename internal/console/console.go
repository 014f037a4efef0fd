// Package console writes to the controlling terminal of the process. Terraform takes the standard
// streams of a provider, and shows nothing of an operation until it has ended.
package console

import (
	"errors"
	"os"
)

// IsAttended reports whether a person is likely to watch: the process has a terminal, and does not run in a CI pipeline.
func IsAttended(getenv func(string) string) bool {
	if getenv("TF_IN_AUTOMATION") != "" || getenv("CI") != "" {
		return false
	}
	terminal, err := open()
	return err == nil && terminal.Close() == nil
}

// errBackground means that the terminal belongs to another job at the moment.
var errBackground = errors.New("the process runs in the background")

// WriteLine writes a whole line, unless the process runs in the background. It blocks while the
// terminal does, for example after Ctrl-S.
func WriteLine(line string) error {
	terminal, err := open()
	if err != nil {
		return err
	}
	defer terminal.Close()

	if !isForeground(terminal) {
		return errBackground
	}
	_, err = terminal.WriteString(line + newline)
	return err
}

// open opens the terminal. Windows only translates UTF-8 for a console that can be read, too.
func open() (*os.File, error) { return os.OpenFile(device, os.O_RDWR, 0) }
