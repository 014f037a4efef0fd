package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"time"
)

// egressConfig returns the configuration that makes the API server open all its connections through
// the proxy of [serveEgress]. "cluster" stands for Services, pods and nodes, and "controlplane" for
// webhooks with a URL. The API server speaks to a proxy only over TLS, and insists on a client
// certificate, which the proxy ignores.
func egressConfig(f files, proxyURL string) []byte {
	config := []byte("apiVersion: apiserver.k8s.io/v1beta1\nkind: EgressSelectorConfiguration\negressSelections:\n")
	for _, name := range []string{"cluster", "controlplane"} {
		config = fmt.Appendf(config, `- name: %s
  connection:
    proxyProtocol: HTTPConnect
    transport:
      tcp: {url: %q, tlsConfig: {caBundle: %q, clientCert: %q, clientKey: %q}}
`, name, proxyURL, f.caCert, f.serverCert, f.serverKey)
	}
	return config
}

// serveEgress starts a proxy that connects the API server only to loopback addresses. No Service of
// this cluster has a server, but the network of the machine may have one at the same address.
func serveEgress(listener net.Listener, f files) *http.Server {
	server := &http.Server{Handler: http.HandlerFunc(tunnel), ReadHeaderTimeout: time.Minute}
	go server.ServeTLS(listener, f.serverCert, f.serverKey) //nolint:errcheck // it ends with an error when the cluster stops
	return server
}

// tunnel answers a CONNECT request, and copies data until one side closes its connection.
func tunnel(w http.ResponseWriter, r *http.Request) {
	target, dialErr := dialLoopback(r.Context(), r.RequestURI)
	if dialErr == nil {
		defer target.Close() // nothing is left to send
	}
	client, buffered, err := http.NewResponseController(w).Hijack()
	if err != nil {
		return
	}
	defer client.Close() // nothing is left to send
	if dialErr != nil {
		// The error of the API server quotes only the status line.
		_, _ = fmt.Fprintf(client, "HTTP/1.1 502 %v\r\nContent-Length: 0\r\n\r\n", dialErr)
		return
	}
	if _, err := io.WriteString(client, "HTTP/1.1 200 OK\r\n\r\n"); err != nil {
		return
	}
	go func() {
		_, _ = io.Copy(target, buffered)
		_ = target.Close()
	}()
	_, _ = io.Copy(client, target)
}

var errNotLoopback = errors.New("connection refused: the local cluster only calls loopback addresses")

// thisMachine stands for 127.0.0.1 in pods and endpoints, which cannot have a loopback address. It is reserved
// for documentation.
const thisMachine = "192.0.2.1"

// dialLoopback connects to a loopback address or to localhost. It refuses other names without
// resolving them, because that would send a request, too.
func dialLoopback(ctx context.Context, address string) (net.Conn, error) {
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}
	var dialer net.Dialer
	if host == thisMachine || strings.EqualFold(strings.TrimSuffix(host, "."), "localhost") {
		conn, err := dialer.DialContext(ctx, "tcp", net.JoinHostPort("127.0.0.1", port))
		if err == nil {
			return conn, nil
		}
		if conn, v6 := dialer.DialContext(ctx, "tcp", net.JoinHostPort("::1", port)); v6 == nil {
			return conn, nil
		}
		return nil, err
	}
	if ip, err := netip.ParseAddr(host); err != nil || !ip.IsLoopback() {
		return nil, errNotLoopback
	}
	return dialer.DialContext(ctx, "tcp", address)
}

// withoutProxies returns an environment without proxy settings. A proxy on a loopback port would
// forward the calls that [dialLoopback] refuses.
func withoutProxies(environment []string) []string {
	return slices.DeleteFunc(environment, func(entry string) bool {
		name, _, _ := strings.Cut(entry, "=")
		return strings.HasSuffix(strings.ToUpper(name), "_PROXY")
	})
}
