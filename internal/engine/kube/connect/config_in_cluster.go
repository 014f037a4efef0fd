package connect

import (
	"net"
	"os"
	"path/filepath"

	"k8s.io/client-go/tools/clientcmd/api"
)

// podEntries returns the API server and the service account of the pod in which the process runs. files is the folder
// with the account's token and CA. The result names the token's file, so that client-go reads it again after the
// kubelet has renewed it.
func (c Config) podEntries(files string) (entries, error) {
	host := os.Getenv("KUBERNETES_SERVICE_HOST")
	port := os.Getenv("KUBERNETES_SERVICE_PORT")
	token := filepath.Join(files, "token")
	authorities := filepath.Join(files, "ca.crt")
	if host == "" || port == "" {
		return entries{}, c.optionError("in_cluster",
			"this process does not run in a pod: KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT are not set")
	}

	for _, file := range []string{token, authorities} {
		if _, err := os.Stat(file); err != nil {
			return entries{}, c.optionError("in_cluster", "the pod has no service account: %v", err)
		}
	}

	return entries{
		clusterName: "pod",
		cluster:     api.Cluster{Server: "https://" + net.JoinHostPort(host, port), CertificateAuthority: authorities},
		userName:    "pod",
		user:        api.AuthInfo{TokenFile: token},
	}, nil
}

// podFiles is the folder with a pod's service account (Kubernetes documentation, "Accessing the
// Kubernetes API from a Pod").
const podFiles = "/var/run/secrets/kubernetes.io/serviceaccount"
