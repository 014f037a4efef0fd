package engine_test

import (
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"net/http"
	"strings"
	"testing"
)

// preferredLogin prefers a live Secret to a configured password, like the helper of Bitnami.
var preferredLogin = strings.Replace(lazyLogin, "randAlphaNum 16", ".Values.password | default (randAlphaNum 16)", 1)

// destroyWithClaim starts again as a user of Helm would.
func (s *story) destroyWithClaim() {
	s.Helper()
	s.mustDestroy()
	s.remove(claimOfSet)
	s.eventually("the PVC is gone", func() bool { return s.live(claimOfSet) == nil })
}

func (s *story) loginData(key string) string {
	s.Helper()
	text, err := base64.StdEncoding.DecodeString(fmt.Sprint(s.field("Secret/login", "data."+key)))
	s.must(err)
	return string(text)
}

func TestWhichPasswordAReinstallationGets(t *testing.T) {
	t.Parallel()
	derived := strings.Replace(lazyLogin, "randAlphaNum 16", "randAlphaNum 16 | sha256sum", 1)
	configure := func(s *story) { s.setValues(map[string]any{"password": "configured"}) }
	for name, test := range map[string]struct {
		login        string
		between      func(*story)
		isConfigured bool
	}{
		"the configured one, if the PVC is gone":   {preferredLogin, func(s *story) { s.destroyWithClaim(); configure(s) }, true},
		"that of the PVC, if it exists":            {preferredLogin, func(s *story) { s.mustDestroy(); configure(s) }, false},
		"the generated one, for a retained volume": {preferredLogin, (*story).destroyWithClaim, false},
		"even if the template derives it":          {derived, (*story).destroyWithClaim, false},
		"the former one, if the PVC may exist": {preferredLogin, func(s *story) {
			s.mustDestroy()
			configure(s)
			s.failLists("persistentvolumeclaims", http.StatusForbidden, "User tenant cannot list them")
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("c", test.login+readingLogin(dbWith("")))
			s.mustApply()
			want := s.loginData("password")
			if test.isConfigured {
				want = "configured"
			}

			test.between(s)
			s.mustApply()
			s.compare(want, s.loginData("password"))
			s.wantNothingToDo()
		})
	}
}

func TestAChartFindsALeftSecretThatItDoesNotRender(t *testing.T) {
	t.Parallel()
	const found = `(lookup "v1" "Secret" .Release.Namespace "login")`
	for name, value := range map[string]string{
		"it needs the Secret": "{{ not (empty (required `no Secret` " + found + ".data)) }}",
		"it only asks":        "{{ not (empty " + found + ") }}",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("c", lazyLogin+readingLogin(dbWith("")))
			s.mustApply()
			s.destroyWithClaim()

			s.template(annotatedMap("seen", "", "'"+value+"'"))
			s.mustApply()
			s.compare("true", s.field("ConfigMap/seen", "data.k"))
		})
	}
}

func TestAnUpdateFindsALeftSecretWithoutItsPVC(t *testing.T) {
	t.Parallel()
	whole := preferredLogin + readingLogin(dbWith(""))
	s := newRig(t).chartStory("c", whole)
	s.mustApply()
	password := s.loginData("password")
	s.template(settings)
	s.mustApply()
	s.remove(claimOfSet)
	s.eventually("the PVC is gone", func() bool { return s.live(claimOfSet) == nil })

	s.template(whole)
	s.setValues(map[string]any{"password": "configured"})
	s.mustApply()
	s.compare(password, s.loginData("password"))
}

func TestAReinstallationGetsACertificateForItsHost(t *testing.T) {
	t.Parallel()
	const login = `{{ $tls := genSelfSignedCert .Values.host nil (list .Values.host) 365 }}
{apiVersion: v1, kind: Secret, metadata: {name: login},
  data: {password: "{{ randAlphaNum 16 | b64enc }}", crt: "{{ b64enc $tls.Cert }}", key: "{{ b64enc $tls.Key }}"}}`
	s := newRig(t).chartStory("c", login+readingLogin(dbWith("")))
	s.setValues(map[string]any{"host": "former.example"})
	s.mustApply()
	password := s.loginData("password")
	s.mustDestroy()

	s.setValues(map[string]any{"host": "next.example"})
	s.mustApply()
	s.wantNothingToDo()
	s.compare(password, s.loginData("password"))
	block, _ := pem.Decode([]byte(s.loginData("crt")))
	certificate, err := x509.ParseCertificate(block.Bytes)
	s.must(err)
	s.compare([]string{"next.example"}, certificate.DNSNames)
}
