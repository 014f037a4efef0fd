package engine_test

import "math/rand/v2"

// trouble draws one of the objects of a random history. If that exists, an unknown tool may label it, or it may lose
// its managedFields. The result says what has happened; it is empty if nothing has.
func (r *rig) trouble(random *rand.Rand, ids ...string) string {
	r.Helper()
	id, n := ids[random.IntN(len(ids))], random.IntN(4)
	if live := r.live(id); n > 1 || live == nil || live.GetDeletionTimestamp() != nil {
		return ""
	}
	if n == 0 {
		r.editAs("web-console", id, `{"metadata": {"labels": {"edited": "yes"}}}`)
		return "an unknown tool labels " + id
	}
	r.editAs("backup-tool", id, `{"metadata": {"managedFields": [{}]}}`)
	return id + " loses its managedFields"
}
