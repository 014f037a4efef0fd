package e2e

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/yaml"
)

// isolatedEnv is set for a test process that has a network namespace of its own.
const isolatedEnv = "CLUSTER_TEST_ISOLATED"

// TestCallsStayOnTheMachine runs the cluster in a network where every Service address has a server.
func TestCallsStayOnTheMachine(t *testing.T) {
	t.Parallel()
	if os.Getenv(isolatedEnv) != "" {
		callServers(t)
		return
	}
	t.Run("built-in programs", func(t *testing.T) { runIsolated(t, "") })
	t.Run("ready-made programs", func(t *testing.T) {
		folder, err := exec.Command(filepath.Join("..", "..", "..", "scripts", "ready-made"), "kubernetes").Output()
		if err != nil {
			lacks(t, "ready-made programs of Kubernetes", err)
		}
		runIsolated(t, strings.TrimSpace(string(folder)))
	})
}

func lacks(t *testing.T, what string, err error) {
	t.Helper()
	if os.Getenv("COMPONENT_TEST_STRICT") != "" {
		t.Fatalf("needs %s: %v", what, err)
	}
	t.Skipf("needs %s: %v", what, err)
}

// runIsolated runs the test again in a new network namespace.
func runIsolated(t *testing.T, kubernetes string) {
	t.Helper()
	var output strings.Builder
	cmd := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestCallsStayOnTheMachine$")
	// The proxy is the test's server, too: the cluster must not use it.
	cmd.Env = append(os.Environ(), isolatedEnv+"=1", "COMPONENT_TEST_KUBERNETES="+kubernetes, "HTTPS_PROXY=http://127.0.0.1:8443", "NO_PROXY=",
		"no_proxy=")
	cmd.Stdout, cmd.Stderr = &output, &output
	cmd.SysProcAttr = &syscall.SysProcAttr{Cloneflags: syscall.CLONE_NEWNET}
	if os.Geteuid() != 0 {
		cmd.SysProcAttr.Cloneflags |= syscall.CLONE_NEWUSER
		cmd.SysProcAttr.UidMappings = []syscall.SysProcIDMap{{HostID: os.Geteuid(), Size: 1}}
	}
	if err := cmd.Start(); err != nil {
		lacks(t, "permission to create a network namespace", err)
	}
	if err := cmd.Wait(); err != nil {
		t.Errorf("%v:\n%s", err, &output)
	}
}

// routeServices makes all addresses of Services local ones.
func routeServices(t *testing.T) {
	t.Helper()
	socket, err := unix.Socket(unix.AF_INET, unix.SOCK_DGRAM, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer unix.Close(socket) // nothing was sent
	set := func(name string, request uint, fill func(*unix.Ifreq) error) {
		change, err := unix.NewIfreq(name)
		if err != nil {
			t.Fatal(err)
		}
		if err := cmp.Or(fill(change), unix.IoctlIfreq(socket, request, change)); err != nil {
			t.Fatalf("configure %s: %v", name, err)
		}
	}
	set("lo", unix.SIOCSIFFLAGS, func(r *unix.Ifreq) error { r.SetUint16(unix.IFF_UP | unix.IFF_LOOPBACK); return nil })
	set("lo:1", unix.SIOCSIFADDR, func(r *unix.Ifreq) error { return r.SetInet4Addr([]byte{10, 96, 255, 254}) })
	set("lo:1", unix.SIOCSIFNETMASK, func(r *unix.Ifreq) error { return r.SetInet4Addr([]byte{255, 255, 0, 0}) })
}

// countConnections accepts connections on a port of all addresses, and closes them.
func countConnections(t *testing.T, port int) *atomic.Int64 {
	t.Helper()
	listener, err := net.Listen("tcp4", fmt.Sprintf(":%d", port))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	var count atomic.Int64
	go func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			count.Add(1)
			_ = conn.Close()
		}
	}()
	return &count
}

// put applies an object in YAML, with the name that the path gives it.
func (c *cluster) put(ctx context.Context, path, manifest string) error {
	var obj unstructured.Unstructured
	if err := yaml.Unmarshal([]byte(manifest), &obj.Object); err != nil {
		return err
	}
	obj.SetName(filepath.Base(path))
	body, err := obj.MarshalJSON()
	if err != nil {
		return err
	}
	return c.CoreV1().RESTClient().Patch(types.ApplyPatchType).AbsPath(path).Param("fieldManager", "test").Body(body).Do(ctx).Error()
}

func (c *cluster) mustPut(t *testing.T, path, manifest string) {
	t.Helper()
	if err := c.put(t.Context(), path, manifest); err != nil {
		t.Fatal(err)
	}
}

// failsWith waits until a request fails with a text.
func failsWith(t *testing.T, text string, request func(context.Context) error) {
	t.Helper()
	eventually(t, func(ctx context.Context) error {
		if err := request(ctx); err == nil || !strings.Contains(err.Error(), text) {
			return fmt.Errorf("the request does not fail with %q: %w", text, cmp.Or(err, errNotYet))
		}
		return nil
	})
}

