package overview

import "regexp"

// Threat is what a warning says about data or an outage. It approves no deletion.
type Threat int

// The threats.
const (
	ThreatNone Threat = iota
	// ThreatLostVolume means that pods lose data which the apply does not delete itself.
	ThreatLostVolume
	ThreatDeletion
	ThreatPossibleDeletion
	// ThreatFormerTool means that another tool can delete the objects. A correct move gets such a warning, too.
	ThreatFormerTool
	// ThreatOutage means that clients lose the application. A typo in a selector must not rank below a short restart.
	ThreatOutage
)

// RankedWarning recognises a warning by its title, because the report only gets Terraform's log.
type RankedWarning struct {
	// Phrase is what users look up in the guide "Troubleshooting".
	Phrase string
	Threat Threat
	title  *regexp.Regexp
}

// RankedWarnings lists all warnings about data or an outage.
var RankedWarnings = []RankedWarning{
	{"restore its backup first", ThreatLostVolume, regexp.MustCompile(`: restore its backup first$`)},
	{"has been deleted", ThreatLostVolume, regexp.MustCompile(`^\d+ PVCs? of component .* been deleted$`)},
	{"no longer mount", ThreatLostVolume, regexp.MustCompile(`no longer mount (\d+|their) PVCs?$`)},
	{"does not adopt the moved object", ThreatLostVolume, regexp.MustCompile(`does not adopt the moved object$`)},
	{"will be deleted with their data", ThreatDeletion, regexp.MustCompile(`will be deleted with (its|their) data$`)},
	{"may be deleted with their data", ThreatPossibleDeletion, regexp.MustCompile(`may be deleted with (its|their) data$`)},
	{"may lose data", ThreatPossibleDeletion, regexp.MustCompile(`may lose data$`)},
	{"can still delete", ThreatFormerTool, regexp.MustCompile(` can still delete `)},
	{"can uninstall", ThreatFormerTool, regexp.MustCompile(` can uninstall `)},
	{"will drop their pods", ThreatOutage, regexp.MustCompile(`will drop (its|their) pods$`)},
	{"will lose their load balancers", ThreatOutage, regexp.MustCompile(`will lose (its|their) load balancers?$`)},
	{"are not expected to start", ThreatOutage, regexp.MustCompile(`are not expected to start$`)},
	{"will have no caBundle", ThreatOutage, regexp.MustCompile(`will have no caBundle$`)},
}

// ThreatOf returns what the warning with a title says about data or an outage.
func ThreatOf(title string) Threat {
	for _, warning := range RankedWarnings {
		if warning.title.MatchString(title) {
			return warning.Threat
		}
	}
	return ThreatNone
}

// WarnsOfLostVolumes reports whether a title has [ThreatLostVolume]. Plans print such warnings first.
func WarnsOfLostVolumes(title string) bool { return ThreatOf(title) == ThreatLostVolume }
