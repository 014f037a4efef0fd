package template

import (
	"cmp"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Blank stands for an action in the result of [Outlines].
const Blank = "__template__"

// onlyBlanks matches a line that had only actions, such as {{ end }}.
var onlyBlanks = regexp.MustCompile(`(?m)^[ \t]*(?:` + Blank + `[ \t]*)+\r?$`)

// Outlines returns the kustomization files of the evaluated folders, by their folders, without evaluating them. That
// is enough to see which other files they name. Lines with only actions become empty, and other actions [Blank].
func Outlines(in Input) (map[string][]byte, error) {
	groups, _, err := gather(in)
	if err != nil {
		return nil, err
	}

	outlines := map[string][]byte{}
	for _, g := range groups {
		for _, source := range g.files {
			// With a templateSuffix, the file may be named kustomization.yaml.tpl.
			baseName := path.Base(strings.TrimSuffix(source, g.config.suffix))
			if !slices.Contains(in.KustomizationFiles, baseName) {
				continue
			}

			text, err := fs.ReadFile(in.FS, source)
			if err != nil {
				return nil, err
			}
			outlines[path.Dir(source)] = g.config.blankActions(object.UTF8(text))
		}
	}
	return outlines, nil
}

// blankActions replaces each action with [Blank], and empties the lines that contain nothing else.
func (c config) blankActions(text []byte) []byte {
	left := regexp.QuoteMeta(cmp.Or(c.leftDelimiter, "{{"))
	right := regexp.QuoteMeta(cmp.Or(c.rightDelimiter, "}}"))
	action := regexp.MustCompile(`(?s)` + left + `.*?` + right)
	return onlyBlanks.ReplaceAll(action.ReplaceAll(text, []byte(Blank)), nil)
}
