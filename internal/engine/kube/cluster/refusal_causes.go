package cluster

import (
	"fmt"
	"regexp"
	"strings"
	"unicode"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// ExceedsQuota reports whether a refusal comes from a ResourceQuota, and not from a port or address that is in
// use.
func ExceedsQuota(err error) bool {
	return IsQuotaOrAddressTaken(err) && ReasonOf(err) == Denied
}

// MessageConcerns reports whether a refusal by admission in a namespace is about an object. Pod security and limit
// ranges do not name their objects.
func MessageConcerns(message, namespace string, id object.ID) bool {
	isItsNamespace := id.GroupKind() == object.NamespaceKind && id.Name == namespace
	switch {
	case id.Namespace != "" && id.Namespace != namespace:
		// A mere name would mean an object in the same namespace, so this one has to appear as "namespace/name".
		return strings.Contains(message, id.Namespace+"/"+id.Name) && mentions(message, id)
	case isItsNamespace && strings.Contains(message, "violates PodSecurity"):
		return true
	case id.Kind == "LimitRange" && limitRangeWords.MatchString(message):
		return true
	}
	// The search for the name saves most of the regular expressions of mentions.
	return strings.Contains(message, id.Name) && mentions(message, id)
}

// limitRangeWords match the refusals that a LimitRange causes, or that its defaults resolve.
var limitRangeWords = regexp.MustCompile(`(usage|ratio) per (Container|Pod|PersistentVolumeClaim)|failed quota: \S+ must specify|` +
	`must be (less than or )?equal to \S+ limit|Limit must be set`)

// mentions reports whether a message has the kind of an object, followed by its name. The last word of the
// kind is enough, as in "exceeded quota: shop".
func mentions(message string, id object.ID) bool {
	word := id.Kind[max(strings.LastIndexFunc(id.Kind, unicode.IsUpper), 0):]
	// The kind may be a plural, and have its group, as in `roles.rbac.authorization.k8s.io "reader"`. The name may be
	// quoted, and have its namespace.
	pattern := fmt.Sprintf(`(?i)\b(%s|%s)(e?s)?(\.[a-z0-9.]+)?:?( with name)? ["']?(%s/)?%s($|[^a-z0-9-])`,
		regexp.QuoteMeta(id.Kind), regexp.QuoteMeta(word), regexp.QuoteMeta(id.Namespace), regexp.QuoteMeta(id.Name))
	found, _ := regexp.MatchString(pattern, message)
	return found
}
