package engine_test

import (
	"encoding/base64"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

func TestTheRefusalOfAStatefulSetNamesTheField(t *testing.T) {
	t.Parallel()
	const claims = "volumeClaimTemplates: [{metadata: {name: data, labels: {chart: one}}, " +
		"spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1024Mi}}}}], "
	database := strings.Replace(troubledWorkload("StatefulSet", ""), "spec: {", "spec: {replicas: 0, serviceName: db, "+claims, 1)
	s := newRig(t).story("c", database)
	s.mustApply()
	for _, c := range []struct{ from, to, says string }{
		{claims, "", "(.spec.volumeClaimTemplates: removed)"},
		{"chart: one", "chart: two", "(.spec.volumeClaimTemplates[0].metadata.labels.chart: changed)"},
		{"serviceName: db", "serviceName: other", "(.spec.serviceName: changed)"},
	} {
		s.write(strings.Replace(database, c.from, c.to, 1))
		_, err := s.plan()
		s.wantError(err, c.says)
	}
}

// In each manifest, FIELD is the place of the immutable field that somebody adds.
func TestAdviceForAnAddedImmutableField(t *testing.T) {
	t.Parallel()
	const password = "a-long-password"
	for name, c := range map[string]struct {
		id, manifest, field, pointer string
		// needsRecreation means that even kubectl cannot add the field to the existing object.
		needsRecreation bool
	}{
		"a Secret is marked as immutable": {
			id:       "Secret/login",
			manifest: "{apiVersion: v1, kind: Secret, metadata: {name: login}, FIELD stringData: {key: " + password + "}}",
			field:    "immutable: true,",
			pointer:  "/immutable",
		},
		"a StatefulSet is recreated with another policy": {
			id:              "StatefulSet.apps/db",
			manifest:        workload("StatefulSet", "db", "replicas: 0, FIELD"),
			field:           "podManagementPolicy: Parallel,",
			pointer:         "/spec/podManagementPolicy",
			needsRecreation: true,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			plain := strings.Replace(c.manifest, "FIELD", "", 1)
			withField := strings.Replace(c.manifest, "FIELD", c.field, 1)
			s := newRig(t).story("c", "")
			changeAnotherObject := func(manifest, value string) { s.write(annotatedMap("other", "", value) + manifest) }
			changeAnotherObject(plain, "a")
			s.mustApply()

			if c.needsRecreation {
				edited := s.parse(withField)[0]
				edited.SetLabels(s.mustLive(c.id).GetLabels())
				edited.SetAnnotations(s.mustLive(c.id).GetAnnotations())
				s.remove(c.id)
				s.eventually("the object is gone", func() bool { return s.live(c.id) == nil })
				s.create(canonical(edited.Object))
			} else {
				s.edit(c.id, s.asJSON("{"+c.field+"}"))
			}
			uid := s.mustLive(c.id).GetUID()

			// The reapply interval recreates nothing, even with this policy. So the error must not advise it.
			changeAnotherObject(plain, "b")
			for _, policy := range []component.UpdatePolicy{component.UpdateRecreateIfImmutable, component.UpdateSSAOverride} {
				s.component.Defaults.Update = policy
				_, err := s.plan()
				s.wantError(err, "was set by kubectl-edit", "Copy the field into the manifest, or add it to ignore_fields")
				s.wantOmits(full(err), "recreate-if-immutable", password, base64.StdEncoding.EncodeToString([]byte(password)))
			}

			s.component.IgnoreFields = component.FieldPaths{"*": {c.pointer}}
			s.mustApply()

			s.component.IgnoreFields = nil
			changeAnotherObject(plain, "c")
			s.wantRefused("Copy the field into the manifest")
			changeAnotherObject(withField, "c")
			s.mustApply()
			s.compare(uid, s.mustLive(c.id).GetUID())
			s.wantFields(map[string]any{"ConfigMap/other data.k": "c"})
		})
	}
}
