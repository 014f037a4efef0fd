package template

import (
	"cmp"
	"io/fs"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/generate"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// newSession returns the session that stores the results of random functions and of the clock, for all groups. It is
// nil if neither the files that they can read nor their values seem to call such a function. former is nil, or the
// result of [generate.Session.MovedCalls] for the same groups.
func newSession(in Input, groups []*group, former map[string]string) (*generate.Session, error) {
	generates := false
	var files []string
	for _, g := range groups {
		left := cmp.Or(g.config.leftDelimiter, "{{")
		generates = generates || valueGenerates(g.values, left)
		// A template can also pass a file of includedFiles to tpl.
		for _, name := range g.readable {
			text, err := fs.ReadFile(in.FS, name)
			if err != nil {
				return nil, err
			}
			generates = generates || mayGenerate(string(object.UTF8(text)), left)
		}
		files = append(files, g.files...)
	}
	if !generates {
		return nil, nil
	}

	session := generate.NewSession(in.Generated, in.Now, files, former)
	// A second evaluation shows which fields depend on new values, so those must differ from the first one's.
	session.Avoid(in.Unlike)
	if in.ForComparison {
		// The new values are never stored, so slow RSA keys can be reused.
		session.ShareKeys()
	}
	return session, nil
}

// valueGenerates reports whether a string among the values may generate something if a template passes it to tpl.
func valueGenerates(value any, left string) bool {
	return jsonvalue.ContainsText(value, func(text string) bool { return mayGenerate(text, left) })
}

// mayGenerate reports whether the actions of a text name a random function, or one that reads the clock. left is the
// left delimiter.
func mayGenerate(text, left string) bool {
	found := generate.Calls(text, left)
	return found[generate.Random] || found[generate.Clock]
}
