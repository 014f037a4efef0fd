package send

import (
	"testing"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"
)

// leftoversAfter compares two specs. ours and held are the fields of the component and of others.
func leftoversAfter(t *testing.T, live, manifest, ours, held string) leftovers {
	t.Helper()
	change := updateOf(t, aDeployment, live, manifest)
	asked := fieldpath.SetFromValue(value.NewValueInterface(change.Object.Object))
	existing := fieldpath.SetFromValue(value.NewValueInterface(change.Live.Object))
	own := ownership{ours: specFields(ours), taken: specFields(""), heldByOthers: specFields(held), heldByFormerTools: specFields("")}
	return leftoversOf(change.Object, change.Live, asked, existing, own)
}

func TestWhatMayBelongToAFormerAlternative(t *testing.T) {
	for name, c := range map[string]struct{ live, manifest, ours, held, want string }{
		"nothing without a change":  {"mode: a, default: 1", "mode: a", "mode", "", ""},
		"a default beside a change": {"mode: a, default: 1", "mode: b", "mode", "", "default"},
		"no default elsewhere":      {"in: {mode: a}, default: 1", "in: {mode: b}", "in/mode", "", ""},
		"no field of others":        {"mode: a, theirs: 1", "mode: b", "mode", "theirs", ""},
		"but their CA bundle":       {"mode: a, caBundle: x", "mode: b", "mode", "caBundle", "caBundle"},
		"a map that was dropped":    {"http: {port: 1, scheme: x}", "tcp: {port: 1}", "http/port", "http/scheme", "http"},
	} {
		wantFields(t, name, leftoversAfter(t, c.live, c.manifest, c.ours, c.held).suspects(), c.want)
	}
}

func TestWhatAMergeHasMissed(t *testing.T) {
	for name, c := range map[string]struct{ result, held, want string }{
		"the field is removed":       {"kept: 1", "", ""},
		"it falls back to a default": {"kept: 1, dropped: 0", "", ""},
		"the API server restores it": {"kept: 1, dropped: 2", "", "dropped"},
		"another manager keeps it":   {"kept: 1, dropped: 2", "dropped", ""},
	} {
		l := leftoversAfter(t, "kept: 1, dropped: 2", "kept: 1", "kept dropped", c.held)
		wantFields(t, name, l.wrongFields(objectOf(t, aDeployment, c.result)), c.want)
	}
}
