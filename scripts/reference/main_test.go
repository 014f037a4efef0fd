package main

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// In these pages, an apostrophe stands for a backtick.
const schema = listsStart + `## Schema

### Required

- 'name' (String) Name (short).

### Optional

> **NOTE**: Write-only arguments need a recent version.

- 'path' (String) Folder.
- 'wait' (String) What to wait for.

### Read-Only

- 'id' (String) ID.

### Nested Schema for 'source'

- 'version' (String) Version. Has no effect. On a folder, that is.
`

func markdown(text string) string { return strings.ReplaceAll(text, "'", "`") }

func TestGrouped(t *testing.T) {
	got, err := grouped(markdown("### A\n\n<!-- arguments: wait\nname -->\n\n### B\n\n<!-- arguments: path -->\n\n" + schema))
	if err != nil {
		t.Fatal(err)
	}
	want := markdown(`### A

- 'wait' (String) What to wait for.
- 'name' (String, Required) Name (short).

### B

- 'path' (String) Folder.

### Read-Only

- 'id' (String) ID.

### Nested Schema for 'source'

- 'version' (String) Version. Has no effect. On a folder, that is.
`)
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestNothingIsLost(t *testing.T) {
	const all = "<!-- arguments: name path wait -->"
	for want, page := range map[string]string{
		"the argument wait has no group": "<!-- arguments: name path -->" + schema,
		"id is no argument":              all + "<!-- arguments: id -->" + schema,
		"or is in two groups":            all + "<!-- arguments: path -->" + schema,
		"on one line: More.":             all + strings.Replace(schema, "Folder.", "Folder.\nMore.", 1),
		"the page has no schema":         all,
	} {
		if _, err := grouped(markdown(page)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
