package engine_test

import (
	"os"
	"path/filepath"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// installWithFormerTool installs the chart without the provider. The next apply is the migration.
func (l *ledgerStory) installWithFormerTool() {
	l.Helper()
	l.note("%s installs the chart", l.plot.migration)
	l.configure(l.plot.chart)
	inHome := *l.story
	inHome.rig = l.atHome()
	former := helmRelease{&inHome, testneed.Program(l.T, "helm3")}
	l.installPrerequisites()

	if l.plot.migration == fromHelm {
		l.must(former.helm("install", "--disable-openapi-validation", l.component.Name, "./chart"))
		private, _, err := l.newProcess().ImportRelease(l.Context(), l.identity())
		l.must(err)
		l.prior = &record.Prior{Private: private}
	} else {
		folder := l.TempDir()
		l.must(former.helm("template", "--output-dir", folder, l.component.Name, "./chart"))
		files, err := filepath.Glob(filepath.Join(folder, "*", "templates", "*"))
		l.must(err)
		for _, file := range files {
			manifests, err := os.ReadFile(file)
			l.must(err)
			inHome.rig.apply("kubectl", strings.ReplaceAll(string(manifests), "${ROLE}", "reader"))
		}
	}

	l.operateDatabases()
	l.first = l.storageInUse(l.plot.chart)
	l.settled = l.look()
	l.migrated = l.settled
}

// installPrerequisites creates the chart's Namespace and CRD, which must exist before the other objects.
func (l *ledgerStory) installPrerequisites() {
	l.Helper()
	manager, metadata := "kubectl", "metadata: {"
	if l.plot.migration == fromHelm {
		manager = "helm"
		metadata += "labels: {app.kubernetes.io/managed-by: Helm}, annotations: {meta.helm.sh/release-name: " + l.component.Name +
			", meta.helm.sh/release-namespace: " + l.home() + "}, "
	}

	if l.plot.chart.hasNamespace {
		l.rig.apply(manager, "{apiVersion: v1, kind: Namespace, "+metadata+"name: "+l.home()+"}}")
	}
	if l.plot.operator == operatorWithCRD {
		l.rig.apply(manager, strings.Replace(databaseType, "metadata: {", metadata, 1))
		l.parse("{apiVersion: GROUP/v1, kind: Database, metadata: {name: probe}}") // This waits until the kind is served.
	}
}

// wantMigratedDataKept checks the destroy that reverts a migration. before is the cluster before that destroy.
func (l *ledgerStory) wantMigratedDataKept(before clusterView) {
	l.Helper()
	// The manual names this limit: the older PVC of a StatefulSet that the component has created counts as created.
	set := "StatefulSet.apps/" + l.home() + "/" + l.component.Name + l.plot.chart.server
	isNewSet := l.plot.chart.store == storeOfDeletingSet && before[set].GetUID() != l.migrated[set].GetUID()
	if !isNewSet && !l.gaveUpData {
		l.wantFirstStorageKept()
	}
}
