package main

import (
	"encoding/json"
	"fmt"
	"net"
	"net/http"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// startExtender starts a scheduler extender in this process, and returns it with its URL. Unlike a
// plugin, it works with any build of the scheduler. Unlike an admission policy, it does not change
// the pod.
func startExtender() (*http.Server, string, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, "", fmt.Errorf("start the scheduler extender: %w", err)
	}
	server := &http.Server{Handler: http.HandlerFunc(filterNodes)}
	go server.Serve(listener) //nolint:errcheck // it ends when the server is closed
	return server, "http://" + listener.Addr().String(), nil
}

// filterNodes tells the scheduler which nodes a pod may use: none if its annotation says so.
func filterNodes(w http.ResponseWriter, r *http.Request) {
	var request struct {
		Pod       metav1.PartialObjectMetadata
		NodeNames []string
	}
	if err := json.NewDecoder(r.Body).Decode(&request); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	fitting, refused := []string{}, map[string]string{}
	for _, node := range request.NodeNames {
		if request.Pod.Annotations[failAnnotation] == failUnschedulable {
			refused[node] = "Insufficient cpu"
		} else {
			fitting = append(fitting, node)
		}
	}
	// This only fails if the scheduler has disconnected.
	_ = json.NewEncoder(w).Encode(map[string]any{"NodeNames": fitting, "FailedAndUnresolvableNodes": refused})
}

// schedulerConfig returns the scheduler's configuration file. The rate limit is as high as that of
// the controller manager.
func schedulerConfig(kubeconfig, extenderURL string) []byte {
	return fmt.Appendf(nil, `apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
leaderElection:
  leaderElect: false
clientConnection:
  kubeconfig: %q
  qps: 1000
  burst: 2000
extenders:
- urlPrefix: %q
  filterVerb: filter
  nodeCacheCapable: true
  httpTimeout: 1m
`, kubeconfig, extenderURL)
}
