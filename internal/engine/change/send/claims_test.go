package send

import (
	"testing"
)

func TestTemplateName(t *testing.T) {
	for claim, want := range map[string]string{"data-db-0": "data", "wal-log-db-12": "wal-log", "data-db-": "", "data-db-1-0": "",
		"data-mydb-0": "", "data": ""} {
		if got := templateName(claim, "db"); got != want {
			t.Errorf("%s: got %q, want %q", claim, got, want)
		}
	}
}
