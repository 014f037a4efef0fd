package report

import (
	"strings"
	"testing"
)

func TestReportSaysThatMessagesAreMissing(t *testing.T) {
	const version = `{"type":"version"}` + "\n"
	for name, c := range map[string]struct {
		log     string
		missing bool
	}{
		"a remote run prints text":     {version + "Warning: data will be deleted\n  password = \"Zq81xLw7\"\n", true},
		"a log ends after the version": {version, true},
		"a local log has stray text":   {version + "Acquiring the lock\n" + `{"type":"change_summary"}`, false},
	} {
		t.Run(name, func(t *testing.T) {
			messages, err := ReadMessages(strings.NewReader(c.log))
			if err != nil {
				t.Fatal(err)
			}
			r := &Report{Messages: messages}
			var html strings.Builder
			if err := r.HTML(&html); err != nil {
				t.Fatal(err)
			}
			for _, text := range []string{r.Markdown(60000), html.String()} {
				says := strings.Contains(text, "are missing here") && strings.Contains(text, "in the run itself")
				if says != c.missing || strings.Contains(text, "Zq81xLw7") {
					t.Errorf("missing is %v, but the report is:\n%s", c.missing, text)
				}
			}
		})
	}
}

func TestAFailedPlanOfAnEarlierRunIsDropped(t *testing.T) {
	messages, err := ReadMessages(strings.NewReader(`{"type":"version","@timestamp":"2026-05-01T12:00:05.7+02:00"}
{"type":"diagnostic","@timestamp":"2026-05-01T12:00:09.1+02:00","diagnostic":{"severity":"error"}}`))
	if err != nil {
		t.Fatal(err)
	}
	for planned, shown := range map[string]bool{`"2026-05-01T10:00:04Z"`: false, `"2026-05-01T10:00:05Z"`: true, "null": true} {
		r, err := Read(strings.NewReader(`{"format_version":"1.2","errored":true,"timestamp":` + planned +
			`,"resource_changes":[{"address":"database.shop","mode":"managed","change":{"actions":["delete"]}}]}`))
		if err != nil {
			t.Fatal(err)
		}
		r.SetMessages(messages)
		if text := r.Text(); strings.Contains(text, "database.shop") != shown {
			t.Errorf("the plan of %s:\n%s", planned, text)
		}
	}
}
