package hint

import (
	"unsafe"

	"golang.org/x/sys/windows"
)

// readProcess asks Windows for the command line and the start time of a process. What it cannot read stays empty.
func readProcess(id int) (p process) {
	handle, err := windows.OpenProcess(windows.PROCESS_QUERY_LIMITED_INFORMATION, false, uint32(id))
	if err != nil {
		return p
	}
	defer func() { _ = windows.CloseHandle(handle) }()

	// Windows writes the characters behind the header that points to them. A command line has at most 32,767.
	line := new(struct {
		header windows.NTUnicodeString
		_      [1 << 15]uint16
	})
	var size uint32
	err = windows.NtQueryInformationProcess(handle, windows.ProcessCommandLineInformation,
		unsafe.Pointer(line), uint32(unsafe.Sizeof(*line)), &size)
	if err == nil {
		p.arguments, _ = windows.DecomposeCommandLine(line.header.String())
	}

	var created, exited, kernel, user windows.Filetime
	if windows.GetProcessTimes(handle, &created, &exited, &kernel, &user) == nil {
		p.started = created.Nanoseconds()
	}
	return p
}
