package object

// The annotations that Helm puts on the objects of a release (Helm 3.2 and later). Hooks and the objects of crds/
// have none.
const (
	ReleaseNameAnnotation      = "meta.helm.sh/release-name"
	ReleaseNamespaceAnnotation = "meta.helm.sh/release-namespace"
)
