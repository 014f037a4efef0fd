// Command cluster runs a Kubernetes control plane and one simulated node on this machine, for
// tests and demonstrations. README.md in this folder describes it.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"
	"time"
	_ "time/tzdata" // CronJobs may name a time zone, and the machine may know none.

	"github.com/go-logr/logr"
	"k8s.io/klog/v2"
)

const usage = `Runs a Kubernetes control plane and one simulated node, for tests and demonstrations.

  cluster start [flags]    start a cluster, print "ready", and run until stopped
  cluster --version        print the versions of Kubernetes and kwok
  cluster start --help     print the flags of start

The cluster consists of etcd, kube-apiserver, kube-controller-manager, kube-scheduler, and kwok as a
simulated kubelet. It listens on free ports of 127.0.0.1, so several clusters can run side by side.
It ends on SIGTERM or SIGINT, or when the process that started it ends. Its data is then deleted.

Annotations on a pod control what the cluster simulates:

%s
`

const startUsage = `Starts a cluster. When the cluster is ready, it prints two lines:

  KUBECONFIG=FILE
  ready

It runs until it gets SIGTERM, SIGINT or SIGHUP, or until the process that started it ends. If a
component fails, the cluster prints its last log lines to standard error, and ends with exit code 1.
The logs of all components are in the folder logs of the directory.

Flags:
`

func main() {
	os.Exit(run(os.Args[1:], os.Stdout, os.Stderr))
}

// run executes a command line, and returns the exit code.
func run(args []string, stdout, stderr io.Writer) int {
	if len(args) == 0 {
		_, _ = fmt.Fprintf(stderr, usage, annotationHelp)
		return 2
	}
	if component, ok := findComponent(args[0]); ok {
		endWithParent()
		return component(args[1:])
	}
	switch args[0] {
	case "start":
		return runStart(args[1:], stdout, stderr)
	case "--version", "-version", "version":
		_, _ = fmt.Fprintf(stdout, "cluster (%s, kwok %s)\n", describeBuiltIn(), moduleVersion("sigs.k8s.io/kwok"))
		return 0
	case "--help", "-help", "-h", "help":
		_, _ = fmt.Fprintf(stdout, usage, annotationHelp)
		return 0
	}
	_, _ = fmt.Fprintf(stderr, "cluster: unknown command %q; run cluster --help\n", args[0])
	return 2
}

// runStart runs the command start. It ends with a signal, or with the parent process.
func runStart(args []string, stdout, stderr io.Writer) int {
	var opts options
	flags := flag.NewFlagSet("cluster start", flag.ContinueOnError)
	flags.SetOutput(stderr)
	flags.Usage = func() {
		_, _ = fmt.Fprint(stderr, startUsage)
		flags.PrintDefaults()
	}
	flags.StringVar(&opts.dir, "dir", "", "`directory` for data, certificates and logs; data of an earlier cluster in it is deleted (default: a temporary directory, which is deleted at the end)")
	flags.StringVar(&opts.kubeconfig, "kubeconfig", "", "`file` for the kubeconfig of the administrator, which is written when the cluster is ready (default: kubeconfig in the directory)")
	flags.StringVar(&opts.kubernetes, "kubernetes", os.Getenv(kubernetesEnv), "`directory` with kube-apiserver, kube-controller-manager and kube-scheduler, which replace the built-in ones (default: $"+kubernetesEnv+")")
	flags.BoolVar(&opts.detached, "detached", false, "continue when the process that started the cluster ends")
	flags.DurationVar(&opts.timeout, "timeout", 2*time.Minute, "time limit for the cluster to become ready")
	if err := flags.Parse(args); err != nil {
		if errors.Is(err, flag.ErrHelp) {
			return 0
		}
		return 2
	}
	if flags.NArg() > 0 {
		_, _ = fmt.Fprintf(stderr, "cluster: unexpected argument %q\n", flags.Arg(0))
		return 2
	}
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM, syscall.SIGINT, syscall.SIGHUP)
	defer stop()
	// The reader of the output may be gone. A write must not end this process before it has cleaned up.
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE)
	// gRPC warns about each watch that the end of etcd interrupts. etcd has its own log.
	klog.SetLogger(logr.Discard())
	if !opts.detached {
		ctx = untilParentEnds(ctx)
	}
	if err := start(ctx, opts, stdout); err != nil {
		_, _ = fmt.Fprintf(stderr, "cluster: %v\n", err)
		return 1
	}
	return 0
}

// moduleVersion returns the version of a module in this program.
func moduleVersion(path string) string {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return "unknown"
	}
	for _, dep := range info.Deps {
		if dep.Path == path {
			return dep.Version
		}
	}
	return "unknown"
}
