package notice

import "github.com/kubewave/terraform-provider-component/internal/engine/kube/object"

var topicMustBeAbsent = &topic{
	title:    "Component {component} will delete {n} {object|objects} that must be absent",
	closing:  " The manifests have the annotation PREFIX/reconcile-policy: absent.",
	complete: true,
}

// Unwanted announces the deletion of an object with the reconcile policy absent.
func Unwanted(id object.ID, prefix string) []Notice {
	return withPrefix(prefix, noticeOf(topicMustBeAbsent, " "+id.String()))
}

// UnwantedStays says that an object with the reconcile policy absent outlives this apply.
func UnwantedStays(id object.ID) []Notice {
	return noticeOf(topicStays, " "+id.String()+"   it may contain data, so the next plan announces its deletion")
}
