package main

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"strings"
	"time"
)

// client sends requests to the API server as the service account of the pod.
type client struct {
	http        *http.Client
	host, token string
}

func inCluster() (*client, error) {
	const account = "/var/run/secrets/kubernetes.io/serviceaccount/"
	ca, noCA := os.ReadFile(account + "ca.crt")
	token, noToken := os.ReadFile(account + "token")
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(ca)
	return &client{
		http:  &http.Client{Timeout: 10 * time.Second, Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}}},
		host:  "https://" + net.JoinHostPort(os.Getenv("KUBERNETES_SERVICE_HOST"), os.Getenv("KUBERNETES_SERVICE_PORT")),
		token: string(token),
	}, errors.Join(noCA, noToken)
}

// send makes a request. A body is a manifest for server-side apply.
func (c *client) send(method, path, body string) ([]byte, error) {
	request, err := http.NewRequest(method, c.host+path, strings.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Header.Set("Authorization", "Bearer "+c.token)
	request.Header.Set("Content-Type", "application/apply-patch+yaml")
	response, err := c.http.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	answer, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode >= http.StatusMultipleChoices {
		err = fmt.Errorf("%s %s: %s", method, path, answer)
	}
	return answer, err
}

// apply sends a manifest with server-side apply.
func (c *client) apply(path, manifest string, args ...any) error {
	_, err := c.send(http.MethodPatch, path+"?fieldManager=operator", fmt.Sprintf(manifest, args...))
	return err
}
