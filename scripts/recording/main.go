// Command recording draws the animation in the README. It shows a terminal in which a user watches
// and upgrades a component. The output consists of excerpts from the acceptance tests.
//
//	recording ROOT > recording.svg
package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: recording ROOT")
		os.Exit(2)
	}
	scenes, err := story(os.Args[1])
	if err != nil {
		fmt.Fprintln(os.Stderr, "recording:", err)
		os.Exit(1)
	}
	fmt.Print(draw(scenes))
}

// scene contains the steps until the terminal is cleared.
type scene []step

// step is a command with its output.
type step struct {
	// remark is a comment that the user types before the command.
	remark, command string
	output          []string
	// screens replace each other, before the output.
	screens [][]string
	// waiting are lines that appear one by one, before the output.
	waiting []string
	// works is the time in seconds between the first line of the output and the others. reading is
	// the time that the viewer needs to read them.
	works, reading float64
}

// story reads the scenes from the files of a repository.
func story(root string) ([]scene, error) {
	const plans = "test/excerpts/plans/"
	files := excerpts{folder: root}
	source := files.between("examples/getting-started/shop.tf", `resource "component"`, "}")
	plan := files.plan(plans+"getting-started-upgrade.txt", "details", "what_changes")
	apply := files.between(plans+"getting-started-apply.txt", "component.shop: Modifying", "Apply complete!")
	waiting := files.between(plans+"getting-started-waiting.txt", "component.shop: Modifying", "component shop/shop: ")
	failure := slices.Concat([]string{"^C"}, files.between(plans+"getting-started-interrupted.txt", "Error: ", "Error: "),
		files.between(plans+"getting-started-interrupted.txt", " Deployment", "   Pod"))
	watch := files.screens(plans + "getting-started-watch.txt")
	last := len(watch) - 1
	return []scene{
		{{command: "cat main.tf", output: source, reading: 3}},
		{{remark: "terraform apply runs in a pipeline. Follow it from here.", command: "kubectl component status shop -n shop --watch", screens: watch[:last], output: watch[last], reading: 3}},
		{
			{remark: "A new version of the chart: what does it change?", command: "terraform plan", output: plan, works: 0.5, reading: 4.5},
			{command: "terraform apply -auto-approve", output: apply, works: 1, reading: 1},
			{remark: "Somebody mistypes the tag of the image.", command: "terraform apply -auto-approve", waiting: waiting, output: failure, reading: 4},
			{remark: "With the right tag, the apply continues.", command: "terraform apply -auto-approve", output: apply, works: 1, reading: 0},
		},
	}, files.err
}

// excerpts reads parts of files, and stores the first error.
type excerpts struct {
	folder string
	err    error
}

// placeholders replaces the placeholders in the files, which are the same after each test, by
// examples of real output.
var placeholders = strings.NewReplacer("SECONDS", "8s")

func (e *excerpts) lines(file string) []string {
	text, err := os.ReadFile(filepath.Join(e.folder, filepath.FromSlash(file)))
	if err != nil && e.err == nil {
		e.err = err
	}
	return strings.Split(placeholders.Replace(string(text)), "\n")
}

// screens returns the parts of a file that lines "--" separate.
func (e *excerpts) screens(file string) [][]string {
	var all [][]string
	for screen := range strings.SplitSeq(strings.Join(e.lines(file), "\n"), "\n--\n") {
		all = append(all, strings.Split(strings.TrimSuffix(screen, "\n"), "\n"))
	}
	return all
}

// between returns the lines from the first one that begins with a text to the next one that begins with
// another text.
func (e *excerpts) between(file, first, last string) []string {
	var found []string
	for _, line := range e.lines(file) {
		if len(found) == 0 && !strings.HasPrefix(line, first) {
			continue
		}
		found = append(found, line)
		if strings.HasPrefix(line, last) {
			return found
		}
	}
	if e.err == nil {
		e.err = fmt.Errorf("%s does not contain lines from %q to %q", file, first, last)
	}
	return nil
}

// attributeIndent is the indentation of the attributes of a resource in a plan, and of the signs
// before them.
const attributeIndent = 6

// plan returns a plan with only some of the attributes.
func (e *excerpts) plan(file string, attributes ...string) []string {
	var found []string
	shown := false
	for _, line := range e.between(file, "  # ", "Plan: ") {
		text := strings.TrimLeft(line, " ")
		switch indent := len(line) - len(text); {
		case line == "":
			continue
		case indent < attributeIndent:
			shown = true
		case indent <= attributeIndent+2 && !strings.HasPrefix(text, "}") && text != "EOT":
			name := strings.Fields(strings.TrimLeft(text, "~+- "))[0]
			shown = false
			for _, attribute := range attributes {
				shown = shown || name == attribute
			}
		}
		if shown && !strings.Contains(line, " hidden)") {
			found = append(found, line)
		}
	}
	return found
}
