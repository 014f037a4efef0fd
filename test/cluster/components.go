package main

// apiServerArgs returns the flags of kube-apiserver. Admission plugins and API groups are the
// defaults of Kubernetes.
func apiServerArgs(f files, etcdURL string, port string) []string {
	return []string{
		"--etcd-servers=" + etcdURL,
		"--bind-address=127.0.0.1",
		"--advertise-address=127.0.0.1",
		"--secure-port=" + port,
		// reservePort keeps another socket on this port.
		"--permit-port-sharing=true",
		// The server only has a loopback address, which is not allowed in an Endpoints object.
		"--endpoint-reconciler-type=none",
		"--service-cluster-ip-range=10.96.0.0/16",
		"--egress-selector-config-file=" + f.egressConfig,
		"--authorization-mode=Node,RBAC",
		"--allow-privileged=true",
		"--client-ca-file=" + f.caCert,
		"--tls-cert-file=" + f.serverCert,
		"--tls-private-key-file=" + f.serverKey,
		"--service-account-issuer=https://kubernetes.default.svc",
		"--service-account-key-file=" + f.accountKey,
		"--service-account-signing-key-file=" + f.accountKey,
		// The address of the simulated kubelet, which serves logs.
		"--kubelet-preferred-address-types=ExternalIP",
		"--profiling=false",
		// Tests leave thousands of events, which no cache holds, so each list of them gets slower.
		"--event-ttl=10m",
		"--audit-policy-file=" + f.auditPolicy,
		"--audit-log-path=" + f.auditLog,
		// The server writes the log before it responds, and does not rotate the file.
		"--audit-log-mode=blocking",
		"--audit-log-maxsize=100000",
	}
}

// controllerManagerArgs returns the flags of kube-controller-manager. With the default limit of 20
// requests per second, a test with a thousand objects would have to wait.
func controllerManagerArgs(f files) []string {
	return []string{
		"--kubeconfig=" + f.kubeconfig,
		"--leader-elect=false",
		"--secure-port=0",
		"--root-ca-file=" + f.caCert,
		"--service-account-private-key-file=" + f.accountKey,
		"--cluster-signing-cert-file=" + f.caCert,
		"--cluster-signing-key-file=" + f.caKey,
		"--kube-api-qps=1000",
		"--kube-api-burst=2000",
		"--profiling=false",
	}
}

func schedulerArgs(f files) []string {
	return []string{"--config=" + f.schedulerConfig, "--secure-port=0"}
}

func kubeletArgs(f files) []string {
	return []string{
		"--kubeconfig=" + f.kubeconfig,
		"--tls-cert-file=" + f.serverCert,
		"--tls-private-key-file=" + f.serverKey,
	}
}
