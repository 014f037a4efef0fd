package overview

import "regexp"

var lostVolumesTitle = regexp.MustCompile(`^\d+ PVCs? of component .* been deleted$|no longer mount (\d+|their) PVCs?$`)

// WarnsOfLostVolumes reports whether the title of a warning says that pods lose data which the apply does not delete
// itself. Plans print such warnings first, and the report ranks them with deleted data.
func WarnsOfLostVolumes(title string) bool { return lostVolumesTitle.MatchString(title) }
