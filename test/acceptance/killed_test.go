package acceptance

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/client-go/rest"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
	"github.com/kubewave/terraform-provider-component/test/live"
)

// dozen are twelve objects in three waves, one of them a one-shot that is purged.
const dozen = `
-- manifests/app.yaml --
{apiVersion: v1, kind: ServiceAccount, metadata: {name: web, annotations: {terraform-provider-component/apply-order: "-1"}}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: web,
  annotations: {terraform-provider-component/apply-order: "-1"}}, rules: []}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: web, annotations: {terraform-provider-component/apply-order: "-1"}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: web}
subjects: [{kind: ServiceAccount, name: web}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate, annotations: {terraform-provider-component/apply-order: "-1", terraform-provider-component/purge-order: "-1"}}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: migrate, image: "registry.example/migrate:1"}]}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {LOG_LEVEL: info}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: features}, data: {beta: "true"}}
---
{apiVersion: v1, kind: Secret, metadata: {name: password}, stringData: {password: first-secret}}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {serviceAccountName: web, containers: [{name: web, image: "registry.example/web:1"}]}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: dashboard, annotations: {terraform-provider-component/apply-order: "1"}}, data: {k: v}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: rules,
  annotations: {terraform-provider-component/apply-order: "1", terraform-provider-component/delete-order: "-1"}}, data: {k: v}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: routes, annotations: {terraform-provider-component/apply-order: "1"}}, data: {k: v}}
`

// dozenIDs are those of the objects that stay.
var dozenIDs = []string{
	"ConfigMap/NAMESPACE/dashboard", "ConfigMap/NAMESPACE/features", "ConfigMap/NAMESPACE/routes", "ConfigMap/NAMESPACE/rules",
	"ConfigMap/NAMESPACE/settings",
	"Deployment.apps/NAMESPACE/web", "Role.rbac.authorization.k8s.io/NAMESPACE/web", "RoleBinding.rbac.authorization.k8s.io/NAMESPACE/web",
	"Secret/NAMESPACE/password", "Service/NAMESPACE/web", "ServiceAccount/NAMESPACE/web",
}

// mostWrites is more than any operation on these objects makes.
const mostWrites = 40

// A provider that is killed after any of its writes has lost nothing: the same command goes on where
// it was, and no manual step is needed.
func TestAccComponentKilledAfterAnyWrite(t *testing.T) {
	testneed.In(t, testneed.LongRaces)
	acceptance(t)
	if runtime.GOOS != "linux" {
		t.Skip("the process of the provider is found in /proc")
	}
	// Not every write in each run of the tests: a round takes some ten seconds.
	step := 5
	if testneed.IsLong() {
		step = 1
	}
	for _, command := range []string{"apply", "destroy"} {
		t.Run(command, func(t *testing.T) {
			s := newStory(t, "kill")
			s.onOneMachine()
			killer := s.startKiller()
			s.provider(fmt.Sprintf("host = %q", killer.url))
			s.files(dozen)
			s.component()
			for n := 1; n <= mostWrites; n += step {
				if command == "destroy" {
					s.apply()
				}
				if !s.killed(killer, n, command) {
					t.Logf("%s makes fewer than %d writes", command, n)
					return
				}
				if command == "apply" {
					s.apply()
					s.expectDozen()
				}
				s.destroy()
			}
			t.Errorf("%s makes more than %d writes", command, mostWrites)
		})
	}
}

// The plugin does not wait for an apply that will never end.
func TestAccPluginNoticesAKilledApply(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("the process of the provider is found in /proc")
	}
	s := newStory(t, "killwatch")
	killer := s.startKiller()
	s.provider(fmt.Sprintf("host = %q", killer.url))
	s.files(dozen)
	s.component()
	const amidTheObjects = 11
	if !s.killed(killer, amidTheObjects, "apply") {
		t.Fatal("the apply has finished")
	}
	for _, command := range []string{"status web", "status web --watch"} {
		s.expectSays(s.plugin(notReady, command), "revision 1: Failed", "has stopped without a result.")
	}
}

