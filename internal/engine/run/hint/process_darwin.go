package hint

import "golang.org/x/sys/unix"

// readProcess asks sysctl for the command line and the start time of a process. What it cannot read stays empty.
func readProcess(id int) (p process) {
	if block, err := unix.SysctlRaw("kern.procargs2", id); err == nil {
		p.arguments = decodeProcargs(block)
	}
	if info, err := unix.SysctlKinfoProc("kern.proc.pid", id); err == nil {
		p.started = info.Proc.P_starttime.Nano()
	}
	return p
}
