package overview

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/diff"
)

func TestDeletionsBeginWithDataAndWorkloads(t *testing.T) {
	long := strings.Repeat("x", 70)
	for name, test := range map[string]struct{ deleted, want []string }{
		"a few share a line": {
			[]string{"ConfigMap/shop/a", web, "PersistentVolumeClaim/shop/a", "Service/shop/a", "StatefulSet.apps/shop/db"},
			[]string{"Deleted: PersistentVolumeClaim a, StatefulSet db, Deployment web, Service a, ConfigMap a"},
		},
		"claims do not hide their StatefulSet": {
			[]string{"PersistentVolumeClaim/shop/a" + long, "PersistentVolumeClaim/shop/b" + long, "StatefulSet.apps/shop/db"},
			[]string{"Deleted: PersistentVolumeClaim a" + long + " and 1 more", "Deleted: StatefulSet db"},
		},
		"many of one class hide no other": {
			[]string{"ConfigMap/shop/a" + long, "ConfigMap/shop/b" + long, web, "Namespace/a" + long, "Namespace/b" + long, "Queue.a.io/shop/a"},
			[]string{"Deleted: Namespace a" + long + " and 1 more", "Deleted: Deployment web", "Deleted: Queue a", "Deleted: ConfigMap a" + long + " and 1 more"},
		},
	} {
		if diff := cmp.Diff(test.want, Of(complete(t, Change{Before: texts{web: "{}"}, Deleted: test.deleted}, diff.Privacy{}), nil)[1:]); diff != "" {
			t.Errorf("%s:\n%s", name, diff)
		}
	}
}

func TestTheConcernAboutDeletionsNamesAWorkload(t *testing.T) {
	c := complete(t, Change{Deleted: []string{"ConfigMap/shop/a", web}}, diff.Privacy{})
	if diff := cmp.Diff([]Concern{{RiskDeletion, "deletes Deployment web and 1 more"}}, c.Concerns()); diff != "" {
		t.Error(diff)
	}
}
