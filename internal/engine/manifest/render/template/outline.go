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

var onlyBlanks = regexp.MustCompile(`(?m)^[ \t]*(?:` + Blank + `[ \t]*)+\r?$`)

// Outlines returns the kustomization files that an evaluation would create, by their folders. It
// evaluates nothing. Lines that only have actions are empty, and other actions become [Blank].
func Outlines(in Input) (map[string][]byte, error) {
	groups, _, err := gather(in)
	if err != nil {
		return nil, err
	}
	outlines := map[string][]byte{}
	for _, g := range groups {
		for _, source := range g.files {
			outputName := path.Base(strings.TrimSuffix(source, g.config.suffix))
			if !slices.Contains(in.KustomizationFiles, outputName) {
				continue
			}
			text, err := fs.ReadFile(in.FS, source)
			if err != nil {
				return nil, err
			}
			outlines[path.Dir(source)] = g.config.blanked(object.UTF8(text))
		}
	}
	return outlines, nil
}

func (c config) blanked(text []byte) []byte {
	left := regexp.QuoteMeta(cmp.Or(c.left, "{{"))
	right := regexp.QuoteMeta(cmp.Or(c.right, "}}"))
	action := regexp.MustCompile(`(?s)` + left + `.*?` + right)
	return onlyBlanks.ReplaceAll(action.ReplaceAll(text, []byte(Blank)), nil)
}
