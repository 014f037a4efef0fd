package template

import "github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/generate"

// newSession returns the session that stores the results of random functions and of the clock, for all groups. former
// is nil, or the result of [generate.Session.MovedCalls] for the same groups.
//
// Every folder gets one. No search can rule out such a call, because a template may compose the argument of tpl.
func newSession(in Input, groups []*group, former map[string]string) *generate.Session {
	var files []string
	for _, g := range groups {
		files = append(files, g.files...)
	}

	session := generate.NewSession(in.Generated, in.Now, files, former)
	// A second evaluation shows which fields depend on new values, so those must differ from the first one's.
	session.Avoid(in.Unlike)
	if in.ForComparison {
		// The new values are never stored, so slow RSA keys can be reused.
		session.ShareKeys()
	}
	return session
}
