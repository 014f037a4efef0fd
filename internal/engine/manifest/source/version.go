package source

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"

	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// isExact reports whether a text is a single version, and not a range.
func isExact(version string) bool {
	_, err := semver.StrictNewVersion(strings.TrimPrefix(version, "v"))
	return err == nil
}

// newest returns the highest version in a range. Ranges have the same meaning as in Helm and Flux:
// they include pre-releases only if the range itself contains one. Names that are not versions are
// ignored.
func newest(names []string, constraint string) (string, error) {
	allowed, err := semver.NewConstraint(constraint)
	if err != nil {
		return "", noMatch(names, constraint)
	}

	best := ""
	highest := (*semver.Version)(nil)
	for _, name := range names {
		// A tag of an OCI registry cannot contain "+", and has "_" instead.
		version, err := semver.NewVersion(strings.ReplaceAll(name, "_", "+"))
		if err != nil || !allowed.Check(version) {
			continue
		}

		isHigher := highest == nil || version.GreaterThan(highest)
		// The tags 1.1 and 1.1.0 are the same version. But 1.1 usually moves from release to release, so prefer
		// 1.1.0.
		isMoreExact := !isHigher && version.Equal(highest) && isExact(name) && !isExact(best)
		if isHigher || isMoreExact {
			best = name
			highest = version
		}
	}

	if highest == nil {
		return "", noMatch(names, constraint)
	}
	return best, nil
}

// noMatch explains why a range selects none of the names.
func noMatch(names []string, constraint string) error {
	if _, err := semver.NewConstraint(constraint); err != nil {
		return fmt.Errorf("%q is neither a version nor a range of versions", constraint)
	}
	return fmt.Errorf("no version matches the range %q. Existing versions: %s",
		constraint, cmp.Or(phrase.Listed(names), "none"))
}

// buildNumber matches tags such as 4815162 and 20260101-rc: builds, dates and short commits.
var buildNumber = regexp.MustCompile(`^\d+($|[-+_])`)

// newestRelease is like [newest], but for tags. It skips build numbers, unless the range is exactly
// that tag.
func newestRelease(tags []string, constraint string) (string, error) {
	isBuildNumber := func(tag string) bool { return tag != constraint && buildNumber.MatchString(tag) }
	releases := slices.DeleteFunc(slices.Clone(tags), isBuildNumber)
	return newest(releases, constraint)
}
