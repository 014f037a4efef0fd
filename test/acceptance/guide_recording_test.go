//go:build unix

package acceptance

import (
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"helm.sh/helm/v3/pkg/chartutil"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// erasure is how kubectl component removes its last lines from a terminal.
var erasure = regexp.MustCompile(`\x1b\[(\d+)F\x1b\[J`)

// screens returns what a terminal shows before each erasure, and at the end.
func screens(output string) []string {
	var all, lines []string
	erased := erasure.FindAllStringSubmatch(output, -1)
	for i, text := range erasure.Split(output, -1) {
		lines = slices.AppendSeq(lines, strings.Lines(text))
		all = append(all, strings.Join(lines, ""))
		if i < len(erased) {
			count, _ := strconv.Atoi(erased[i][1])
			lines = lines[:len(lines)-count]
		}
	}
	return slices.Compact(all)
}

// TestAccRolloutOfTheRecording watches the first apply of the guide "Getting started", with a migration.
// With -update, it stores the screens for the README. They differ from run to run.
func TestAccRolloutOfTheRecording(t *testing.T) {
	testneed.Long(t)
	s := newStory(t, "shop")
	if _, err := chartutil.Create("shop", s.path); err != nil {
		t.Fatal(err)
	}
	s.file("shop/templates/migrate.yaml", `
apiVersion: batch/v1
kind: Job
metadata: {name: migrate, annotations: {helm.sh/hook: pre-install}}
spec:
  template:
    metadata: {annotations: {cluster.test/ready-after: 5s, cluster.test/log: "creating table orders\ncreating table customers"}}
    spec: {restartPolicy: Never, containers: [{name: sql, image: migrate}]}
`)
	s.file("main.tf", `resource "component" "shop" {
  name      = "shop"
  namespace = "NAMESPACE"
  source    = { helm_chart = { path = "./shop" } }
  values    = { replicaCount = 2, podAnnotations = { "cluster.test/ready-after" = "4s" } }
}`)
	s.pluginCommand("") // builds it
	_, _, applied := s.background()
	s.awaitPhase("shop", "Processing")
	shown := screens(strings.ReplaceAll(s.startInTerminal("status shop --watch").ends(0), s.suffix, ""))
	applied()
	s.expectSays(strings.Join(shown, ""), "0/1 hooks", "creating table orders", "2/3 wave 1 of 1", "Running, not ready",
		"shop/shop, revision 1: Ready, Healthy")
	s.record("getting-started-watch.txt", strings.Join(shown, "--\n"))
}

// TestAccWaitOfTheRecording mistypes the image of the guide "Getting started", and presses Ctrl-C when the
// terminal says so. With -update, it stores the output for the README.
func TestAccWaitOfTheRecording(t *testing.T) {
	testneed.Long(t)
	s := newStory(t, "shop")
	if _, err := chartutil.Create("shop", s.path); err != nil {
		t.Fatal(err)
	}
	s.file("main.tf", `resource "component" "shop" {
  name      = "shop"
  namespace = "NAMESPACE"
  source    = { helm_chart = { path = "./shop" } }
  values    = { replicaCount = 3 }
}`)
	s.apply()
	// The pods of the test cluster run with any image, unless they say otherwise.
	s.replace("main.tf", "replicaCount = 3", `replicaCount = 3, image = { tag = "1.99" }, podAnnotations = { "cluster.test/fail" = "image-pull" }`)
	apply := s.applyInTerminal()
	s.awaitText(apply.shown, "ImagePullBackOff (nginx:1.99)\r\n")
	screen := apply.screen.String()
	said := apply.endedBy(apply.pressCtrlC)
	s.expectSays(said, "Error: Component NAMESPACE/shop is not ready", "ImagePullBackOff")
	plain := strings.NewReplacer(s.suffix, "", "\r\n", "\n")
	s.record("getting-started-waiting.txt", plain.Replace(screen[strings.Index(screen, "component.shop: Modifying"):]))
	s.record("getting-started-interrupted.txt", plain.Replace(said[strings.Index(said, "Error: Component"):]))
}

// record stores an output for the README, with -update.
func (s *story) record(file, text string) {
	s.Helper()
	if !*update {
		return
	}
	if err := os.WriteFile(plansOfTheGuide+file, []byte(text), 0o644); err != nil {
		s.Fatal(err)
	}
}
