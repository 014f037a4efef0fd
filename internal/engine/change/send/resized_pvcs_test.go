package send

import (
	"testing"
)

func TestTemplateName(t *testing.T) {
	for pvc, want := range map[string]string{"data-db-0": "data", "wal-log-db-12": "wal-log", "data-db-": "", "data-db-1-0": "",
		"data-db-01": "", "data-db-10": "data", "data-mydb-0": "", "data": ""} {
		if got := templateName(pvc, "db"); got != want {
			t.Errorf("%s: got %q, want %q", pvc, got, want)
		}
	}
}
