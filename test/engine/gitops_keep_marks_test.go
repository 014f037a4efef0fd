package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

const (
	keptByFlux   = "kustomize.toolkit.fluxcd.io/prune: disabled"
	keptByArgoCD = "argocd.argoproj.io/sync-options: Prune=false"
)

func TestWhatOtherToolsKeepStays(t *testing.T) {
	t.Parallel()
	for name, metadata := range map[string]string{
		"Helm":               "annotations: {" + keptByHelm + "}",
		"Argo CD in a prune": "annotations: {" + keptByArgoCD + "}",
		"Argo CD at the end": "annotations: {argocd.argoproj.io/sync-options: 'A=b,Delete=false'}",
		"a label of Flux":    "labels: {" + keptByFlux + "}",
		"Flux ignores it":    "annotations: {kustomize.toolkit.fluxcd.io/ssa: Ignore}",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			last := releasedMaps("last, "+metadata, "unmarked") + "---\n" + claimWith(metadata)
			s := newRig(t).story("c", releasedMaps("pruned, "+metadata, "old")+last)
			s.mustApply()
			s.awaitBound("data")

			s.write(last)
			s.compare([]string{s.place("ConfigMap/NAMESPACE/old")}, s.mustPlan().Preview.Change().Deleted)
			s.wantSays(s.planWarnings(), "will stay in the cluster", "ConfigMap/NAMESPACE/pruned")
			s.wantNoGitOpsWarning()
			s.mustApply()

			// The option Prune only counts in a destroy if data is at stake.
			keepsLast, staying := true, "2 objects"
			if name == "Argo CD in a prune" {
				keepsLast, staying = false, "1 object"
			}
			s.wantSays(s.deletionWarnings(), staying+" of component NAMESPACE/c will stay in the cluster")
			s.mustDestroy()
			s.wantExisting(keepsLast, "ConfigMap/last")
			s.wantExisting(true, "ConfigMap/pruned", "PersistentVolumeClaim/data")
			s.wantExisting(false, "ConfigMap/old", "ConfigMap/unmarked")
		})
	}
}

func TestAKeepMarkByHandOutlivesUpdates(t *testing.T) {
	t.Parallel()
	version := func(value string) string { return annotatedMap("flux", "", value) + annotatedMap("argo", "", value) }
	s := newRig(t).story("c", version("one")+settings)
	s.mustApply()
	s.editAs("kubectl-annotate", "ConfigMap/flux", s.asJSON("metadata: {annotations: {"+keptByFlux+"}}"))
	s.editAs("kubectl-annotate", "ConfigMap/argo", s.asJSON("metadata: {annotations: {"+keptByArgoCD+"}}"))
	s.wantNothingToDo()

	s.write(version("two") + settings)
	s.wantNoWarning()
	s.mustApply()
	s.write(annotatedMap("argo", "", "two") + settings)
	s.mustApply()
	s.mustDestroy()
	s.wantExisting(true, "ConfigMap/flux", "ConfigMap/argo")
	s.wantExisting(false, "ConfigMap/settings")
}

func TestOurOwnAnnotationsBeatAKeepMark(t *testing.T) {
	t.Parallel()
	const ours = keptByFlux + ", terraform-provider-component/"
	s := newRig(t).story("c", settings)
	s.create(annotatedMap("dns", keptByFlux, "theirs"))
	// A mark that somebody has set by hand would still protect the object.
	s.rig.apply("kustomize-controller", annotatedMap("absent", keptByFlux, "v"))
	s.write(annotatedMap("deleted", ours+"delete-policy: delete", "v") + annotatedMap("purged", ours+"purge-order: '0'", "v") +
		annotatedMap("unmarked", keptByFlux, "v") + configPatch("", "k: ours"))
	s.mustApply()
	s.wantExisting(false, "ConfigMap/purged")

	s.write(annotatedMap("absent", ours+"reconcile-policy: absent", "v") + annotatedMap("unmarked", "", "v"))
	s.mustApply()
	s.wantExisting(false, "ConfigMap/deleted", "ConfigMap/absent")
	s.wantFields(map[string]any{"ConfigMap/dns data.k": "theirs"})
	s.mustDestroy()
	s.wantExisting(false, "ConfigMap/unmarked")
}

