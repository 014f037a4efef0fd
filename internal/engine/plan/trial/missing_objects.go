package trial

import (
	"context"
	"errors"
	"io/fs"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/forecast"
)

// isForeign reports whether templates ask for an object of somebody else. A failed rendering has no objects to
// compare with. But charts name theirs after the release, such as "shop" or "shop-db" for the release "shop".
func (t trial) isForeign(q lookup.Query) bool {
	c := t.current.Component
	return q.Namespace != c.ObjectNamespace() || !strings.HasPrefix(q.Name+"-", c.ReleaseName()+"-")
}

// mayLackObject reports whether an object of another resource may end a failure. A chart that looks up its own
// password or an optional certificate, and then misses a required value, would only fail later with render_at_apply.
func (t trial) mayLackObject(ctx context.Context, files fs.FS, missed []lookup.Query, failure error) bool {
	foreign := slices.DeleteFunc(slices.Clone(missed), func(q lookup.Query) bool {
		// The inventory also knows those of the component's objects that are not named after the release.
		item := t.current.Baseline.Item(forecast.IDOf(q))
		isRecordedAsOwn := item != nil && !item.OwnedByOthers
		return !t.isForeign(q) || isRecordedAsOwn
	})
	if len(foreign) == 0 {
		return false
	}

	// A missing object of somebody else is the likely cause, unless the failing line only demands a value.
	if !requiresValue(failingLine(files, failure)) {
		return true
	}

	// Some charts require a password only if they find no Secret. So the trial pretends that the objects exist.
	t.future.Assumed = foreign
	_, withObjects := t.render(ctx)
	t.future.Assumed = nil
	return !isSameError(withObjects, failure)
}

// requiresValue reports whether a line of a template checks the values, and nothing that a lookup may have returned.
func requiresValue(line string) bool {
	return requiredValue.MatchString(line) && !lookupResult.MatchString(line)
}

var (
	// requiredValue matches a line such as {{ required "set a host" .Values.host }}.
	requiredValue = regexp.MustCompile(`\brequired\b.*\.Values\b|\.Values\b.*\brequired\b`)
	// lookupResult matches what can hold the result of a lookup: the call itself, a named template, or a variable.
	lookupResult = regexp.MustCompile(`\blookup\b|\binclude\b|\$\w`)
	// position matches the file and the line in an error of Helm, which begin with the name of the chart.
	position = regexp.MustCompile(`[^\s():/]+/([^\s():]+):(\d+)`)
)

// failingLine returns the line of a chart's template at which the rendering has failed. It is empty if that is not
// known, as in a packed subchart.
func failingLine(files fs.FS, failure error) string {
	objectErr, ok := errors.AsType[*object.Error](failure)
	if !ok {
		return "" // The error names no file.
	}
	match := position.FindStringSubmatch(objectErr.Err.Error())
	if match == nil {
		return ""
	}

	text, err := fs.ReadFile(files, objectErr.Origin.File)
	if err != nil {
		text, _ = fs.ReadFile(files, match[1]) // The origin of an inline file is not its path.
	}

	lines := strings.Split(string(text), "\n")
	number, _ := strconv.Atoi(match[2])
	if number >= 1 && number <= len(lines) {
		return lines[number-1]
	}
	return ""
}
