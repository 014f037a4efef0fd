//go:build linux && (amd64 || arm64)

package sandbox

import (
	"runtime"
	"unsafe"

	"golang.org/x/sys/unix"
)

// refusedCalls are the system calls with which a process accesses files, programs and the network. Files
// and connections that are already open stay usable.
var refusedCalls = append([]uint32{
	unix.SYS_OPENAT, unix.SYS_OPENAT2,
	unix.SYS_EXECVE, unix.SYS_EXECVEAT,
	unix.SYS_SOCKET, unix.SYS_CONNECT,
	unix.SYS_IO_URING_SETUP, unix.SYS_PTRACE,
}, refusedHere...)

// refuseSystemCalls makes the kernel refuse these calls permanently, in all threads. If the kernel
// cannot do that, the other restrictions of [confine] must be sufficient.
func refuseSystemCalls() {
	// The filter is a BPF program that reads the kernel's struct seccomp_data, which has these fields.
	const architectureOffset = 4
	const numberOffset = 0
	// The x32 ABI of amd64 has the same architecture, but sets this bit in the numbers of its calls.
	const x32Bit = 0x40000000

	load := func(offset uint32) unix.SockFilter {
		return unix.SockFilter{Code: unix.BPF_LD | unix.BPF_W | unix.BPF_ABS, K: offset}
	}
	returnWith := func(result uint32) unix.SockFilter {
		return unix.SockFilter{Code: unix.BPF_RET | unix.BPF_K, K: result}
	}
	denied := returnWith(unix.SECCOMP_RET_ERRNO | uint32(unix.EACCES))

	// A comparison skips Jt instructions if it is true, and Jf if it is false.
	filter := []unix.SockFilter{
		// Deny all calls of other architectures and of x32, whose different numbers would get past the list.
		load(architectureOffset), {Code: unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K, Jt: 1, K: auditArchitecture}, denied,
		load(numberOffset), {Code: unix.BPF_JMP | unix.BPF_JGE | unix.BPF_K, Jf: 1, K: x32Bit}, denied,
	}
	for _, call := range refusedCalls {
		filter = append(filter, unix.SockFilter{Code: unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K, Jf: 1, K: call}, denied)
	}
	filter = append(filter, returnWith(unix.SECCOMP_RET_ALLOW))
	program := unix.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]}

	// Without privileges, a thread may only install a filter after it has set no_new_privs. So both calls need the
	// same thread. TSYNC then extends the filter to the others.
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	if err := unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0); err != nil {
		return
	}
	_, _, _ = unix.RawSyscall(unix.SYS_SECCOMP, unix.SECCOMP_SET_MODE_FILTER, unix.SECCOMP_FILTER_FLAG_TSYNC,
		uintptr(unsafe.Pointer(&program)))
	runtime.KeepAlive(filter)
}
