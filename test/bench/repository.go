package main

import (
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"time"

	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/repo"
)

// A repository is a distant Helm repository.
type repository struct {
	url string
	// charts are those of the repository, by the path of their folder.
	charts map[string]*chart.Metadata
	server *httptest.Server
	relay  *relay
}

// startRepository packs the charts of releases into a folder, and serves it behind a relay.
func startRepository(folder string, releases []release, roundTrip time.Duration) (*repository, error) {
	r := &repository{charts: map[string]*chart.Metadata{}}
	for _, one := range releases {
		loaded, err := loader.Load(one.path)
		if err != nil {
			return nil, err
		}
		if _, err := chartutil.Save(loaded, folder); err != nil {
			return nil, err
		}
		r.charts[one.path] = loaded.Metadata
	}
	index, err := repo.IndexDirectory(folder, "")
	if err != nil {
		return nil, err
	}
	if err := index.WriteFile(filepath.Join(folder, "index.yaml"), 0o644); err != nil {
		return nil, err
	}
	r.server = httptest.NewServer(http.FileServer(http.Dir(folder)))
	r.relay, err = startRelay(r.server.Listener.Addr().String(), roundTrip)
	if err != nil {
		r.server.Close()
		return nil, err
	}
	r.url = "http://" + r.relay.listener.Addr().String()
	return r, nil
}

func (r *repository) close() {
	r.relay.close()
	r.server.Close()
}
