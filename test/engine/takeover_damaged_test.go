package engine_test

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"errors"
	"testing"
)

func TestAnOldRevisionWithoutItsInfoDoesNotStopATakeover(t *testing.T) {
	s := newHelmRelease(t, "helm3", releasedMaps("app"))
	s.must(s.upgrade())
	s.must(s.upgrade())
	var packed bytes.Buffer
	writer := gzip.NewWriter(&packed)
	_, err := writer.Write([]byte(`{"name": "c", "version": 1}`))
	s.must(errors.Join(err, writer.Close()))
	s.edit(releaseSecret, `{"metadata": {"labels": {"status": "failed"}},
  "stringData": {"release": "`+base64.StdEncoding.EncodeToString(packed.Bytes())+`"}}`)

	s.importIt()
	s.mustApply()

	s.compare(true, s.live(releaseSecret) == nil)
}
