package report

import (
	"regexp"

	"github.com/kubewave/terraform-provider-component/internal/threat"
)

// RankedWarning recognises a warning by its title, because the report only gets Terraform's log.
type RankedWarning struct {
	// Phrase is what users look up in the guide "Troubleshooting".
	Phrase string
	Threat threat.Kind
	title  *regexp.Regexp
}

// RankedWarnings lists all warnings about data or an outage, the gravest first.
var RankedWarnings = []RankedWarning{
	{"restore its backup first", threat.LostVolume, regexp.MustCompile(`: restore its backup first$`)},
	{"has been deleted", threat.LostVolume, regexp.MustCompile(`^\d+ PVCs? of component .* been deleted$`)},
	{"no longer mount", threat.LostVolume, regexp.MustCompile(`no longer mount (\d+|their) PVCs?$`)},
	{"does not adopt the moved object", threat.LostVolume, regexp.MustCompile(`does not adopt the moved object$`)},
	{"will be deleted with their data", threat.Deletion, regexp.MustCompile(`will be deleted with (its|their) data$`)},
	{"may be deleted with their data", threat.PossibleDeletion, regexp.MustCompile(`may be deleted with (its|their) data$`)},
	{"may lose data", threat.PossibleDeletion, regexp.MustCompile(`may lose data$`)},
	{"can still delete", threat.FormerTool, regexp.MustCompile(` can still delete `)},
	{"can uninstall", threat.FormerTool, regexp.MustCompile(` can uninstall `)},
	{"will drop their pods", threat.Outage, regexp.MustCompile(`will drop (its|their) pods$`)},
	{"will lose their load balancers", threat.Outage, regexp.MustCompile(`will lose (its|their) load balancers?$`)},
	{"are not expected to start", threat.Outage, regexp.MustCompile(`are not expected to start$`)},
	{"will have no caBundle", threat.Outage, regexp.MustCompile(`will have no caBundle$`)},
}

// ThreatOf returns what the warning with a title says about data or an outage.
func ThreatOf(title string) threat.Kind {
	for _, warning := range RankedWarnings {
		if warning.title.MatchString(title) {
			return warning.Threat
		}
	}
	return threat.None
}
