package postbuild

import "testing"

func TestAPatchHasTheDocumentsOfAnyOtherFile(t *testing.T) {
	named := func(name, value string) string { return configWith("{name: "+name+"}", value) }
	const operation = "- {op: replace, path: /data/a, value: new}\n"
	objects := named("a", "old") + "---\n" + named("b", "old")

	for name, separator := range map[string]string{
		"a plain separator": "---\n", "a space after it": "--- \n", "a tab after it": "---\t\n", "a comment": "--- # next\n",
		"saved on Windows": "---\r\n", "an end marker": "...\n", "an empty document": "---\n--- null\n---\n",
	} {
		t.Run("a merge with "+name, outcome{
			objects: objects,
			spec:    Spec{Patches: one(named("a", "new") + separator + named("b", "new"))},
			want:    named("a", "new") + "---\n" + named("b", "new"),
		}.check)
		t.Run("operations with "+name, outcome{
			objects: objects,
			spec:    Spec{Patches: at(Target{Name: "a"}, operation+separator+operation)},
			want:    objects,
			errs:    []string{"document"},
		}.check)
	}

	t.Run("an error has the line of the whole patch", outcome{
		objects: objects,
		spec:    Spec{Patches: one(named("a", "new") + "---\n" + named("b", secret+": x"))},
		want:    objects,
		errs:    []string{"document 2: the patch is not valid YAML (line 11: mapping values are not allowed"},
	}.check)
}
