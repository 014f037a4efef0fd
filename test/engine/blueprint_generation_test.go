package engine_test

import (
	"crypto/sha256"
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/blueprint"
)

func (r *rig) blueprintGeneration() {
	const pin = "'{{ component.Status.LastAttemptedRevision }} {{ component.Status.LastAttemptedDigest }}'"
	b := r.blueprint(saying(pin))
	b.Storage = blueprint.InObject
	wantPin := func(generation int) {
		r.Helper()
		digest := sha256.Sum256(fmt.Appendf(nil, `[{"files":{"deploy/web.yaml":%q}}]`, b.Files["deploy/web.yaml"]))
		r.wantFields(map[string]any{"ConfigMap/web data.text": fmt.Sprintf("generation:%d %x", generation, digest)})
	}
	first := r.mustStore(r.engine, b, nil)
	s := r.story("made", "")
	s.component.Source, s.component.Blueprint = nil, &component.BlueprintRef{Namespace: r.namespace, Name: "web", Digest: first.Digest}
	s.component.SourceRevision = blueprint.VersionName("web", first.Digest)
	// A create has no refresh, so the generation arrives with the second apply.
	_, err := s.apply()
	r.must(err)
	r.compare(s.component.SourceRevision, s.mustApply().Artifact.Revision)
	wantPin(1)
	s.wantNothingToDo()

	// The component keeps the generation of its version, until it uses the new one.
	b.Files = saying(pin + ", other: a")
	second := r.mustStore(r.engine, b, &first.Private)
	s.wantNothingToDo()
	s.component.Blueprint.Digest, s.component.SourceRevision = second.Digest, ""
	s.mustApply()
	wantPin(2)
	s.mustDestroy()
	_, err = r.engine.DeleteBlueprint(r.Context(), b.Identity, *second)
	r.must(err)
}
