package component

import "slices"

// AskedAPIs are the API versions that templates have asked for, as with .Capabilities.APIVersions.Has. Whether the
// cluster serves any others cannot change their objects.
type AskedAPIs struct {
	// Names are sorted. Templates can compute them, also from secrets.
	Names []string `json:"names,omitempty"`
	// All means that templates have also used the list of API versions as a whole.
	All bool `json:"all,omitempty"`
}

// Includes reports whether the objects can depend on an API version.
func (a AskedAPIs) Includes(api string) bool { return a.All || slices.Contains(a.Names, api) }

// Among returns those of apis on which the objects can depend. With All, they keep their order, which templates can
// see. Otherwise they are sorted.
func (a AskedAPIs) Among(apis []string) []string {
	if a.All {
		return slices.Clone(apis)
	}

	var among []string
	for _, name := range a.Names {
		if slices.Contains(apis, name) {
			among = append(among, name)
		}
	}
	return among
}

// SameIn reports whether the templates get the same answers from two lists of served API versions.
func (a AskedAPIs) SameIn(one, other []string) bool {
	return slices.Equal(a.Among(one), a.Among(other))
}

// Union returns the API versions that either rendering has asked for.
func (a AskedAPIs) Union(other AskedAPIs) AskedAPIs {
	names := slices.Concat(a.Names, other.Names)
	slices.Sort(names)
	return AskedAPIs{Names: slices.Compact(names), All: a.All || other.All}
}
