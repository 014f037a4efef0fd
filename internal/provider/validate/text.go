package validate

import (
	"errors"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/Masterminds/semver/v3"
	"github.com/hashicorp/terraform-plugin-framework-validators/stringvalidator"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/blueprint"
)

// MaxNameLength leaves room for the prefix of the name of a component's record.
const MaxNameLength = 253 - len("component.")

// Pattern accepts texts that match an expression. Its message consists of the name of the attribute
// and must, such as "must be a version".
func Pattern(expression, must string) validator.String {
	return stringvalidator.RegexMatches(regexp.MustCompile(expression), must)
}

// URL accepts URLs that match an expression. Messages do not quote them, because they can
// contain a password.
func URL(expression, must string) validator.String {
	valid := regexp.MustCompile(expression)
	return Text("The value "+must+".", func(text string) error {
		if !valid.MatchString(text) {
			return errors.New("the value " + must)
		}
		return nil
	})
}

const dnsLabelPattern = `[a-z0-9]([-a-z0-9]*[a-z0-9])?`

var (
	dnsLabels     = regexp.MustCompile(`^` + dnsLabelPattern + `$`)
	dnsSubdomains = regexp.MustCompile(`^` + dnsLabelPattern + `(\.` + dnsLabelPattern + `)*$`)
)

// DNSLabel accepts the names of namespaces.
func DNSLabel() validator.String {
	const rule = "at most 63 lower-case letters, digits and hyphens. It begins and ends with a letter or a digit"
	return Text("The value consists of "+rule+".", func(text string) error {
		if len(text) > 63 || !dnsLabels.MatchString(text) {
			return fmt.Errorf("%q is not a valid name. A name consists of %s", text, rule)
		}
		return nil
	})
}

// DNSSubdomain accepts the names of most Kubernetes objects.
func DNSSubdomain(length int) validator.String {
	rule := fmt.Sprintf("at most %d lower-case letters, digits, hyphens and dots. Each part between dots begins and ends with a letter "+
		"or a digit", length)
	return Text("The value consists of "+rule+".", func(text string) error {
		if len(text) > length || !dnsSubdomains.MatchString(text) {
			return fmt.Errorf("%q is not a valid name. A name consists of %s", text, rule)
		}
		return nil
	})
}

// BlueprintName accepts the names of blueprints. It refuses "--", because a blueprint could then have the name of
// another blueprint's version.
func BlueprintName() validator.String {
	rule := fmt.Sprintf(`at most %d lower-case letters, digits, hyphens and dots. It begins and ends with a letter or a digit. `+
		`It does not contain "--", which separates the name from the version`, blueprint.MaxNameLength)
	return Text("The value consists of "+rule+".", func(text string) error {
		if len(text) > blueprint.MaxNameLength || !dnsSubdomains.MatchString(text) || strings.Contains(text, "--") {
			return fmt.Errorf("%q is not a valid name. A name consists of %s", text, rule)
		}
		return nil
	})
}

// RegularExpression accepts regular expressions of Go's package regexp.
func RegularExpression() validator.String {
	return Text("The value is a regular expression.", func(text string) error {
		if text == "" {
			return errors.New("the regular expression is empty, so it would match every key")
		}
		if _, err := regexp.Compile(text); err != nil {
			return fmt.Errorf("%q is not a valid regular expression: %w", text, err)
		}
		return nil
	})
}

var digests = regexp.MustCompile(`^sha256:[0-9a-f]{64}$`)

// Digest accepts a digest.
func Digest() validator.String {
	return Text("The value is a digest: `sha256:` and 64 hexadecimal digits.", func(text string) error {
		if !digests.MatchString(text) {
			return fmt.Errorf("%q is not a digest. A digest consists of sha256: and 64 hexadecimal digits", text)
		}
		return nil
	})
}

// ComponentName accepts namespace/name of a component.
func ComponentName() validator.String {
	const rule = `"namespace/name" of a component`
	return Text("The value is the "+rule+".", func(text string) error {
		namespace, name, ok := strings.Cut(text, "/")
		validNamespace := len(namespace) <= 63 && dnsLabels.MatchString(namespace)
		validName := len(name) <= MaxNameLength && dnsSubdomains.MatchString(name)
		if !ok || !validNamespace || !validName {
			return fmt.Errorf("%q is not the %s", text, rule)
		}
		return nil
	})
}

// TypePattern accepts names of types with wildcards.
func TypePattern() validator.String {
	const rule = `"Kind.group", where the kind can be "*", and the group can be "*" or "*.suffix"`
	return Text("The value is "+rule+".", func(text string) error {
		if _, ok := component.ParseTypePattern(text); !ok {
			return fmt.Errorf("%q is not %s", text, rule)
		}
		return nil
	})
}

// PositiveDuration accepts Go durations above zero.
func PositiveDuration() validator.String {
	const rule = "a positive duration such as 90s, 10m or 1h30m"
	return Text("The value is "+rule+".", func(text string) error {
		if duration, err := time.ParseDuration(text); err != nil || duration <= 0 {
			return fmt.Errorf("%q is not %s", text, rule)
		}
		return nil
	})
}

// InsidePath accepts relative paths that do not leave their folder.
func InsidePath() validator.String {
	return Text("The value is a relative path inside the source.", checkInside)
}

func checkInside(text string) error {
	switch {
	case text == "":
		return errors.New("the path is empty")
	case path.IsAbs(text) || strings.Contains(text, `\`):
		return fmt.Errorf("%q is not a relative path with forward slashes", text)
	case slices.Contains(strings.Split(text, "/"), ".."):
		return fmt.Errorf("%q leads outside the source", text)
	}
	return nil
}

// VersionRange accepts a semantic version or a range of versions.
func VersionRange() validator.String {
	return Text("The value is a version, or a range of versions.", checkVersionRange)
}

func checkVersionRange(text string) error {
	if _, err := semver.NewConstraint(text); err != nil {
		return fmt.Errorf("%q is neither a version such as 1.2.3 nor a range such as ~1.2 or >= 1.2.0, < 2.0.0", text)
	}
	return nil
}

// ClusterName accepts names that an import ID can contain.
func ClusterName() validator.String {
	return Pattern(`^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$`,
		"must consist of lower-case letters, digits, hyphens and dots, and begin and end with a letter or a digit")
}
