package sandbox

import (
	"runtime"

	"github.com/KimMachineGun/automemlimit/memlimit"
)

// machine is what the processes of a run may use.
type machine struct {
	cores int
	// memory is in bytes; 0 if it is unknown.
	memory uint64
}

// thisMachine returns the cores and the memory of the machine or, if they are lower, the limits of the
// container. Go itself reads the limit for cores.
func thisMachine() machine {
	memory, _ := memlimit.FromSystem() // After an error, it is 0.
	if limit, err := memlimit.FromCgroup(); err == nil && (limit < memory || memory == 0) {
		memory = limit
	}
	return machine{cores: runtime.GOMAXPROCS(0), memory: memory}
}

// memoryPerProcess is enough for a process that renders large charts, and for what the provider and
// Terraform do with the objects.
const memoryPerProcess = 512 << 20

// fitTo returns the limits with no more processes than fit a machine, but with at least one.
func (l Limits) fitTo(m machine) Limits {
	if m.memory > 0 {
		l.Processes = int(max(1, min(uint64(l.Processes), m.memory/memoryPerProcess)))
	}
	l.Cores = min(l.Cores, l.Processes, m.cores)
	return l
}
