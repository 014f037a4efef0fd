package engine_test

import (
	"strings"
	"testing"
)

func TestTheRefusalOfAStatefulSetNamesTheField(t *testing.T) {
	t.Parallel()
	const claims = "volumeClaimTemplates: [{metadata: {name: data, labels: {chart: one}}, " +
		"spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1024Mi}}}}], "
	database := strings.Replace(troubledWorkload("StatefulSet", ""), "spec: {", "spec: {replicas: 0, serviceName: db, "+claims, 1)
	s := newRig(t).story("c", database)
	s.mustApply()
	for _, c := range []struct{ from, to, says string }{
		{claims, "", "(.spec.volumeClaimTemplates: removed)"},
		{"chart: one", "chart: two", "(.spec.volumeClaimTemplates[0].metadata.labels.chart: changed)"},
		{"serviceName: db", "serviceName: other", "(.spec.serviceName: changed)"},
	} {
		s.write(strings.Replace(database, c.from, c.to, 1))
		_, err := s.plan()
		s.wantError(err, c.says)
	}
}
