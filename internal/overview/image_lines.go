package overview

import (
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// imageRow is a change of an image, with the keys of the objects that get it.
type imageRow struct {
	imageChange
	keys []string
}

// lines names every image, those in ConfigMaps last. Objects with the same change share a line, and only
// their first line says what happens to their pods.
func (i *images) lines(c Change) []string {
	var running, configured []imageRow
	for _, change := range i.changes.keys {
		row := imageRow{change, i.changes.values[change]}
		if isConfigMap(row.keys[0]) {
			configured = append(configured, row)
		} else {
			running = append(running, row)
		}
	}

	var lines []string
	for _, row := range slices.Concat(c.withoutRepetition(running), configured) {
		lines = append(lines, row.line(c))
	}
	return phrase.Titled("Images:", lines)
}

// withoutRepetition drops the text about pods from a row if the row above is about the same objects. Then it joins the
// rows that have become equal. For two StatefulSets that get a new database and a new sidecar, three rows remain:
//
//	StatefulSet primary: db 1 -> 2; restarts 1 pod
//	StatefulSet replicas: db 1 -> 2; restarts 3 pods
//	StatefulSet primary, replicas: sidecar 4 -> 5
func (c Change) withoutRepetition(all []imageRow) []imageRow {
	var rows []imageRow
	for i, row := range all {
		if i > 0 && slices.Equal(row.keys, all[i-1].keys) {
			row.pods = ""
		}
		if same := slices.IndexFunc(rows, func(other imageRow) bool { return c.canJoin(other, row) }); same >= 0 {
			// The joined row takes the later place, so that it follows the rows that tell of its pods.
			row.keys = jsonvalue.Union(rows[same].keys, row.keys)
			rows = slices.Delete(rows, same, same+1)
		}
		rows = append(rows, row)
	}
	return rows
}

// canJoin reports whether two rows say the same, and one line has room for all their names.
func (c Change) canJoin(a, b imageRow) bool {
	return a.imageChange == b.imageChange && len(strings.Join(c.shortNames(jsonvalue.Union(a.keys, b.keys)), ", ")) <= listWidth
}

// line returns a text such as "Deployment api, web: nginx 1.28 -> 1.29; each restarts 2 pods".
func (r imageRow) line(c Change) string {
	line := joinFitting(c.shortNames(r.keys), listWidth) + ": " + r.image
	switch {
	case r.pods == "":
		return line
	case len(r.keys) > 1 && !strings.HasPrefix(r.pods, "pods "):
		// "each" fits before "restarts 2 pods", but not before "pods keep the old image".
		return line + "; each " + r.pods
	}
	return line + "; " + r.pods
}
