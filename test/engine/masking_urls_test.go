package engine_test

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

// A token in the URL of a source is in nothing that is kept or said.
func TestCredentialsInURLsAreNotKept(t *testing.T) {
	t.Parallel()
	gone := false
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
		if gone || req.URL.Query().Get("token") != "t0ken-In-Url" {
			http.Error(w, "no file for "+req.URL.String(), http.StatusNotFound)
			return
		}
		_, _ = w.Write([]byte("{apiVersion: v1, kind: ConfigMap, metadata: {name: x}}"))
	}))
	t.Cleanup(server.Close)
	r := newRig(t)
	s := r.story("web", "")
	address := server.URL + "/a.yaml?token=t0ken-In-Url&ref=main"
	s.component.Source = source.HTTP{URL: address}
	s.component.Inputs = map[string]any{"source": map[string]any{"http": map[string]any{"url": address}}}
	s.mustApply()
	here, err := record.Find(t.Context(), s.engine.Access(), s.identity())
	if err != nil {
		t.Fatal(err)
	}
	for what, kept := range map[string]any{"state": s.prior, "the record": here.Record} {
		text, _ := json.Marshal(kept)
		if !strings.Contains(string(text), "ref=main") || strings.Contains(string(text), "t0ken") {
			t.Errorf("%s has %s", what, text)
		}
	}
	gone = true
	s.prior = nil
	s.component.Name = "other"
	if _, err = s.plan(); err == nil || strings.Contains(s.engine.Access().Clean(err.Error()), "t0ken") {
		t.Errorf("the error is %v", err)
	}
}
