package engine_test

import (
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// unmountedClaims returns the names of the claims that the next plan says the pods will lose.
func (s *story) unmountedClaims() string {
	s.Helper()
	var names []string
	said := titled(s.mustPlan().Checked.Warnings, claimUnmounted)
	for _, found := range regexp.MustCompile(`PersistentVolumeClaim/\S+/(\S+)`).FindAllStringSubmatch(said, -1) {
		names = append(names, found[1])
	}
	return strings.Join(names, " ")
}

func TestAPlanNamesTheClaimsThatAStatefulSetLeavesBehind(t *testing.T) {
	t.Parallel()
	const both = "data-db-0 data-db-1"
	sibling, set := workload("StatefulSet", "cache", "")+nightlyDump("data-db-0"), dbWith("replicas: 2,")
	recreated := strings.Replace(set, "name: db}", "name: db, annotations: {terraform-provider-component/update-policy: recreate}}", 1)
	s := newRig(t).story("c", set+sibling)
	s.mustApply()
	for name, test := range map[string]struct{ manifests, want string }{
		"it gets another name":           {setWithClaims("primary"), both},
		"its successor has no claim":     {workload("StatefulSet", "primary", ""), both},
		"its template gets another name": {strings.Replace(recreated, "name: data", "name: storage", 1), both},
		"a Deployment reads one of them": {mounting("db", "data-db-0, readOnly: true"), "data-db-1"},
		"it gets fewer replicas":         {dbWith("replicas: 1,"), ""},
		"it stops":                       {dbWith("replicas: 0,"), ""},
		"it simply leaves":               {"", both},
		"it becomes a Deployment":        {workload("Deployment", "db", ""), both},
	} {
		s.write(test.manifests + sibling)
		s.compare(name+": "+test.want, name+": "+s.unmountedClaims())
	}

	s.write(setWithClaims("primary") + sibling)
	s.component.Defaults.Delete = component.DeleteOrphan
	s.compare(both, s.unmountedClaims())
	s.write(sibling) // The first of two runs that move it to another component.
	s.compare("", s.unmountedClaims())
	s.write(setWithClaims("primary") + sibling)
	s.component.Defaults.Delete = component.DeleteDelete
	repair := s.failLists("persistentvolumeclaims", http.StatusForbidden, "User tenant cannot list them")
	s.compare(both, s.unmountedClaims())
	repair()

	s.write(setWithClaims("primary") + sibling + failingLater)
	_, err := s.apply()
	s.wantError(err, "check")
	s.write(sibling)
	s.compare(both+" data-primary-0", s.unmountedClaims())
	s.write(setWithClaims("primary") + sibling)
	s.compare(both, s.unmountedClaims())
	s.mustApply()
	s.eventually("the former pods are gone", func() bool { return len(s.pods("db")) == 0 })
	s.compare([]string{"data-primary-0"}, slices.Collect(maps.Keys(s.volumesByClaim())))
}

func TestAPlanNamesOnlyUnmountedClaimsThatKeepData(t *testing.T) {
	t.Parallel()
	bare := withPodSpec(workload("Deployment", "shop", ""), "volumes: [{name: files, emptyDir: {}}]")
	absent := withPodSpec(workload("Deployment", "idle", "replicas: 0,"), claimVolume("absent"))
	s := newRig(t).story("c", deletable(uploadsClaim)+mounting("shop", "uploads")+absent)
	s.mustApply()
	s.write(uploadsClaim + bare + workload("Deployment", "idle", "replicas: 0,"))
	s.compare("uploads", s.unmountedClaims())
	s.write(uploadsClaim + mounting("renamed", "uploads"))
	s.compare("", s.unmountedClaims())
	s.write(bare)
	s.compare("", s.unmountedClaims())
	s.wantSays(s.planWarnings(), "will be deleted with its data")

	s.write(uploadsClaim + mounting("shop", `"${LATER}"`))
	s.component.PostBuild, s.component.Unresolved = &component.PostBuild{}, []string{"LATER"}
	s.compare("", s.unmountedClaims())
	s.write(uploadsClaim + strings.Replace(mounting("shop", "other"), "registry.example/app:1", `"${LATER}"`, 1))
	s.compare("uploads", s.unmountedClaims())
}

// The manifest never has the volume. The warning must agree with what the update does to it.
func TestAPlanKnowsWhetherTheVolumeOfOthersStays(t *testing.T) {
	t.Parallel()
	for manager, lost := range map[string]string{"kubectl-edit": "uploads", "backup-operator": ""} {
		t.Run(manager, func(t *testing.T) {
			t.Parallel()
			const shop = "Deployment.apps/shop"
			s := newRig(t).story("c", workload("Deployment", "shop", ""))
			s.create(uploadsClaim)
			s.mustApply()
			s.editAs(manager, shop, s.asJSON("spec: {template: {spec: {"+claimVolume("uploads")+"}}}"))
			s.write(workload("Deployment", "shop", "replicas: 2,"))
			s.compare(lost, s.unmountedClaims())
			s.mustApply()
			s.compare(lost != "", s.field(shop, "spec.template.spec.volumes") == nil)
		})
	}
}

func TestATakeoverNamesTheClaimsThatItLeavesBehind(t *testing.T) {
	s := newHelmRelease(t, "helm3", setWithClaims("db"))
	s.must(s.upgrade())
	s.eventually("the pod runs", func() bool { return len(s.volumesByClaim()) == 1 })
	s.importIt()
	s.compare("", s.unmountedClaims())
	s.template(setWithClaims("primary"))
	s.compare("data-db-0", s.unmountedClaims())
}

func TestAnAdoptionNamesTheClaimThatItLeavesBehind(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", mounting("shop", "uploads"))
	s.create(uploadsClaim + mounting("shop", "uploads"))
	s.compare("", s.unmountedClaims())
	s.write(mounting("shop", "data") + "\n---\n" + volumeClaim)
	s.compare("uploads", s.unmountedClaims())
}

func TestAWorkloadThatMovesLeavesNoClaimBehind(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	from := r.story("from", setWithClaims("db"))
	from.mustApply()
	volume := r.volumeOfClaim("data-db-0")
	from.write(setWithClaims("cache"))
	r.compare("data-db-0", from.unmountedClaims())

	to := r.story("to", setWithClaims("db"))
	to.component.Defaults.Adoption = component.AdoptAlways
	run(t, from, to)
	r.compare("", to.unmountedClaims())
	r.compare("", from.unmountedClaims())
	to.mustApply()
	from.mustApply()
	r.compare(volume, r.volumesByClaim()["data-db-0"])
}

func TestAPlanNamesAnUnmountedClaimOnce(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", dbWith("replicas: 2,"))
	s.mustApply()
	s.write(settings)
	s.compare("data-db-0 data-db-1", s.unmountedClaims())
	s.wantOmits(s.planWarnings(), "will stay")

	// No pod loses the claim of a former replica, so only the other warning covers it.
	s.write(dbWith("replicas: 1,"))
	s.mustApply()
	s.write(settings)
	s.compare("data-db-0", s.unmountedClaims())
	s.wantSays(s.planWarnings(), "will stay", "data-db-0")
}

func TestDeletedDataComesBeforeHarmlessWarnings(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", deletable(dbWith(deletesWithSet))+workload("Deployment", "web", "strategy: {rollingUpdate: {maxSurge: 50%}},"))
	s.mustApply()
	s.write(workload("Deployment", "web", ""))
	warnings := s.mustPlan().Checked.Warnings
	s.wantSays(text(warnings[:1]), "will be deleted with its data", "data-db-0")
	s.wantSays(text(warnings[1:]), "maxSurge")
}