func TestAKeepMarkSetByHandProtectsAnObjectThatMustBeAbsent(t *testing.T) {
	t.Parallel()
	const absent = "terraform-provider-component/reconcile-policy: absent, terraform-provider-component/delete-policy: delete"
	s := newRig(t).story("c", annotatedMap("old", absent, "v")+settings)
	s.rig.apply("kubectl-annotate", annotatedMap("old", keptByFlux, "v"))
	_, err := s.apply()
	s.oneError(err, "ConfigMap/NAMESPACE/old", "remove the annotation that protects the live object")
	s.wantExisting(true, "ConfigMap/old")

	s.edit("ConfigMap/old", `{"metadata":{"annotations":{"kustomize.toolkit.fluxcd.io/prune":null}}}`)
	s.engine = s.anotherProcess()
	s.mustApply()
	s.wantExisting(false, "ConfigMap/old")
}

func TestHooksIgnoreTheKeepMarksOfFluxAndArgoCD(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", annotatedMap("install", keptByArgoCD+", helm.sh/hook: pre-install", "v")+
		annotatedMap("last", keptByFlux+", helm.sh/hook: pre-delete", "v")+annotatedMap("regular", keptByFlux, "v"))
	s.mustApply()
	s.mustDestroy()
	s.wantExisting(false, "ConfigMap/install", "ConfigMap/last")
	s.wantExisting(true, "ConfigMap/regular")
}

// Prune=false alone lets Argo CD delete an object together with its Application.
func TestAKeepMarkNeverDeletesWhatStaysWithoutIt(t *testing.T) {
	t.Parallel()
	marked := claimWith("annotations: {" + keptByArgoCD + "}")
	for name, prepare := range map[string]func(*story){
		"an adopted PVC":        func(s *story) { s.create(volumeClaim) },
		"an orphaned component": func(s *story) { s.component.Defaults.Delete = component.DeleteOrphan },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", marked)
			prepare(s)
			s.mustApply()
			s.mustDestroy()
			s.wantExisting(true, "PersistentVolumeClaim/data")
		})
	}
}

func TestAKeepMarkProtectsTheClaimOfAStatefulSet(t *testing.T) {
	t.Parallel()
	const claim = "PersistentVolumeClaim/data-db-0"
	s := newRig(t).story("c", dbWith(deletesWithSet))
	s.mustApply()
	s.awaitOwner("data-db-0")
	s.edit(claim, s.asJSON("metadata: {annotations: {"+keptByFlux+"}}"))
	s.mustDestroy()
	s.wantExisting(true, claim)
	s.compare(0, len(s.mustLive(claim).GetOwnerReferences()))
}

// storePolicyDelete makes record and state say delete for all objects, as a provider does that ignores keep marks.
func (s *story) storePolicyDelete() {
	s.Helper()
	store := record.NewStore(s.others, s.namespace, s.component.Name)
	rec, err := store.Load(s.Context())
	s.must(err)
	reset := func(traits *record.Traits) {
		traits.DeletePolicy = component.DeleteDelete
		traits.DeleteExplicit = false
	}
	for i := range rec.Inventory {
		reset(&rec.Inventory[i].Traits)
	}
	for i := range s.prior.Private.Inventory {
		reset(&s.prior.Private.Inventory[i].Traits)
	}
	s.must(store.Save(s.Context(), rec))
}

func TestAKeepMarkCountsRightAfterAnUpgradeOfTheProvider(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", settings+"---\n"+claimWith("annotations: {"+keptByFlux+"}")+hookJob("migrate", "pre-upgrade", ""))
	s.mustApply()
	s.awaitBound("data")
	s.storePolicyDelete()

	// Terraform plans the deletion of a removed block without a refresh.
	said := s.deletionWarnings()
	s.wantSays(said, "will stay in the cluster", "PersistentVolumeClaim/NAMESPACE/data")
	s.compare(1, strings.Count(said, "PersistentVolumeClaim/"))

	s.wantNothingToDo()
	s.storePolicyDelete()
	s.mustDestroy()
	s.wantExisting(true, "PersistentVolumeClaim/data")
	s.wantExisting(false, "ConfigMap/settings")
}
