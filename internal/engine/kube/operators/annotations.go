package operators

import (
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"
)

// annotationsInPods are the kinds whose annotations an operator copies into a pod template.
var annotationsInPods = []schema.GroupKind{
	{Group: "gateway.networking.k8s.io", Kind: "Gateway"},       // Istio
	{Group: "opentelemetry.io", Kind: "OpenTelemetryCollector"}, // OpenTelemetry
}

// CopiesAnnotationsToPods reports whether changing an annotation on an object of a kind restarts pods.
func CopiesAnnotationsToPods(kind schema.GroupKind) bool {
	return slices.Contains(annotationsInPods, kind)
}
