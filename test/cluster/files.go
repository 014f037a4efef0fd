package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"
)

// files contains the paths of the files that the components read.
type files struct {
	caCert, caKey         string
	serverCert, serverKey string
	accountKey            string // signs the tokens of service accounts
	kubeconfig            string // of the administrator
	schedulerConfig       string
	egressConfig          string
	auditPolicy, auditLog string
}

// auditPolicy logs every writing request, except for events, leases, and the status of nodes and
// pods.
const auditPolicy = `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
- level: None
  resources:
  - {group: "", resources: [events, nodes/status, pods/status]}
  - {group: events.k8s.io, resources: [events]}
  - {group: coordination.k8s.io, resources: [leases]}
  - {group: authorization.k8s.io}
- level: Metadata
  verbs: [create, update, patch, delete, deletecollection]
- level: None
`

// auditExtension is the extension with the path of the audit log in the kubeconfig.
const auditExtension = "cluster.test/audit-log"

// writeFiles writes certificates and configuration for a cluster with the given URL into dir.
func writeFiles(dir, serverURL, extenderURL, egressURL string) (files, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return files{}, err
	}
	authority, err := newAuthority()
	if err != nil {
		return files{}, fmt.Errorf("create certificates: %w", err)
	}
	server, err := authority.newServer()
	if err != nil {
		return files{}, fmt.Errorf("create certificates: %w", err)
	}
	admin, err := authority.newClient("admin", "system:masters")
	if err != nil {
		return files{}, fmt.Errorf("create certificates: %w", err)
	}
	_, accountKey, err := newKey()
	if err != nil {
		return files{}, fmt.Errorf("create certificates: %w", err)
	}
	auditLog := filepath.Join(filepath.Dir(dir), "logs", "audit.log")
	kubeconfig, err := newKubeconfig(serverURL, auditLog, authority, admin)
	if err != nil {
		return files{}, fmt.Errorf("create the kubeconfig: %w", err)
	}
	at := func(name string) string { return filepath.Join(dir, name) }
	f := files{
		caCert: at("ca.crt"), caKey: at("ca.key"),
		serverCert: at("server.crt"), serverKey: at("server.key"),
		accountKey: at("service-account.key"),
		kubeconfig: at("admin.kubeconfig"), schedulerConfig: at("scheduler.yaml"), egressConfig: at("egress.yaml"),
		auditPolicy: at("audit.yaml"), auditLog: auditLog,
	}
	for path, data := range map[string][]byte{
		f.caCert: authority.certPEM, f.caKey: authority.privPEM,
		f.serverCert: server.certPEM, f.serverKey: server.privPEM,
		f.accountKey: accountKey,
		f.kubeconfig: kubeconfig, f.schedulerConfig: schedulerConfig(f.kubeconfig, extenderURL),
		f.auditPolicy: []byte(auditPolicy), f.egressConfig: egressConfig(f, egressURL),
	} {
		if err := os.WriteFile(path, data, 0o600); err != nil {
			return files{}, err
		}
	}
	return f, nil
}

// newKubeconfig returns a kubeconfig that contains its certificates, so that users can copy it.
func newKubeconfig(serverURL, auditLog string, authority, user keyPair) ([]byte, error) {
	const name = "cluster"
	path, err := json.Marshal(auditLog)
	if err != nil {
		return nil, err
	}
	config := api.NewConfig()
	config.Clusters[name] = &api.Cluster{
		Server: serverURL, CertificateAuthorityData: authority.certPEM,
		Extensions: map[string]runtime.Object{auditExtension: &runtime.Unknown{Raw: path, ContentType: runtime.ContentTypeJSON}},
	}
	config.AuthInfos["admin"] = &api.AuthInfo{ClientCertificateData: user.certPEM, ClientKeyData: user.privPEM}
	config.Contexts[name] = &api.Context{Cluster: name, AuthInfo: "admin"}
	config.CurrentContext = name
	return clientcmd.Write(*config)
}

// publish copies a file atomically, because other processes wait for it.
func publish(from, to string) error {
	data, err := os.ReadFile(from)
	if err != nil {
		return err
	}
	temp, err := os.CreateTemp(filepath.Dir(to), ".kubeconfig-*")
	if err != nil {
		return err
	}
	defer os.Remove(temp.Name()) // after a successful rename, it does not exist
	if _, err := temp.Write(data); err != nil {
		_ = temp.Close()
		return err
	}
	if err := temp.Close(); err != nil {
		return err
	}
	return os.Rename(temp.Name(), to)
}