// killed runs a command whose provider is killed after its n-th write, and reports whether it was:
// without so many writes the command ends well.
func (s *story) killed(k *killer, n int, command string) bool {
	s.Helper()
	k.arm(n)
	result, err := s.dir.Run(s.ctx, command, "-no-color", "-input=false", "-auto-approve")
	if err != nil {
		s.Fatal(err)
	}
	killed := k.disarm()
	if killed && result.ExitCode == 0 {
		// Terraform had all answers: the provider was about to end.
		return false
	}
	if (result.ExitCode != 0) != killed {
		s.Fatalf("killed after write %d: %v, exit code %d\n%s", n, killed, result.ExitCode, result.Stdout+result.Stderr)
	}
	return killed
}

// expectDozen compares what the component has in the cluster with the dozen.
func (s *story) expectDozen() {
	s.Helper()
	var got []string
	for _, object := range s.owned("web") {
		got = append(got, strings.ReplaceAll(live.ID(&object), s.namespace, "NAMESPACE"))
	}
	slices.Sort(got)
	if diff := cmp.Diff(dozenIDs, got); diff != "" {
		s.Error(diff)
	}
}

// killer stands between the provider and the API server. Its answer to the n-th write is the death of
// the provider; the write itself is done.
type killer struct {
	url string

	mu     sync.Mutex
	left   int
	killed bool
	kill   func() error
}

func (s *story) startKiller() *killer {
	s.Helper()
	config, err := live.Config(s.kubeconfig)
	if err != nil {
		s.Fatal(err)
	}
	transport, err := rest.TransportFor(config)
	if err != nil {
		s.Fatal(err)
	}
	target, err := url.Parse(config.Host)
	if err != nil {
		s.Fatal(err)
	}
	k := &killer{kill: func() error { return killProcesses(s.path) }}
	server := httptest.NewServer(&httputil.ReverseProxy{
		Rewrite:       func(r *httputil.ProxyRequest) { r.SetURL(target) },
		Transport:     transport,
		FlushInterval: -1,
		ModifyResponse: func(r *http.Response) error {
			if writes(r.Request) {
				return k.wrote()
			}
			return nil
		},
		// A connection whose provider is dead is no news.
		ErrorHandler: func(w http.ResponseWriter, _ *http.Request, _ error) { w.WriteHeader(http.StatusBadGateway) },
	})
	s.Cleanup(func() {
		server.CloseClientConnections()
		server.Close()
	})
	k.url = server.URL
	return k
}

// writes: the request changed something that stays. Events come when they come, so that they would
// not be at the same number in each round.
func writes(r *http.Request) bool {
	return r.Method != http.MethodGet && !r.URL.Query().Has("dryRun") && !strings.HasSuffix(r.URL.Path, "/events") &&
		!strings.HasPrefix(r.URL.Path, "/apis/authorization.k8s.io/")
}

func (k *killer) wrote() error {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.left--
	if k.left != 0 {
		return nil
	}
	k.killed = true
	return k.kill()
}

func (k *killer) arm(n int) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.left, k.killed = n, false
}

// disarm reports whether the provider was killed.
func (k *killer) disarm() bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.left = 0
	return k.killed
}

// killProcesses sends SIGKILL to the providers that run in a directory.
func killProcesses(directory string) error {
	found, err := filepath.Glob("/proc/[0-9]*")
	if err != nil {
		return err
	}
	killed := false
	for _, process := range found {
		program, _ := os.Readlink(filepath.Join(process, "exe"))
		runsIn, _ := os.Readlink(filepath.Join(process, "cwd"))
		if runsIn != directory || !strings.Contains(filepath.Base(program), "terraform-provider-component") {
			continue
		}
		pid, err := strconv.Atoi(filepath.Base(process))
		if err != nil {
			return err
		}
		if err := syscall.Kill(pid, syscall.SIGKILL); err != nil {
			return err
		}
		killed = true
	}
	if !killed {
		return fmt.Errorf("no provider runs in %s", directory)
	}
	return nil
}
