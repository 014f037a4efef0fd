package safeguard

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
)

// noRoot stands for the absence of a kept root.
const noRoot protection = -1

func protectionIn(removals removalList, changes changeList) protection {
	if roots := offlineSafeguard().keptRoots(removals, changes); len(roots) > 0 {
		return roots[0].protects
	}
	return noRoot
}

func withManifest(removal *leave.Fate, planned string) *leave.Fate {
	removal.Item.Planned = planned
	return removal
}

func TestWhichCRDsMayLoseTheirOperator(t *testing.T) {
	orphaned, spared := orphaningOf(databaseCRD, record.Traits{}), keptFor(leave.Data, databaseCRD)
	converted := withManifest(keptFor(leave.Data, databaseCRD),
		`{"spec":{"conversion":{"webhook":{"clientConfig":{"service":{"name":"converter","namespace":"infra"}}}}}}`)
	shared := keptFor(leave.Data, databaseCRD)
	shared.Keep(leave.Shared, "other")
	gone := deletionOf(operator)
	rendered := testchange.Of(decide.Keep, databaseCRD)

	for name, c := range map[string]struct {
		removals removalList
		changes  changeList
		want     protection
	}{
		"the operator goes, and the CRD is spared": {removalList{gone, spared}, nil, protectsAll},
		"the CRD was adopted":                      {removalList{gone, keptFor(leave.Adopted, databaseCRD)}, nil, protectsAll},
		"it has the delete policy orphan":          {removalList{gone, orphaned}, nil, protectsOwnFinalizers},
		"it is from the folder crds":               {removalList{gone, keptFor(leave.ChartCRD, databaseCRD)}, nil, protectsOwnFinalizers},
		"another component takes it over":          {removalList{gone, keptFor(leave.Moved, databaseCRD)}, nil, protectsNothing},
		"another component uses it":                {removalList{gone, shared}, nil, protectsNothing},
		"it belongs to another owner":              {removalList{gone, orphaningOf(databaseCRD, record.Traits{OwnedByOthers: true})}, nil, protectsNothing},
		"it was only patched":                      {removalList{gone, orphaningOf(databaseCRD, record.Traits{IsPatch: true})}, nil, noRoot},
		"it is deleted, too":                       {removalList{gone, deletionOf(databaseCRD)}, nil, noRoot},
		"the operator stays, too":                  {removalList{orphaningOf(operator, record.Traits{}), spared}, nil, noRoot},
		"only a Job goes":                          {removalList{deletionOf("Job.batch/infra/setup"), spared}, nil, noRoot},
		"an upgrade only drops an obsolete CRD":    {removalList{spared}, changeList{testchange.Of(decide.Keep, operator)}, noRoot},
		"the Service of its webhook goes":          {removalList{deletionOf("Service/infra/converter"), converted}, nil, protectsAll},
		"another Service goes":                     {removalList{deletionOf("Service/shop/converter"), converted}, nil, noRoot},
		"an update removes the last workload":      {removalList{gone}, changeList{rendered}, protectsOwnFinalizers},
		"an update renames the operator":           {removalList{gone}, changeList{rendered, testchange.Of(decide.Create, operator+"-v2")}, noRoot},
	} {
		if got := protectionIn(c.removals, c.changes); got != c.want {
			t.Errorf("%s: got %d, want %d", name, got, c.want)
		}
	}
}

func TestWhatTheObjectsInAKeptNamespaceDependOn(t *testing.T) {
	spared, adopted := keptFor(leave.Data, shop), keptFor(leave.Adopted, shop)
	policyFor := func(selector string) *leave.Fate {
		return withManifest(deletionOf("NetworkPolicy.networking.k8s.io/shop/deny"), `{"spec":{"podSelector":`+selector+`}}`)
	}

	for name, c := range map[string]struct {
		namespace, removal *leave.Fate
		want               protection
	}{
		"any object of a spared Namespace":   {spared, deletionOf(login), protectsAll},
		"none in another Namespace":          {spared, deletionOf(operator), noRoot},
		"none that stays":                    {spared, orphaningOf(login, record.Traits{}), noRoot},
		"none if the Namespace is orphaned":  {orphaningOf(shop, record.Traits{}), deletionOf("ResourceQuota/shop/a"), noRoot},
		"no Secret of an adopted one":        {adopted, deletionOf(login), noRoot},
		"its quota":                          {adopted, deletionOf("ResourceQuota/shop/a"), protectsAll},
		"its LimitRange":                     {adopted, deletionOf("LimitRange/shop/a"), protectsAll},
		"its policy for all pods":            {adopted, policyFor(`{}`), protectsAll},
		"that with empty labels":             {adopted, policyFor(`{"matchLabels":{}}`), protectsAll},
		"no policy for the pods of a label":  {adopted, policyFor(`{"matchLabels":{"app":"web"}}`), noRoot},
		"nor one for those of an expression": {adopted, policyFor(`{"matchExpressions":[{"key":"app"}]}`), noRoot},
	} {
		if got := protectionIn(removalList{c.namespace, c.removal}, nil); got != c.want {
			t.Errorf("%s: got %d, want %d", name, got, c.want)
		}
	}
}
