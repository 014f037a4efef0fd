package judge

import (
	"cmp"
	"slices"
)

// readReference reads a field that shares the lines of an earlier one. They are then checked for this object, too.
func (d *details) readReference(id ID, line string) {
	found := referenceLine.FindStringSubmatch(line)
	source, _ := ParseID(found[2])
	path := cmp.Or(found[3], found[1])

	i := slices.IndexFunc(d.fields, func(f field) bool { return f.id == source && f.path == path && f.lines != nil })
	if i < 0 {
		d.unreadable = append(d.unreadable, id.String()+": "+line)
		return
	}

	f := d.fields[i]
	f.id = id
	f.path = found[1]
	d.fields = append(d.fields, f)
}
