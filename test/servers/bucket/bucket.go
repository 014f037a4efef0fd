// Package bucket runs a server of buckets inside a test: gofakes3, which speaks the protocol of
// Amazon S3 and keeps everything in memory.
package bucket

import (
	"net/http"
	"strings"
	"time"

	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"
)

// A Server has one bucket, manifests.
type Server struct {
	http.Handler
	backend *s3mem.Backend
}

// Name is that of the bucket.
const Name = "manifests"

// New returns a server. It asks for an access key when user is not empty; what is signed with the
// secret key it does not check.
func New(user string) (*Server, error) {
	backend := s3mem.New()
	open := gofakes3.New(backend, gofakes3.WithLogger(gofakes3.DiscardLog()), gofakes3.WithTimeSkewLimit(0)).Server()
	guarded := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if user != "" && !strings.Contains(r.Header.Get("Authorization"), "Credential="+user+"/") {
			w.WriteHeader(http.StatusForbidden)
			_, _ = w.Write([]byte(`<?xml version="1.0"?><Error><Code>InvalidAccessKeyId</Code><Message>There is no such key.</Message></Error>`))
			return
		}
		open.ServeHTTP(w, r)
	})
	return &Server{Handler: guarded, backend: backend}, backend.CreateBucket(Name)
}

// Put stores a file.
func (s *Server) Put(key, text string) error {
	// The protocol has the time in a header, which the backend keeps.
	headers := map[string]string{"Last-Modified": time.Now().UTC().Format(http.TimeFormat)}
	_, err := s.backend.PutObject(Name, key, headers, strings.NewReader(text), int64(len(text)), nil)
	return err
}

// Delete removes a file.
func (s *Server) Delete(key string) error {
	_, err := s.backend.DeleteObject(Name, key)
	return err
}
