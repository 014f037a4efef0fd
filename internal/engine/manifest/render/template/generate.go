package template

import (
	"cmp"
	"io/fs"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/generate"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// newSession returns the session that generates the values of all groups. It is nil if they call no
// random function and do not read the clock. former is the result of [generate.Session.Former] for
// the same groups.
func newSession(in Input, groups []*group, former map[string]string) (*generate.Session, error) {
	generates := false
	var files []string
	for _, g := range groups {
		left := cmp.Or(g.config.left, "{{")
		generates = generates || valueGenerates(g.values, left)
		for _, name := range g.files {
			text, err := fs.ReadFile(in.FS, name)
			if err != nil {
				return nil, err
			}
			generates = generates || generatesIn(string(object.UTF8(text)), left)
		}
		files = append(files, g.files...)
	}
	if !generates {
		return nil, nil
	}
	session := generate.NewSession(in.Generated, in.Now, files, former)
	session.Avoid(in.Unlike)
	if in.ForComparison {
		session.ShareKeys()
	}
	return session, nil
}

// valueGenerates reports whether a value would call such a function as an argument of tpl.
func valueGenerates(value any, left string) bool {
	return jsonvalue.ContainsText(value, func(text string) bool { return generatesIn(text, left) })
}

func generatesIn(text, left string) bool {
	found := generate.Calls(text, left)
	return found[generate.Random] || found[generate.Clock]
}
