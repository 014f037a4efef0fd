package apply

import (
	"testing"
)

// The apply reads the address "live", which no object uses.
func TestWhichValueAnApplyExports(t *testing.T) {
	for name, c := range map[string]struct {
		planned  map[string]string
		want     string
		warnings int
	}{
		"it was known after apply":      {nil, "live", 0},
		"it is as planned":              {map[string]string{"address": "live"}, "live", 0},
		"it has changed since the plan": {map[string]string{"address": "planned"}, "planned", 1},
	} {
		r := offlineRunner(updateOf())
		r.plan.Preview.Planned.Exports = c.planned
		if err := r.setExport("address", "live"); err != nil || r.exports["address"] != c.want || len(r.warnings) != c.warnings {
			t.Errorf("%s: got %v, %v, %v", name, r.exports, r.warnings, err)
		}
	}
}
