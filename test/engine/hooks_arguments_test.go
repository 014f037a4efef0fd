package engine_test

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

func TestWhichArgumentsRunAMigration(t *testing.T) {
	t.Parallel()
	const seed = `---
{apiVersion: v1, kind: ConfigMap, metadata: {name: seed, annotations: {terraform-provider-component/update-policy: recreate,
  terraform-provider-component/reconcile-policy: on-object-or-component-change}}}
`
	s := newRig(t).chartStory("c", configMapX+hookJob("migrate", "pre-upgrade", "")+seed)
	s.component.Inputs = map[string]any{}
	s.mustApply()
	createdBy := func(argument string, value any) string {
		s.component.Inputs[argument] = value
		return s.createdDuring(func() { s.mustApply() })
	}

	s.component.Defaults.Delete = component.DeleteOrphan
	s.compare("", createdBy("delete_policy", "Orphan"))
	s.compare("migrate seed", createdBy("values", "without effect"))

	field := component.FieldPaths{"ConfigMap/*/x": {"/data/k"}}
	for argument, paths := range map[string]*component.FieldPaths{
		"ignore_fields":    &s.component.IgnoreFields,
		"sensitive_fields": &s.component.SensitiveFields,
	} {
		// The dry run shows that ignoring the field changes nothing, so the object is not written.
		s.unannounced = []string{s.place("ConfigMap/NAMESPACE/x")}
		revision := s.prior.Revision
		*paths = field
		s.compare("", createdBy(argument, "/data/k"))
		s.compare(revision, s.prior.Revision)

		// Without the entry, the object has another text, which begins a revision.
		*paths = nil
		s.compare("migrate", createdBy(argument, nil))
		s.compare(revision+1, s.prior.Revision)
	}

	s.compare("migrate seed", createdBy("values_wo_revision", "2"))
	s.compare("migrate seed", createdBy("regenerate", "again"))
}

func TestAnArgumentThatNoTemplateSeesBeginsNoUpgrade(t *testing.T) {
	t.Parallel()
	const onlyInstalled = "{{ if .Release.IsInstall }}\n---\n{apiVersion: v1, kind: Secret, metadata: {name: first}}{{ end }}\n"
	s := newRig(t).chartStory("c", configMapX+hookJob("migrate", "pre-upgrade", "")+"\n"+onlyInstalled)
	s.mustApply()

	s.component.SkipSchema = true
	s.component.Inputs = map[string]any{"skip_schema_validation": true, "skip_crds": false, "values_files": []any{}}
	s.spare(unnoticed, "Secret/NAMESPACE/first")
	s.compare("", s.createdDuring(func() { s.mustApply() }))
	s.compare(int64(1), s.prior.Revision)
}
