package engine_test

import (
	"math/rand/v2"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// operatorPart is what a chart has of the operator of its database. Without one, the database has no finalizer.
type operatorPart string

const (
	operatorWithCRD operatorPart = "the Deployment and the CRD"
	operatorAlone   operatorPart = "only the Deployment"
)

// installer has installed the chart before the component.
type installer string

const (
	fromHelm    installer = "Helm"
	fromKubectl installer = "kubectl"
)

// reinstallation is how the user installs the chart again after the destroy, with other values.
type reinstallation string

const (
	overTheData   reinstallation = "over the data that has stayed"
	withoutClaims reinstallation = "after deleting the PVCs, with a configured password"
)

// surroundings is what a seed decides beside the chart and its mistakes. The zero value has none of it, and a user who
// keeps all data.
type surroundings struct {
	operator operatorPart
	// hasTenant means that another team runs a Deployment in the chart's Namespace, and uses the chart's CRD.
	hasTenant bool
	migration installer
	reinstall reinstallation
	// heedsRefusals means that the user reverts a refused mistake, instead of running the printed command.
	heedsRefusals bool
	// discards means that the user deletes a database about which the revert or the destroy asks.
	discards bool
}

// plainSeeds have found bugs without surroundings, so they draw none.
var plainSeeds = []uint64{1, 895000237, 895000267, 569992475, 569992478, 569992515, 569992531, 972579145, 972579190}

// drawSurroundings has its own dice, so that a new part leaves the other draws of a seed as they are.
func drawSurroundings(seed uint64) (s surroundings) {
	if slices.Contains(plainSeeds, seed) {
		return s
	}

	dice := databaseDice{rand.New(rand.NewPCG(seed, 12))}
	s = surroundings{
		operator:      anyOf(dice, "", "", "", operatorWithCRD, operatorWithCRD, operatorAlone),
		hasTenant:     dice.oneIn(3),
		migration:     anyOf(dice, "", "", "", fromHelm, fromKubectl),
		reinstall:     anyOf(dice, "", "", overTheData, withoutClaims),
		heedsRefusals: dice.oneIn(3),
		discards:      dice.oneIn(2),
	}
	if s.operator == operatorAlone {
		// Nothing tells that this Deployment is an operator. Only the destroy of a Namespace can lead past a finalizer
		// that outlives it, so no Namespace may stay with a database in it.
		s.hasTenant = false
		s.migration = ""
		s.discards = true
	}
	return s
}

// fit changes what the surroundings need of a plot, before its mistakes are drawn.
func (s surroundings) fit(plot *ledgerPlot) {
	plot.surroundings = s
	plot.chart.operator = s.operator
	plot.chart.hasPolicy = s.hasTenant
	plot.chart.hasNamespace = plot.chart.hasNamespace || s.hasTenant
	plot.chart.takesValues = s.reinstall != ""

	if s.operator != "" {
		plot.chart.store = storeOfOperator
	}
	if s.migration != "" || s.reinstall != "" {
		plot.adoption = component.AdoptIfUnowned
	}

	switch s.migration {
	case fromHelm:
		plot.recordBesideData = true // The component has the namespace of the release.
	case fromKubectl:
		plot.chart.password = lookedUpFirst // Otherwise, the manifests ask for another password.
	}
}

// possibleMistakes returns those that the seed can draw. The ones that concern the surroundings are more likely.
func (s surroundings) possibleMistakes() []chartMistake {
	var likely []chartMistake
	if s.operator != "" {
		likely = append(likely, operatorRemoved)
	}
	if s.hasTenant {
		likely = append(likely, namespaceRemoved)
	}
	return slices.Concat(chartMistakes, slices.Repeat(likely, 4))
}
