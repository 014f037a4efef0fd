package acceptance

import (
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
	"github.com/kubewave/terraform-provider-component/test/support/live"
)

// filesOfTheGuide passes a chart as the guide does for Terraform Stacks, where path.module is an absolute
// path that differs between plan and apply.
const filesOfTheGuide = `
-- stacks.tf --
locals {
  chart = "${abspath(path.module)}/banner"
}

resource "component" "banner" {
  name      = "banner"
  namespace = "NAMESPACE"
  source = {
    files = { for name in fileset(local.chart, "**") : name => file("${local.chart}/${name}") }
  }
}
-- banner/Chart.yaml --
{apiVersion: v2, name: banner, version: 1.0.0}
-- banner/templates/banner.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: {{ .Release.Name }}}
`

// A remote run gets only the packed configuration, so the provider must be in it.
func TestAccRemoteRun(t *testing.T) {
	testneed.Slow(t)
	s := newStory(t, "remote")
	service := s.remoteService()
	s.makeNamespace()
	s.files(shopChart)
	s.files(filesOfTheGuide)
	s.chart()
	s.provider("")
	s.removeFile(".terraformrc")
	s.succeed(exec.CommandContext(s.ctx, filepath.Join(root, "scripts", "bundle"), s.path))
	service.pack(s.path)

	planner := service.runner("plan", s.reader("plan"))
	planner.terraform("plan", "-out=saved.tfplan")

	applier := service.runner("apply", s.deployer("apply"))
	applier.run("cp", filepath.Join(planner.path, "saved.tfplan"), ".")
	if err := os.RemoveAll(planner.path); err != nil {
		t.Fatal(err)
	}
	applier.terraform("apply", "saved.tfplan")
	s.expectExists(shopIDs[0], "ConfigMap/NAMESPACE/banner")
	applier.terraform("plan", "-detailed-exitcode")
}

// succeed runs a command that must succeed.
func (s *story) succeed(cmd *exec.Cmd) {
	s.Helper()
	if out, err := cmd.CombinedOutput(); err != nil {
		s.Fatalf("%s: %v\n%s", cmd, err, out)
	}
}

// A remoteService stands in for Terraform Cloud. Its runs have no root, no home, no settings of the CLI
// and no registry.
type remoteService struct {
	story               *story
	folder, cli, upload string
	env                 []string
}

func (s *story) remoteService() *remoteService {
	s.Helper()
	// Terraform Cloud does not run OpenTofu, which looks for the provider under another registry.
	cli := testneed.Program(s.T, "terraform-current")
	// Another user may have no access to TMPDIR, or to the folder of the CLI.
	folder, err := os.MkdirTemp("/tmp", "remote")
	if err != nil {
		s.Fatal(err)
	}
	s.Cleanup(func() { _ = os.RemoveAll(folder) })
	if err := os.Chmod(folder, 0o777); err != nil {
		s.Fatal(err)
	}
	// Without HOME, the CLI would look up the real home of the user. This one cannot be created.
	home := filepath.Join(folder, "read-only", "home")
	if err := os.Mkdir(filepath.Dir(home), 0o555); err != nil {
		s.Fatal(err)
	}
	internet := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s.Errorf("the run asked for %s", r.Host)
		w.WriteHeader(http.StatusForbidden)
	}))
	s.Cleanup(internet.Close)
	config, err := live.Config(s.kubeconfig)
	if err != nil {
		s.Fatal(err)
	}
	service := &remoteService{
		story: s, folder: folder, cli: filepath.Join(folder, "terraform"), upload: filepath.Join(folder, "upload.tar"),
		env: []string{
			"HOME=" + home, "HTTPS_PROXY=" + internet.URL, "CHECKPOINT_DISABLE=1", "TF_INPUT=0", "TF_CLI_ARGS=-no-color",
			"KUBE_HOST=" + config.Host, "KUBE_CLUSTER_CA_CERT_DATA=" + string(config.CAData),
		},
	}
	s.succeed(exec.CommandContext(s.ctx, "install", "-m", "755", cli, service.cli))
	return service
}

// pack uploads a configuration. As in an upload from Windows, no file is executable.
func (r *remoteService) pack(configuration string) {
	s := r.story
	s.Helper()
	s.succeed(exec.CommandContext(s.ctx, "tar", "-cf", r.upload, "--mode=a-x,a+rX", "-C", configuration, "."))
	if err := os.Chmod(r.upload, 0o644); err != nil {
		s.Fatal(err)
	}
}

// A remoteRunner is the working directory of one phase of a remote run.
type remoteRunner struct {
	*remoteService
	path, token string
}

// runner unpacks the upload in a new folder, and initializes it with the lock file as it is.
func (r *remoteService) runner(name, token string) remoteRunner {
	r.story.Helper()
	remoteRunner{r, r.folder, token}.run("tar", "-xf", r.upload, "--one-top-level="+name)
	runner := remoteRunner{r, filepath.Join(r.folder, name), token}
	runner.terraform("init", "-lockfile=readonly")
	return runner
}

func (r remoteRunner) terraform(args ...string) {
	r.story.Helper()
	r.run(r.cli, args...)
}

// run runs a program as the user of the tests, or as nobody if that is root.
func (r remoteRunner) run(program string, args ...string) {
	r.story.Helper()
	const nobody = 65534
	cmd := exec.CommandContext(r.story.ctx, program, args...)
	cmd.Dir, cmd.Env = r.path, append([]string{"KUBE_TOKEN=" + r.token}, r.env...)
	if os.Geteuid() == 0 {
		cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: nobody, Gid: nobody}}
	}
	r.story.succeed(cmd)
}
