// Package sandbox renders the files of a component in another process, where they can do no harm.
// Charts, templates, kustomizations and patches come from third parties. The libraries that read
// them can start programs, open connections and read files of the machine.
//
// The process runs the same program again. It has no environment variables, and limits for memory
// and time. It is killed when the context ends. On Linux, the kernel refuses access to files,
// programs and connections. On other systems, the process disables the network access of Go's
// standard library. If a rendering needs data from outside, such as lookups or remote files, the
// process requests it from this one.
//
// Every program that imports this package can become such a process, including tests; see init.
// Processes are reused for later renderings, and end together with this one. A [Pool] decides how many run.
//
// A process is necessary because kustomize and Helm have no switch for everything that they can start, open and
// read, and a list of dangerous fields is never complete. Killing it also ends a rendering that ignores its
// context. It is reused because a start takes 90 ms of CPU time.
//
// # Number of processes
//
// Each process renders one source at a time. A provider configuration has at most one process for each 512
// MiB of memory, but at least one and at most four. No more renderings run than there are cores. One that has
// waited a second in total for lookups and downloads no longer counts.
//
// On Linux, the limits of a container (cgroup v1 or v2) count if they are lower than those of the machine. A
// CPU limit below two counts as two cores, and GOMAXPROCS overrides the number. An idle process returns its
// unused memory after a second, and ends after 30 seconds.
//
// # Early evaluations
//
// A plan evaluates a chart twice: for two revisions, or with and without a suspect value. If the first evaluation is
// slow, early.go starts the second in another process, with limits of its own. It only takes an idle slot and core,
// and is killed when a rendering needs them, or when the request ends.
//
// A rendering waits for it only in place of exactly the same evaluation. If it has failed, tried a lookup or generated
// a value, the rendering evaluates the templates itself. So no output depends on timing.
package sandbox

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/postbuild"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
)

// Input is the complete input of a rendering. All fields of [spec.Input] are sent to the other
// process. Its functions are called in this one.
//
// Functions in the input of a rendering run in the provider's own process, such as lookups and
// downloads. All other fields of the input are copied automatically, so new fields need no code.
type Input struct {
	spec.Input
	// PostBuild changes the objects before they are normalised; nil to change nothing. It replaces
	// [spec.Input.Post].
	PostBuild *PostBuild
	// Source is the name of the source in errors about limits.
	Source string
}

// PostBuild is the input of [postbuild.Apply].
type PostBuild struct {
	postbuild.Spec
	postbuild.Options
	// Hidden are the variables with placeholders for secret values, for [spec.WithoutSecrets].
	Hidden map[string]string
}

// apply implements [spec.Input.Post].
func (p *PostBuild) apply(
	ctx context.Context, manifests []object.Manifest, variant spec.Variant,
) ([]object.Manifest, error) {
	changes := p.Spec
	if variant == spec.WithoutSecrets {
		// This pass renders with placeholders instead of the secret inputs, so the variables need them, too.
		changes.Variables = p.Hidden
	}
	return postbuild.Apply(ctx, manifests, changes, p.Options)
}

// Limits bound the resources of one rendering, and of the processes of a [Pool].
type Limits struct {
	// Memory is the maximum memory in bytes.
	Memory int64
	// Time is the maximum duration, without the time in which the process waits for this one. A
	// busy machine needs much more time than an idle one.
	Time time.Duration
	// Output is the maximum size of the rendered objects in bytes.
	Output int64
	// Processes is the maximum number of processes, and Cores that of the renderings that compute at the
	// same time.
	Processes, Cores int
	// Idle is the time after which an unused process is ended.
	Idle time.Duration
	// Slow is the time after which the evaluation of a small chart asks for an early one; see [spec.Next].
	Slow time.Duration
}

// defaultLimits are far above the needs of the largest public charts.
var defaultLimits = Limits{
	Memory:    2 << 30,
	Time:      5 * time.Minute,
	Output:    64 << 20,
	Processes: 4,
	Cores:     4,
	Idle:      30 * time.Second,
	Slow:      100 * time.Millisecond,
}

// LimitError means that a rendering has exceeded a limit.
type LimitError struct {
	Source string
	// What is the exceeded limit, such as "2 GiB of memory".
	What string
}

// Error names the limit, and the usual causes.
func (e *LimitError) Error() string {
	return fmt.Sprintf("%s: rendering this source takes more than %s. "+
		"Check its templates for endless loops, and its YAML files for aliases that multiply each other", e.Source, e.What)
}

var sharedPool = sync.OnceValue(func() *Pool { return NewPool(defaultLimits.fitTo(thisMachine())) })

// Warm starts a process, once, so that it is ready when the first source is rendered.
var Warm = sync.OnceFunc(func() { sharedPool().warm() })

// Render calls [sensitive.Renderer.Render] in a separate process.
func Render(ctx context.Context, in Input) (*spec.Output, error) { return sharedPool().Render(ctx, in) }

// Renderings returns how often [Render] was called.
func Renderings() int64 { return sharedPool().renderings.Load() }

// EarlyResults returns how often a rendering has got the result of an early evaluation.
func EarlyResults() int64 { return sharedPool().early.used.Load() }
