package engine_test

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// sparing says in which ways an operation leaves a bystander alone. None gets a write or a dry run.
type sparing int

const (
	// unnoticed is in no backup, and no warning or error names it.
	unnoticed sparing = iota
	// unreached is in a wave that the update never begins. Only the plan and the backup may have it.
	unreached
	// reported is in no backup, but messages may say that it stays.
	reported
)

// spare makes existing objects bystanders in all further plans, applies and destroys of the story.
func (s *story) spare(how sparing, ids ...string) {
	s.Helper()
	if s.bystanders == nil {
		s.bystanders = map[object.ID]sparing{}
	}
	for _, id := range ids {
		s.bystanders[object.IDOf(s.mustLive(id))] = how
	}
}

// involve ends the role of some bystanders.
func (s *story) involve(ids ...string) {
	s.Helper()
	for _, id := range ids {
		delete(s.bystanders, object.IDOf(s.named(id)))
	}
}

// wantSpared checks the bystanders after an apply or a destroy. said are its warnings and errors.
func (s *story) wantSpared(op operation, said string) {
	s.Helper()
	for id, how := range s.bystanders {
		for _, w := range slices.Concat(op.objects, op.dryRuns) {
			if w.isFor(id) {
				s.Errorf("the bystander %s gets the request %s", id, w.request)
			}
		}
		for _, backup := range op.backups {
			if how != unreached && backup.content.Has(id.String()) {
				s.Errorf("the backup has the bystander %s", id)
			}
		}
		if how != reported && namesObject(said, id) {
			s.Errorf("a message names the bystander %s:\n%s", id, said)
		}
		if how != unreached {
			s.wantSameEntry(op, id)
		}
	}
}

// wantSameEntry checks that no save of the record marks a bystander as due. After a kill, the next apply would write it.
func (s *story) wantSameEntry(op operation, id object.ID) {
	s.Helper()
	for _, save := range op.records {
		first := op.records[0].content.Find(id)
		item := save.content.Find(id)
		if first != nil && first.Digest != "" && item != nil && item.Digest != first.Digest {
			s.Errorf("the record changes the digest of the bystander %s to %q", id, item.Digest)
		}
	}
}

// wantUnnamedInPlan checks the warnings of a plan.
func (s *story) wantUnnamedInPlan(said string) {
	s.Helper()
	for id, how := range s.bystanders {
		if how == unnoticed && namesObject(said, id) {
			s.Errorf("the plan names the bystander %s:\n%s", id, said)
		}
	}
}

// namesObject reports whether a text has an object's ID, with or without its group and namespace.
func namesObject(said string, id object.ID) bool {
	pattern := `\b` + id.Kind + `(\.[a-z0-9.]+)?/(` + id.Namespace + `/)?` + regexp.QuoteMeta(id.Name) + `($|[^-/\w])`
	return regexp.MustCompile(pattern).MatchString(said)
}

// spareSimilarClaims creates PVCs that only look like those of the StatefulSet db. The first is that of a StatefulSet db-1.
func (s *story) spareSimilarClaims() {
	s.Helper()
	for _, name := range []string{"data-db-1-0", "data-db-01", "data-db", "logs-db-1", "data-other-db-1"} {
		// Without a class, the PVC needs no volume.
		s.create(strings.Replace(claimOfClass(`""`, "1Gi"), "name: data", "name: "+name+", labels: {app: db, bystander: pvc}", 1))
		s.spare(unnoticed, "PersistentVolumeClaim/"+name)
	}
}

// crowd is a story among the bystanders that any operation has to spare. Some resemble the ConfigMap settings, or the
// PVCs of the StatefulSet db.
type crowd struct{ *story }

const (
	calmWorkload = "Deployment.apps/calm"
	calmSecret   = "Secret/calm"
	theirSecret  = "Secret/theirs"
)

// calmObjects are the bystanders in the manifests: two that never change, and a Secret that others have created first.
var calmObjects = pods("calm", 1) + "\n---\n{apiVersion: v1, kind: Secret, metadata: {name: calm}, stringData: {k: unchanged}}\n---\n" +
	withReconcilePolicy("if-absent", "{apiVersion: v1, kind: Secret, metadata: {name: theirs}}") + "\n---\n"

// newCrowd applies the first manifests of a component, which need the ConfigMap settings.
func (r *rig) newCrowd(manifests string) crowd {
	r.Helper()
	c := crowd{r.story("c", "").withinReapplyInterval()}

	// The name of its record begins with that of ours. With a wire of its own, it does not count as a part of our run.
	apart := *r
	apart.wire = &wire{}
	_, err := apart.story("c-2", configMap("settings-2")).apply()
	r.must(err)
	r.create("{apiVersion: v1, kind: Secret, metadata: {name: theirs}, stringData: {k: theirs}}")
	r.create("{apiVersion: v1, kind: Secret, metadata: {name: settings}}")
	c.spare(unnoticed, "ConfigMap/settings-2", "Secret/component.c-2", theirSecret, "Secret/settings")
	c.spareSimilarClaims()

	c.write(manifests)
	c.mustApply()

	// A controller copies the ownership labels to an object that it derives.
	r.create(configMap("settings-copy"))
	r.editAs("controller", "ConfigMap/settings-copy", canonical(map[string]any{"metadata": map[string]any{
		"labels":      r.field("ConfigMap/settings", "metadata.labels"),
		"annotations": r.field("ConfigMap/settings", "metadata.annotations"),
	}}))
	c.spare(unnoticed, "ConfigMap/settings-copy", calmWorkload, calmSecret)
	return c
}

// write replaces the manifests, except those of the bystanders.
func (c crowd) write(manifests string) { c.story.write(calmObjects + manifests) }

// loseToArgoCD lets Argo CD deploy a Secret or a ConfigMap, which its controller writes before and after that.
func (c crowd) loseToArgoCD(id string) {
	c.Helper()
	c.rig.apply("controller", loginMap)
	c.seal(id)
	c.editAs("argocd-controller", id, `{"metadata": {"labels": {"deployed": "yes"}}}`)

	// The times of field managers have whole seconds.
	deployed := time.Now().Unix()
	c.eventually("the next second begins", func() bool { return time.Now().Unix() > deployed })
	c.editAs("controller", id, `{"metadata": {"annotations": {"synced": "yes"}}}`)
	c.spare(reported, id)
}
