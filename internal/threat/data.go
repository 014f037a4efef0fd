package threat

// HoldsData reports whether the objects of a kind are data themselves, or contain objects of others. An update deletes
// them only on request, and plans and reports name their loss.
func HoldsData(group, kind string) bool {
	switch group {
	case "":
		return kind == "PersistentVolumeClaim" || kind == "PersistentVolume" || kind == "Namespace"
	case "apiextensions.k8s.io":
		return kind == "CustomResourceDefinition"
	}
	return false
}
