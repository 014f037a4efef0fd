package release

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	helm "helm.sh/helm/v3/pkg/release"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// packed returns a revision as Helm stores it.
func packed(t *testing.T, content string) string {
	t.Helper()
	var b bytes.Buffer
	writer := gzip.NewWriter(&b)
	_, err := writer.Write([]byte(content))
	if err = errors.Join(err, writer.Close()); err != nil {
		t.Fatal(err)
	}
	return base64.StdEncoding.EncodeToString(b.Bytes())
}

func secretWith(entry string) *unstructured.Unstructured {
	secret := &unstructured.Unstructured{Object: map[string]any{"data": map[string]any{contentKey: base64.StdEncoding.EncodeToString([]byte(entry))}}}
	secret.SetLabels(map[string]string{"status": "deployed"})
	return secret
}

func TestARevisionKeepsItsContentWithAnyStatus(t *testing.T) {
	secret := secretWith(packed(t, `{"name": "web", "namespace": "shop", "version": 3, "info": {}, "config": {"size": 10000000}, "manifest": "m", "hooks": [{"manifest": "h"}],
		"chart": {"metadata": {"name": "app", "version": "1.0.0"}, "files": [{"name": "crds/a.yaml", "data": "Yw=="}, {"name": "README.md"}]}}`))
	for status, is := range map[helm.Status]struct{ deployed, uninstalled bool }{
		helm.StatusDeployed: {deployed: true}, helm.StatusPendingUpgrade: {}, helm.StatusFailed: {},
		helm.StatusUninstalling: {uninstalled: true}, helm.StatusUninstalled: {uninstalled: true},
	} {
		revision, err := decode(secret)
		if err != nil {
			t.Fatal(err)
		}
		revision.SetStatus(status, "why")
		if err := encode(secret, &revision.Release); err != nil {
			t.Fatal(err)
		}
		got, err := releaseIn(secret)
		if err != nil {
			t.Fatal(err)
		}
		want := &Release{
			Namespace: "shop", Name: "web", Revision: 3, Status: status.String(), Description: "why", Chart: "app", ChartVersion: "1.0.0",
			Values: map[string]any{"size": int64(10000000)}, Manifest: "m", Hooks: []string{"h"}, CRDs: []string{"c"},
		}
		if diff := cmp.Diff(want, got, cmpopts.IgnoreFields(Release{}, "Key", "deleted")); diff != "" {
			t.Error(diff)
		}
		if got.Deployed() != is.deployed || got.Uninstalled() != is.uninstalled || secret.GetLabels()["status"] != want.Status {
			t.Errorf("%s: deployed %v, uninstalled %v, labels %v", status, got.Deployed(), got.Uninstalled(), secret.GetLabels())
		}
	}
}

func TestADamagedRevisionIsNotQuoted(t *testing.T) {
	for want, entry := range map[string]string{
		`no valid entry "release"`: "",
		"illegal base64":           "hunter2!",
		"unexpected EOF":           packed(t, "hunter2")[:20],
		"not in the format":        packed(t, `{"version": "hunter2"}`),
		"it has no status":         packed(t, `{"manifest": "hunter2"}`),
	} {
		if _, err := releaseIn(secretWith(entry)); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestTheReleaseOfAnObject(t *testing.T) {
	for want, annotations := range map[string]map[string]string{
		"shop/web": {object.ReleaseNameAnnotation: "web", object.ReleaseNamespaceAnnotation: "shop"},
		"web":      {object.ReleaseNameAnnotation: "web"},
		"":         {object.ReleaseNamespaceAnnotation: "shop"},
	} {
		if got := NameInAnnotations(annotations); got != want {
			t.Errorf("%v: got %q, want %q", annotations, got, want)
		}
	}
}
