package loss

import (
	"slices"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestWhichPVCsAWorkloadMounts(t *testing.T) {
	const (
		pod       = `"template":{"spec":{"volumes":[{"name":"data","persistentVolumeClaim":{"claimName":"files"}}]}}`
		templates = `"volumeClaimTemplates":[{"metadata":{"name":"data"}}]`
	)
	for name, test := range map[string]struct{ kind, spec, uses, covers string }{
		"a Deployment names its PVC":      {"Deployment.apps", pod, "files", "files"},
		"so does a custom workload":       {"Rollout.argoproj.io", pod, "files", "files"},
		"a CronJob has a deeper template": {"CronJob.batch", `"jobTemplate":{"spec":{` + pod + `}}`, "files", "files"},
		"a Job ends":                      {"Job.batch", pod, "", ""},
		"a StatefulSet has one replica":   {"StatefulSet.apps", templates, "data-db-0", "data-db-0 data-db-1"},
		"it may be stopped":               {"StatefulSet.apps", templates + `,"replicas":0`, "", "data-db-0 data-db-1"},
		"its ordinals may start later":    {"StatefulSet.apps", templates + `,"ordinals":{"start":1}`, "data-db-1", "data-db-1"},
		"a template replaces its volume":  {"StatefulSet.apps", templates + "," + pod, "data-db-0", "data-db-0 data-db-1"},
	} {
		id, err := object.ParseID(test.kind + "/shop/db")
		if err != nil {
			t.Fatal(err)
		}
		mounts := MountsIn(id, `{"spec":{`+test.spec+`}}`)
		var uses, covers []string
		for _, key := range []string{"shop/files", "shop/data-db-0", "shop/data-db-1", "shop/data-db-primary-0", "other/files", "other/data-db-0"} {
			pvc := object.ID{Kind: object.PVCKind.Kind}
			pvc.Namespace, pvc.Name, _ = strings.Cut(key, "/")
			if slices.ContainsFunc(mounts, func(m Mount) bool { return m.Uses(pvc) }) {
				uses = append(uses, pvc.Name)
			}
			if mounts.Cover(pvc) {
				covers = append(covers, pvc.Name)
			}
		}
		if strings.Join(uses, " ") != test.uses || strings.Join(covers, " ") != test.covers {
			t.Errorf("%s: it uses %v, and covers %v", name, uses, covers)
		}
	}
}
