package takeover

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/display"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/release"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/helm"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// helmHistory is the history of a Helm release, with the objects of its revisions.
type helmHistory struct {
	*release.History
	// component stands in for the configuration, with the namespace of the release as its target.
	component component.Component
	// revisions begin with the newest.
	revisions []*helmRevision
}

// helmRevision has the objects of a revision as a plan shows them: without the namespaces that only the cluster
// knows.
type helmRevision struct {
	rendered *desired.Rendered
	planned  preview.Planned
	// deployed means that Helm has deployed this revision last.
	deployed bool
}

// readHistory parses the manifests of a release. Only those of the newest revision must be readable.
func readHistory(s *session.Access, id component.Identity, found *release.History) (*helmHistory, error) {
	h := &helmHistory{
		History: found,
		component: component.Component{
			Namespace: id.Namespace,
			Name:      id.Name,
			Content: component.Content{
				TargetNamespace: found.Namespace,
				Defaults:        component.Defaults{Delete: component.DeleteDelete},
			},
		},
	}

	for _, r := range append([]*release.Release{found.Release}, found.Earlier...) {
		revision, err := h.readRevision(s, r)
		if err == nil {
			h.revisions = append(h.revisions, revision)
		} else if r == found.Release {
			return nil, err
		}
	}
	return h, nil
}

// isInstall reports whether the newest revision counts as an installation. A later revision than the first does,
// too, if none has succeeded yet.
func (h *helmHistory) isInstall() bool { return !h.WasDeployed || h.Revision == 1 }

// readRevision returns the objects of one revision. It ignores violations of the rules for components, which
// the plan reports for the chart.
func (h *helmHistory) readRevision(s *session.Access, r *release.Release) (*helmRevision, error) {
	output, err := helm.StoredRelease{
		Chart:    r.Chart,
		Version:  r.ChartVersion,
		Manifest: r.Manifest,
		Hooks:    r.Hooks,
		CRDs:     r.CRDs,
	}.Render(spec.Input{
		Release: spec.Release{
			Name:      h.Name,
			Namespace: h.Namespace,
			Revision:  r.Revision,
			IsInstall: h.isInstall(),
		},
		AnnotationPrefix: s.Options.AnnotationPrefix,
	})
	// With an output, err is only about single manifests, and the others can still be used.
	if output == nil {
		return nil, fault.ComponentErrorf("The Helm release cannot be read", "Release %s: %w", r, err)
	}

	// Flux adds labels that the chart does not render. They would look like a change of each object.
	for _, manifest := range output.All() {
		release.DropFluxLabels(manifest.Object)
	}

	rendered, _ := desired.FromManifests(s, h.component, output)
	// As for the chart, the replicas of a workload are ignored if the release has an autoscaler for it.
	rendered = rendered.WithAutoscalers(h.component.ObjectNamespace())

	planned, err := preview.ValuesOf(rendered, int64(r.Revision), nil, display.Masker{Key: h.Key})
	return &helmRevision{rendered: rendered, planned: planned, deployed: r.DeployedUntilTakeover()}, err
}

// wants returns the objects and hooks of all revisions.
func (h *helmHistory) wants() []*component.Want {
	var wants []*component.Want
	for _, revision := range h.revisions {
		wants = append(wants, revision.rendered.Wants...)
		for _, hook := range revision.rendered.Hooks {
			wants = append(wants, hook.Want)
		}
	}
	return wants
}

// deployedManifests returns the regular objects of the revision that was deployed last, by key. It adds those that
// only the unfinished revisions after it have. If no revision is deployed, the oldest manifest of an object counts.
func (h *helmHistory) deployedManifests() map[string]*unstructured.Unstructured {
	manifests := map[string]*unstructured.Unstructured{}
	for _, revision := range h.revisions {
		for _, want := range revision.rendered.Wants {
			if want.Hook == nil {
				manifests[want.Key] = want.Object
			}
		}
		if revision.deployed {
			break
		}
	}
	return manifests
}

// keysInCRDFolder says for each key whether the newest revision with that object has it in the folder crds/.
func (h *helmHistory) keysInCRDFolder() map[string]bool {
	inFolder := map[string]bool{}
	// The oldest revision comes first, so that newer ones overwrite its answer.
	for _, want := range slices.Backward(h.wants()) {
		inFolder[want.Key] = want.Origin.Folder == object.ChartCRDs
	}
	return inFolder
}

// noteSecrets keeps the secrets in the Secrets of all revisions out of messages. It returns a redactor for them and
// for all values, because Helm does not say which values are sensitive.
func (h *helmHistory) noteSecrets(s *session.Access) *redact.Redactor {
	hidden := redact.New()
	// Every message prints these two names, so they stay readable even if a value equals one of them.
	hidden.Allow(h.component.Namespace, h.component.Name)
	hidden.AddChoices(h.Values)
	for _, earlier := range h.Earlier {
		hidden.AddChoices(earlier.Values)
	}

	// SecretsIn guesses what is secret. It needs the keys of the objects to rule out their names, such as the host of
	// a Service.
	var keys []string
	for _, revision := range h.revisions {
		keys = append(keys, revision.planned.Keys()...)
	}
	for _, want := range h.wants() {
		texts := object.SecretsIn(want.Object, keys)
		hidden.AddChoices(texts)
		s.Secrets.AddChoices(texts)
	}
	return hidden
}
