package acceptance

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// A walkthrough is a story that follows a guide in a copy of its example. It takes code and commands from the page.
type walkthrough struct {
	*story
	page string
	// name begins the names of the guide's namespaces and API groups. The story adds its suffix to it.
	name string
}

func newWalkthrough(t *testing.T, guide, example, name string) walkthrough {
	t.Helper()
	s := newStory(t, name)
	w := walkthrough{story: s, page: s.fileOfRepository("templates/guides/" + guide + ".md.tmpl"), name: name}
	err := fs.WalkDir(os.DirFS(filepath.Join(root, "examples", example)), ".", func(file string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() && !strings.Contains(file, "terraform") { // not the state of a run by hand
			s.file(file, w.localised(s.fileOfExample(example+"/"+file)))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return w
}

// localised puts the story's names and cluster into a text of the guide or its example.
func (w walkthrough) localised(text string) string {
	return strings.NewReplacer(w.name, w.namespace, "~/.kube/config", w.kubeconfig).Replace(text)
}

// fencedCode matches a code block of a template. Its group is the code, without the quotes that protect braces.
var fencedCode = regexp.MustCompile("(?s)```\\w+\n(?:{{`)?(.*?)(?:`}})?\n *```")

// code returns the first code block of the guide that contains a text.
func (w walkthrough) code(containing string) string {
	w.Helper()
	for _, block := range fencedCode.FindAllStringSubmatch(w.page, -1) {
		if strings.Contains(block[1], containing) {
			return w.localised(block[1]) + "\n"
		}
	}
	w.Fatalf("the guide has no code with %q", containing)
	return ""
}

// runKubectl runs the lines of a script that call kubectl.
func (w walkthrough) runKubectl(script string) {
	w.Helper()
	kubectl := testneed.Program(w.T, "kubectl")
	*w.last = lastPlan{}
	for line := range strings.Lines(w.place(script)) {
		if args, ok := strings.CutPrefix(line, "kubectl "); ok {
			cmd := exec.CommandContext(w.ctx, "sh", "-c", `exec "$0" `+args, kubectl)
			cmd.Dir, cmd.Env = w.path, []string{"KUBECONFIG=" + w.kubeconfig, "HOME=" + w.TempDir(), "PATH=" + os.Getenv("PATH")}
			cmd.WaitDelay = patience // the programs of a pipe outlive a killed shell
			out, err := cmd.CombinedOutput()
			if err != nil {
				w.Fatalf("%s: %v\n%s", line, err, out)
			}
		}
	}
}

// placeInConfiguration matches the lines with which Terraform says where a warning or an error belongs.
var placeInConfiguration = regexp.MustCompile(`(?m)^  with .*\n(?:.+\n)+\n`)

// quote keeps the first match of a pattern in an output for the guide.
func (w walkthrough) quote(excerpt, pattern, said string) {
	w.Helper()
	found := regexp.MustCompile(pattern).FindString(withoutExplanations(strings.ReplaceAll(said, w.suffix, "")))
	if found == "" {
		w.Fatalf("nothing matches %s:\n%s", pattern, said)
	}
	indentation := strings.TrimSuffix(found, strings.TrimLeft(found, " "))
	found = regexp.MustCompile("(?m)^"+indentation).ReplaceAllString(found, "")
	w.goldenPage(plansOfTheGuide+excerpt+".txt", placeInConfiguration.ReplaceAllString(found, ""))
}

// sectionOfGuide returns the text below a heading of the second level, with its subsections.
func (s *story) sectionOfGuide(guide, heading string) string {
	s.Helper()
	_, rest, found := strings.Cut(s.fileOfRepository("templates/guides/"+guide+".md.tmpl"), "\n## "+heading+"\n")
	if !found {
		s.Fatalf("the guide %s has no section %q", guide, heading)
	}
	section, _, _ := strings.Cut(rest, "\n## ")
	return section
}

// followFirstExample makes the first example in a text the configuration. It replaces pairs of strings, such as a URL.
func (s *story) followFirstExample(text string, pairs ...string) {
	s.Helper()
	_, rest, found := strings.Cut(text, "```terraform\n")
	if !found {
		s.Fatalf("the text has no example:\n%s", text)
	}
	example, _, _ := strings.Cut(rest, "```")
	example = regexp.MustCompile(`namespace = "[^"]+"`).ReplaceAllString(example, `namespace = "NAMESPACE"`)
	s.file("main.tf", strings.NewReplacer(pairs...).Replace(example))
}
