package engine_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// This is [TestLookupsWorkAsInHelm] with a further template, which depends on the moment and on the value "step".
// That value changes before and after the first new version of the chart.
func TestMomentsWorkAsInHelm(t *testing.T) {
	t.Parallel()
	helm := testneed.Program(t, "helm3")
	for _, seed := range testneed.Seeds(200, 1, 3, 7, 27, 34, 36, 41, 43) {
		t.Run(strconv.FormatUint(seed, 10), func(t *testing.T) {
			t.Parallel()
			chart := drawChartWithMoment(rand.New(rand.NewPCG(seed, 0)))
			t.Logf("%+v", chart)
			o := lookupOracle{chart: chart, theirs: chart.prepare(t, helm), ours: chart.prepare(t, helm)}

			o.setStep("one")
			first := o.begin()
			if chart.moment.place == inGuard {
				o.tryRefusedStep(first)
			}
			o.changeStep(first, "two")
			o.deploy(first + 1)
			o.changeStep(first+1, "three")
		})
	}
}

// momentPlace is what depends on the moment.
type momentPlace string

const (
	inField  momentPlace = "a field"
	inName   momentPlace = "a name"
	inObject momentPlace = "a whole object"
	inGuard  momentPlace = "a guard"
)

const (
	inFirstRevision = "eq .Release.Revision 1"
	unixTime        = "now | unixEpoch"
	// refusedStep is the value that a guard refuses while its condition holds.
	refusedStep = "refused"
	// anyTime stands for a time in the objects that are compared.
	anyTime = "TIME"
)

// drawnMoment is a template that uses the value "step" only while a condition holds.
type drawnMoment struct {
	place     momentPlace
	condition string
	// printed is empty, or a pipeline whose result precedes the value.
	printed string
}

func drawChartWithMoment(random *rand.Rand) lookingChart {
	c := drawLookingChart(random)
	if c.use != fillsHook && random.IntN(4) > 0 {
		// With an upgrade hook, every change of a value is an upgrade.
		c.migrationEvent = ""
	}

	c.moment = drawnMoment{
		place: oneOf(random, inField, inName, inObject, inGuard),
		condition: oneOf(random, ".Release.IsInstall", ".Release.IsUpgrade", ".Release.IsUpgrade",
			inFirstRevision, "gt .Release.Revision 1", "gt now.Year 2000"),
		printed: oneOf(random, "", "", ".Release.Revision", unixTime),
	}
	if c.moment.place == inName && c.moment.printed == unixTime {
		// Difference: a takeover cannot read a time back from a name, so it is an upgrade.
		c.helmVersions = 0
	}
	return c
}

func (m drawnMoment) template() string {
	text := "{{ .Values.step }}"
	if m.printed != "" {
		text = "{{ " + m.printed + " }}-" + text
	}
	whileItHolds := func(text string) string { return "{{ if " + m.condition + " }}" + text + "{{ end }}" }

	switch m.place {
	case inField:
		return notedMap("moment", whileItHolds(text))
	case inName:
		return notedMap("moment"+whileItHolds("-"+text), "")
	case inObject:
		return whileItHolds(notedMap("moment", text))
	default:
		return whileItHolds(`{{ if eq .Values.step "` + refusedStep + `" }}{{ fail "the guard refuses" }}{{ end }}`)
	}
}

// setStep sets the value for the next commands of both sides.
func (o lookupOracle) setStep(step string) {
	o.theirs.setValues(map[string]any{"step": step})
	o.ours.setValues(map[string]any{"step": step})
}

// upgradeToItsStep runs Helm with the story's value "step", if it has one.
func (s helmRelease) upgradeToItsStep() error {
	if step, ok := s.component.Values["step"]; ok {
		return s.upgrade("--set", fmt.Sprint("step=", step))
	}
	return s.upgrade()
}

// changeStep changes only the value, and keeps the version of the chart.
func (o lookupOracle) changeStep(version int, step string) {
	o.setStep(step)
	o.compareHooks("step "+step, func() { o.runHelm(o.theirs, version) }, func() { o.ours.mustApplyAgain() })
	o.compareObjects("step " + step)
}

// tryRefusedStep checks that the guard refuses a value on both sides, or on none.
func (o lookupOracle) tryRefusedStep(version int) {
	o.setStep(refusedStep)
	errOfHelm := o.theirs.upgradeToItsStep()
	// Difference: a plan first renders the current revision.
	refusesCurrent := o.chart.moment.condition == inFirstRevision && o.ours.prior.Revision == 1

	if errOfHelm != nil || refusesCurrent {
		o.ours.wantRefused("the guard refuses")
		return
	}
	o.ours.mustApplyAgain()
	o.compareObjects(fmt.Sprint("the guard of version ", version))
}

var secondsSinceEpoch = regexp.MustCompile(`\d{10}`)

// objectsOfMoment returns the note of each object that [drawnMoment.template] has rendered.
func (s helmRelease) objectsOfMoment() map[string]string {
	list, err := s.client(s.named("ConfigMap/moment")).List(s.Context(), metav1.ListOptions{})
	s.must(err)

	// Difference: a component keeps the time of its first rendering.
	withoutTime := func(text string) string { return secondsSinceEpoch.ReplaceAllString(text, anyTime) }
	found := map[string]string{}
	for _, live := range list.Items {
		if strings.HasPrefix(live.GetName(), "moment") {
			found["ConfigMap/"+withoutTime(live.GetName())] = withoutTime(live.GetAnnotations()["test/note"])
		}
	}
	return found
}
