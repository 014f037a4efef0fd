package source

import (
	"path/filepath"
	"strings"

	"helm.sh/helm/v4/pkg/ignore"
)

// defaultIgnoreRule is what Helm adds to the rules of every chart.
const defaultIgnoreRule = "templates/.?*"

// ignoreRules parses a .helmignore, for paths with the separator of the system.
//
// Helm matches with [filepath.Match], whose * only stops at that separator. With slashes, /*.tgz would
// also ignore charts/db.tgz on Windows.
func ignoreRules(text string) (*ignore.Rules, error) {
	rules := append(strings.Split(text, "\n"), defaultIgnoreRule)
	for i, rule := range rules {
		// The "!" of a negation and the final "/" of a folder are not part of the pattern.
		pattern := strings.TrimSuffix(strings.TrimPrefix(strings.TrimSpace(rule), "!"), "/")
		nested := strings.TrimPrefix(pattern, "/")
		isComment := strings.HasPrefix(strings.TrimSpace(rule), "#")
		if strings.Contains(nested, "/") && !isComment {
			// On Windows, "docs/*.md" becomes "docs\*.md". Helm compares a rule without a slash only with the last
			// name of a path. The added leading slash makes it compare the whole path.
			rules[i] = strings.Replace(rule, pattern, "/"+filepath.FromSlash(nested), 1)
		}
	}
	return ignore.Parse(strings.NewReader(strings.Join(rules, "\n")))
}
