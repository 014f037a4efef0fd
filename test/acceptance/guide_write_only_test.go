package acceptance

import (
	"archive/zip"
	"bytes"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestAccGuideKeepsAPasswordOutOfASavedPlan(t *testing.T) {
	const password = "Vq81-only-in-memory"
	s := newStory(t, "saved-password")
	s.files(`-- chart/Chart.yaml --
{apiVersion: v2, name: shop, version: 1.0.0}
-- chart/templates/login.yaml --
{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: "{{ .Values.database.password }}"}}
`)
	guide := s.fileOfRepository("templates/guides/values-and-secrets.md.tmpl")
	example := regexp.MustCompile("(?s)## Keep a secret out of the state.*?```terraform\n(.*?)```").FindStringSubmatch(guide)
	if example == nil {
		t.Fatal("the guide has no example")
	}
	s.file("main.tf", strings.Replace(example[1], `namespace = "shop"`, `namespace = "NAMESPACE"`, 1))
	s.dir = s.dir.With("TF_VAR_database_password=" + password)
	savesPassword := func() bool {
		file := filepath.Join(t.TempDir(), "saved.tfplan")
		s.plan("-out=" + file)
		saved, err := zip.OpenReader(file)
		s.succeeds(err)
		defer saved.Close()
		return slices.ContainsFunc(saved.File, func(part *zip.File) bool {
			content, err := fs.ReadFile(saved, part.Name)
			s.succeeds(err)
			return bytes.Contains(content, []byte(password)) || bytes.Contains(content, []byte(base64Of(password)))
		})
	}
	if savesPassword() {
		t.Error("the saved plan of the example has the password")
	}
	s.replace("main.tf", "ephemeral = true", "")
	if !savesPassword() {
		t.Error("a saved plan lacks an ordinary variable, so the guide's warning is wrong")
	}
}
