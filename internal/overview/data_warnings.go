package overview

import "regexp"

// Threat is what a warning says about data. It approves no deletion.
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
)

// DataWarning recognises a warning by its title, because the report only gets Terraform's log.
type DataWarning struct {
	// Phrase is what users look up in the guide "Troubleshooting".
	Phrase string
	threat Threat
	title  *regexp.Regexp
}

// DataWarnings lists all warnings that say that data is at risk.
var DataWarnings = []DataWarning{
	{"has been deleted", ThreatLostVolume, regexp.MustCompile(`^\d+ PVCs? of component .* been deleted$`)},
	{"no longer mount", ThreatLostVolume, regexp.MustCompile(`no longer mount (\d+|their) PVCs?$`)},
	{"does not adopt the moved object", ThreatLostVolume, regexp.MustCompile(`does not adopt the moved object$`)},
	{"will be deleted with their data", ThreatDeletion, regexp.MustCompile(`will be deleted with (its|their) data$`)},
	{"may be deleted with their data", ThreatPossibleDeletion, regexp.MustCompile(`may be deleted with (its|their) data$`)},
	{"may lose data", ThreatPossibleDeletion, regexp.MustCompile(`may lose data$`)},
	{"can still delete", ThreatFormerTool, regexp.MustCompile(` can still delete `)},
	{"can uninstall", ThreatFormerTool, regexp.MustCompile(` can uninstall `)},
}

// ThreatOf returns what the warning with a title says about data.
func ThreatOf(title string) Threat {
	for _, warning := range DataWarnings {
		if warning.title.MatchString(title) {
			return warning.threat
		}
	}
	return ThreatNone
}

// WarnsOfLostVolumes reports whether a title has [ThreatLostVolume]. Plans print such warnings first.
func WarnsOfLostVolumes(title string) bool { return ThreatOf(title) == ThreatLostVolume }