func callServers(t *testing.T) {
	routeServices(t)
	elsewhere, local := countConnections(t, 8443), countConnections(t, 9443)
	conn, err := net.Dial("tcp", "10.96.0.99:8443")
	if err != nil {
		t.Fatalf("the address of a Service has no server: %v", err)
	}
	_, _ = conn.Read(make([]byte, 1)) // It ends when the server has counted the connection.
	_ = conn.Close()

	c := ownCluster(t)
	const services = "/api/v1/namespaces/default/services/"
	c.mustPut(t, services+"far", "{apiVersion: v1, kind: Service, spec: {ports: [{name: https, port: 8443}]}}")
	c.mustPut(t, services+"near", "{apiVersion: v1, kind: Service, spec: {type: ExternalName, externalName: localhost}}")
	c.mustPut(t, "/api/v1/namespaces/default/endpoints/far",
		"{apiVersion: v1, kind: Endpoints, subsets: [{addresses: [{ip: 10.96.0.98}], ports: [{name: https, port: 8443}]}]}")
	far, near := "service: {namespace: default, name: far, port: 8443}", "service: {namespace: default, name: near, port: 9443}"

	for i, call := range []struct {
		name, target string
		send         func(t *testing.T, c *cluster, name, target string)
		arrives      bool
	}{
		{"admission by a Service", far, admit, false},
		{"admission by a URL", `url: "https://10.96.0.99:8443"`, admit, false},
		{"conversion by a Service", far, convert, false},
		{"aggregation by a Service", far, aggregate, false},
		{"admission on loopback", `url: "https://127.0.0.1:9443"`, admit, true},
		{"admission on localhost", near, admit, true},
		{"conversion on localhost", near, convert, true},
		{"aggregation on localhost", near, aggregate, true},
	} {
		t.Run(call.name, func(t *testing.T) {
			elsewhere.Store(0)
			local.Store(0)
			call.send(t, c, fmt.Sprintf("call%d", i), call.target)
			if n := elsewhere.Load(); n > 0 {
				t.Errorf("the cluster has opened %d connections to other machines", n)
			}
			if arrived := local.Load() > 0; arrived != call.arrives {
				t.Errorf("the local server has got a connection: %t, want %t", arrived, call.arrives)
			}
		})
	}
}

// admit makes the API server call an admission webhook.
func admit(t *testing.T, c *cluster, name, target string) {
	t.Helper()
	c.mustPut(t, "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/"+name, fmt.Sprintf(`
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
webhooks:
- name: %[1]s.cluster.test
  clientConfig: {%[2]s}
  objectSelector: {matchLabels: {call: %[1]s}}
  rules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [configmaps]}]
  admissionReviewVersions: [v1]
  sideEffects: None`, name, target))
	failsWith(t, "failed calling webhook", func(ctx context.Context) error {
		return c.put(ctx, "/api/v1/namespaces/default/configmaps/"+name, "{apiVersion: v1, kind: ConfigMap, metadata: {labels: {call: "+name+"}}}")
	})
}

// convert makes the API server call a conversion webhook.
func convert(t *testing.T, c *cluster, name, target string) {
	t.Helper()
	group := name + ".cluster.test"
	c.mustPut(t, "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/things."+group, fmt.Sprintf(`
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
spec:
  group: %s
  scope: Cluster
  names: {plural: things, kind: Thing}
  conversion: {strategy: Webhook, webhook: {conversionReviewVersions: [v1], clientConfig: {%s}}}
  versions:
  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
  - {name: v2, served: true, storage: false, schema: {openAPIV3Schema: {type: object}}}`, group, target))
	failsWith(t, "conversion webhook", func(ctx context.Context) error {
		return c.put(ctx, "/apis/"+group+"/v2/things/one", "{apiVersion: "+group+"/v2, kind: Thing}")
	})
}

// aggregate makes the API server call an aggregated API.
func aggregate(t *testing.T, c *cluster, name, target string) {
	t.Helper()
	path := "/apis/apiregistration.k8s.io/v1/apiservices/v1." + name + ".cluster.test"
	c.mustPut(t, path, fmt.Sprintf(`
apiVersion: apiregistration.k8s.io/v1
kind: APIService
spec: {group: %s.cluster.test, version: v1, groupPriorityMinimum: 1, versionPriority: 1, insecureSkipTLSVerify: true, %s}`, name, target))
	eventually(t, func(ctx context.Context) error {
		status, err := c.CoreV1().RESTClient().Get().AbsPath(path).DoRaw(ctx)
		if err == nil && !strings.Contains(string(status), "FailedDiscoveryCheck") {
			return fmt.Errorf("the API server has not called the API: %s", status)
		}
		return err
	})
}
