package engine_test

import (
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// writingSet returns a StatefulSet that has its PVC at /data.
func writingSet(name, spec string) string {
	return writingTo("data", "/data", workload("StatefulSet", name, spec+"volumeClaimTemplates: ["+volumeClaim+"],"))
}

// writer returns a Deployment that mounts a claim. mount has the fields after "mountPath:".
func writer(name, claim, mount string) string {
	return writingTo("files", mount, mounting(name, claim))
}

// emptyStart says whether the next plan "refuses" pods without their data, "warns" of them, or "passes".
func (s *story) emptyStart() string {
	s.Helper()
	p, err := s.plan()
	if err != nil {
		s.wantError(err, startsEmpty)
		return "refuses"
	}
	if titled(p.Checked.Warnings, claimUnmounted) != "" {
		return "warns"
	}
	return "passes"
}

func TestWhichUpdatesWouldStartPodsWithoutTheirData(t *testing.T) {
	t.Parallel()
	claimWithSpec := func(name, spec string) string {
		return "\n---\n{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: " + name + "}, spec: {" + spec +
			"accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"
	}
	shopOn := func(volume string) string {
		return writingTo("files", "/data", withPodSpec(workload("Deployment", "shop", ""), "volumes: [{name: files, "+volume+"}]"))
	}
	fresh := claimWithSpec("fresh", "")
	clone := "dataSource: {kind: PersistentVolumeClaim, name: uploads}, "
	reader := writer("reader", "manuals", "/data, readOnly: true")

	s := newRig(t).story("c", uploadsClaim+writer("shop", "uploads", "/data")+reader)
	s.create(claimWithSpec("manuals", "") + claimWithSpec("former", "") +
		claimWithSpec("restored", "storageClassName: slow, "+clone) + claimWithSpec("unbound", "storageClassName: slow, "))
	s.mustApply()
	for name, test := range map[string]struct{ manifests, want string }{
		"it gets a new PVC":                     {fresh + writer("shop", "fresh", "/data"), "refuses"},
		"it gets an empty PVC of others":        {writer("shop", "unbound", "/data"), "refuses"},
		"it gets an emptyDir":                   {shopOn("emptyDir: {}"), "refuses"},
		"it gets no volume":                     {workload("Deployment", "shop", ""), "refuses"},
		"it gets a subPath":                     {writer("shop", "uploads", "/data, subPath: files"), "refuses"},
		"its successor gets a subPath":          {writer("next", "uploads", "/data, subPath: files"), "refuses"},
		"it becomes a StatefulSet":              {writingSet("shop", ""), "refuses"},
		"it leaves":                             {"", "warns"},
		"a new workload has another path":       {fresh + writer("next", "fresh", "/cache"), "warns"},
		"a new workload has a ConfigMap there":  {strings.ReplaceAll(shopOn("configMap: {name: settings, optional: true}"), "shop", "next"), "warns"},
		"its successor has no replicas":         {writingSet("next", "replicas: 0, "), "warns"},
		"it returns to a former PVC":            {writer("shop", "former", "/data"), "warns"},
		"it returns to it at another path":      {writer("shop", "former", "/files"), "warns"},
		"it gets a clone":                       {claimWithSpec("fresh", clone) + writer("shop", "fresh", "/data"), "warns"},
		"it gets a PVC that others restore":     {writer("shop", "restored", "/data"), "warns"},
		"another resource may still create it":  {writer("shop", "absent", "/data"), "warns"},
		"it gets another mountPath":             {writer("shop", "uploads", "/files"), "passes"},
		"its successor keeps the PVC":           {writer("next", "uploads", "/data"), "passes"},
		"a further workload has its own folder": {writer("shop", "uploads", "/data") + writer("next", "uploads", "/data, subPath: next"), "passes"},
	} {
		s.write(uploadsClaim + test.manifests + reader)
		s.compare(name+": "+test.want, name+": "+s.emptyStart())
	}

	s.write(uploadsClaim + writer("shop", "uploads", "/data") + workload("Deployment", "reader", ""))
	s.compare("a reader: warns", "a reader: "+s.emptyStart())

	s.write(uploadsClaim + writer("shop", "uploads", "/data, subPath: files") + reader)
	s.wantRefused("PersistentVolumeClaim/NAMESPACE/uploads", "another subPath")
	s.component.Stopped = true
	s.wantSays(s.planWarnings(), "because the subPath changes")
	s.component.Stopped, s.component.SkipSafeguards = false, true
	s.compare("warns", s.emptyStart())
}

func TestTheConsentToEmptyVolumesCountsOnce(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", writingSet("db", "replicas: 2, "))
	s.mustApply()
	volumes := s.volumesByClaim()
	for claim := range volumes {
		s.edit("PersistentVolumeClaim/"+claim, s.asJSON("metadata: {annotations: {helm.sh/resource-policy: keep, "+
			"terraform-provider-component/delete-policy: orphan}}"))
	}

	// The user may not touch PVCs, and needs one command for both replicas.
	s.write(writingSet("next", "replicas: 2, "))
	repair := s.failLists("persistentvolumeclaims", http.StatusForbidden, "User tenant cannot list them")
	s.wantRefused("kubectl annotate statefulset.apps/db -n NAMESPACE --overwrite terraform-provider-component/leave-data=revision-1")
	s.leaveDataAsAdvised()
	s.compare("data-db-0 data-db-1", s.unmountedClaims())
	repair()
	s.mustApply()

	s.write(writingSet("db", "replicas: 2, "))
	s.mustApply()
	s.eventually("the pods have their former volumes", func() bool { return maps.Equal(volumes, s.volumesByClaim()) })

	// The annotation outlives an update of another object.
	s.write(writingSet("third", ""))
	s.leaveDataAsAdvised()
	s.write(writingSet("db", "replicas: 2, "))
	s.wantNothingToDo()
	s.wantNoWarning()
	s.write(settings + writingSet("db", "replicas: 2, "))
	s.mustApply()
	s.write(writingSet("third", ""))
	s.compare("refuses", s.emptyStart())
}

func TestAWorkloadThatLeavesItsDataLosesTheConsent(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", uploadsClaim+writer("shop", "uploads", "/data"))
	s.mustApply()
	s.write(uploadsClaim + writer("shop", "uploads", "/data, subPath: files"))
	s.leaveDataAsAdvised()
	s.wantOmits(s.planWarnings()+s.plannedDetails(), "leave-data")
	s.mustApply()
	s.wantNothingToDo()
	s.wantOmits(canonical(s.field("Deployment.apps/shop", "metadata.annotations")), "leave-data")
}

func TestAPVCTakesTheConsentForADeletedWorkload(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", writingSet("db", ""))
	s.mustApply()
	s.remove("StatefulSet.apps/db")
	s.eventually("the pod is gone", func() bool { return len(s.pods("db")) == 0 })

	s.write(writingSet("next", ""))
	s.wantRefused("kubectl annotate persistentvolumeclaim/data-db-0")
	s.leaveDataAsAdvised()
	s.mustApply()
	s.compare([]string{"data-next-0"}, slices.Collect(maps.Keys(s.volumesByClaim())))
}

func TestAnApplyRefusesTheEmptyVolumeThatItsPlanCouldNotKnow(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", uploadsClaim+writer("shop", "uploads", "/data, subPath: files"))
	s.mustApply()

	s.write(uploadsClaim + writer("shop", "uploads", `/data, subPath: "${LATER}"`))
	s.component.PostBuild, s.component.Unresolved = &component.PostBuild{}, []string{"LATER"}
	s.compare("passes", s.emptyStart())

	s.component.PostBuild, s.component.Unresolved = nil, nil
	for _, manifest := range []string{writer("shop", "uploads", "/data, subPath: other"), writer("shop", "absent", "/data")} {
		s.write(uploadsClaim + manifest)
		s.wire.clear()
		_, err := s.execute(s.Context(), nil)
		s.wantError(err, startsEmpty)
		s.compare(0, len(s.wire.all(request.writesObjects)))
	}
}

func TestAnUnfinishedInstallationMayChangeItsVolumes(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", writingSet("db", "")+failingLater)
	_, err := s.apply()
	s.wantError(err, "check")

	s.prior = nil
	s.write(writingSet("next", ""))
	s.mustApply()
}

func TestATakeoverThatForgetsItsPVCIsRefused(t *testing.T) {
	s := newHelmRelease(t, "helm3", writingSet("db", ""))
	s.must(s.upgrade())
	s.eventually("the pod runs", func() bool { return len(s.volumesByClaim()) == 1 })
	s.importIt()

	s.template(writingSet("next", ""))
	s.leaveDataAsAdvised()
	s.mustApply()
}

func TestAnAdoptionThatForgetsItsPVCIsRefused(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", writer("shop", "data", "/data")+"\n---\n"+volumeClaim)
	s.create(uploadsClaim + writer("shop", "uploads", "/data"))
	s.leaveDataAsAdvised()
	s.mustApply()
}
