package loss

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

var server = object.ID{Group: "apps", Kind: "Deployment", Namespace: "shop", Name: "db"}

// serverWith returns a workload whose volume "data" has a source.
func serverWith(t *testing.T, source, containers string) map[string]any {
	t.Helper()
	content, err := object.DecodeCanonical(`{"spec":{"template":{"spec":{"volumes":[{"name":"data",` + source + `}],` + containers + `}}}}`)
	if err != nil {
		t.Fatal(err)
	}
	return content
}

func containerAt(path, more string) string {
	return `{"volumeMounts":[{"name":"data","mountPath":"` + path + `"` + more + `}]}`
}

func TestWhenAContainerLosesItsFolder(t *testing.T) {
	whole, folder, backup := containerAt("/data", ""), containerAt("/data", `,"subPath":"db"`), containerAt("/backup", "")
	for name, test := range map[string]struct {
		before, after string
		loses         bool
	}{
		"it gets a subPath":                    {whole, folder, true},
		"it loses its subPath":                 {folder, whole, true},
		"it gets a subPathExpr":                {whole, containerAt("/data", `,"subPathExpr":"$(POD)"`), true},
		"a backup keeps the whole volume":      {whole + "," + backup, folder + "," + backup, true},
		"a sidecar keeps it at the same path":  {whole + "," + whole, folder + "," + whole, true},
		"an init container keeps it":           {whole, folder + `],"initContainers":[` + whole, true},
		"the former folder gets another path":  {whole, folder + "," + backup, false},
		"only the path changes":                {whole, backup, false},
		"only the spelling changes":            {folder, containerAt("/data/", `,"subPath":"./db/"`), false},
		"a sidecar is removed":                 {whole + "," + folder, folder, false},
		"a sidecar with a subPath is added":    {whole, whole + "," + folder, false},
		"only an init container gets a folder": {backup + `],"initContainers":[` + whole, backup + `],"initContainers":[` + folder, false},
	} {
		places := func(containers string) Places {
			return MountsOf(server, serverWith(t, `"persistentVolumeClaim":{"claimName":"db"}`, `"containers":[`+containers+`]`))[0].Places
		}
		if got := places(test.before).LoseFolder(places(test.after)); got != test.loses {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestWhichVolumesCanHoldData(t *testing.T) {
	mounted := `"containers":[` + containerAt("/data", "") + `]`
	for name, test := range map[string]struct {
		source, containers string
		holds              bool
	}{
		"an emptyDir":         {`"emptyDir":{}`, mounted, true},
		"a ConfigMap":         {`"configMap":{"name":"db"}`, mounted, false},
		"a block volume":      {`"ephemeral":{}`, `"containers":[{"volumeDevices":[{"name":"data","devicePath":"/data"}]}]`, true},
		"that of a sidecar":   {`"emptyDir":{}`, `"initContainers":[{"restartPolicy":"Always",` + containerAt("/data", "")[1:] + `]`, true},
		"one at another path": {`"emptyDir":{}`, `"containers":[` + containerAt("/tmp", "") + `]`, false},
	} {
		places := StoragePlaces(server, serverWith(t, test.source, test.containers))
		if got := places.SharePath(Places{{Path: "/data"}}); got != test.holds {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
