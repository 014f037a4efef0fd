package operators

import "k8s.io/apimachinery/pkg/runtime/schema"

// EmptyMaps says what an operator makes of maps that have only empty values.
type EmptyMaps struct {
	// Dropped are patterns of JSON pointers to the maps that the operator removes. It also drops each false in them.
	Dropped []string
	// KeptFalse are patterns for the fields in these maps where false differs from a missing value, and stays.
	KeptFalse []string
	// Switches are the names of the maps that turn something on just by existing.
	Switches []string
}

var emptyMaps = map[schema.GroupKind]EmptyMaps{
	{Group: "argoproj.io", Kind: "Application"}: {
		Dropped: []string{
			"/spec/source/directory", "/spec/source/helm", "/spec/source/kustomize",
			"/spec/sources/*/directory", "/spec/sources/*/helm", "/spec/sources/*/kustomize", "/spec/syncPolicy",
		},
		KeptFalse: []string{"/spec/syncPolicy/automated/enabled", "/spec/source/helm/valuesObject", "/spec/sources/*/helm/valuesObject"},
		Switches:  []string{"automated"},
	},
}

// EmptyMapsOf returns what is known about the empty maps of a kind.
func EmptyMapsOf(kind schema.GroupKind) EmptyMaps { return emptyMaps[kind] }
