package acceptance

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/test/servers/flaky"
	"github.com/kubewave/terraform-provider-component/test/support/live"
	"github.com/kubewave/terraform-provider-component/test/support/tfcli"
)

// A circumstance says who runs the commands of a story, and over which connection. Its steps and checks stay the same.
type circumstance string

const (
	clusterAdmin    circumstance = "administrator of the cluster"
	namespaceAdmin  circumstance = "admin of one namespace"
	readerPlans     circumstance = "a reader plans"
	failingRequests circumstance = "requests fail"
)

// setting is how the provider connects under a circumstance. It is empty for the administrator of the cluster.
type setting struct {
	// writer and reader are kubeconfigs. Without a reader, the writer also plans.
	writer, reader string
	// clusterID is for users who may not read kube-system.
	clusterID string
}

// under puts all further commands under a circumstance. The namespace must exist. The seed draws the failing requests.
func (s *story) under(c circumstance, seed uint64, needs footprint) {
	s.Helper()
	switch c {
	case clusterAdmin:
		return
	case namespaceAdmin:
		s.setting = setting{writer: s.tenantUser(needs), clusterID: "staging"}
	case readerPlans:
		s.setting = setting{writer: s.kubeconfig, reader: s.planningUser(needs)}
		if !needs.clusterWide {
			s.setting.writer, s.setting.clusterID = s.applyingUser(needs), "staging"
		}
	case failingRequests:
		s.setting = setting{writer: s.flakyConnection(seed)}
	}
	s.connectAsSet()
}

// currentUser is the file with the credentials of a job. A saved plan has only its path.
const currentUser = "user.kubeconfig"

// connectAsSet configures the provider for the setting, if there is one.
func (s *story) connectAsSet() {
	if s.setting.writer != "" {
		s.logInAs(s.setting.writer)
		s.provider(fmt.Sprintf("config_path = %q", filepath.Join(s.path, currentUser)))
	}
}

func (s *story) logInAs(kubeconfig string) {
	s.succeeds(os.WriteFile(filepath.Join(s.path, currentUser), contentOf("", kubeconfig), 0o600))
}

// runAsSet runs a command of the CLI under the circumstance of the story.
func (s *story) runAsSet(args ...string) tfcli.Result {
	s.Helper()
	if s.setting.reader != "" {
		return s.runInTwoJobs(args)
	}
	if slices.Contains(args, autoApprove) {
		return s.runSaved(args...)
	}
	return s.runOnce(args...)
}

// runOnce runs a command as it is written.
func (s *story) runOnce(args ...string) tfcli.Result {
	s.Helper()
	return s.runIn(s.dir, args...)
}

func (s *story) runIn(dir *tfcli.Dir, args ...string) tfcli.Result {
	s.Helper()
	result, err := dir.Run(s.ctx, args...)
	if err != nil {
		s.Fatalf("terraform %s: %v", args[0], err)
	}
	return result
}

// flakyConnection returns a kubeconfig with which some requests fail.
func (s *story) flakyConnection(seed uint64) string {
	config, err := live.Config(s.kubeconfig)
	s.succeeds(err)
	proxy, err := flaky.Start(config, flaky.Percent, seed)
	s.succeeds(err)
	s.Cleanup(func() {
		proxy.Close()
		requests, failures := proxy.Report()
		s.Logf("%d of %d requests have failed:\n%s", len(failures), requests, strings.Join(failures, "\n"))
		if requests == 0 {
			s.Error("the provider has not used the failing connection")
		}
	})
	kubeconfig := filepath.Join(s.TempDir(), "kubeconfig")
	s.succeeds(os.WriteFile(kubeconfig, proxy.Kubeconfig(), 0o600))
	return kubeconfig
}
