package engine_test

import (
	"encoding/base64"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// signedByKeylessCA has a certificate in a Secret. Like a webhook, the ConfigMap has its CA without the key.
const signedByKeylessCA = `{{ $ca := genCA "ca" 365 }}{{ $tls := genSignedCert "web" nil (list "web.example") 365 $ca }}
{apiVersion: v1, kind: Secret, metadata: {name: tls}, data: {tls.crt: {{ b64enc $tls.Cert }}, tls.key: {{ b64enc $tls.Key }} }}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: ca}, data: {ca: {{ b64enc $ca.Cert }} }}
---
`

func TestALostCertificateGetsANewCA(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", signedByKeylessCA+databaseLogin)
	s.mustApply()
	password := s.loginData("password")
	s.loseObjects("Secret/tls", "Secret/component.c")

	said := s.planWarnings()
	s.wantSays(said, "1 existing value of component NAMESPACE/c will be replaced", "ConfigMap/NAMESPACE/ca .data.ca")
	s.wantOmits(said, "will stay as in the cluster")
	s.mustApply()
	s.wantChain()
	s.compare(password, s.loginData("password"))
}

func TestACAWithItsKeySignsALostCertificate(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", signedByKeylessCA+
		"{apiVersion: v1, kind: Secret, metadata: {name: ca-key}, data: {key: {{ b64enc $ca.Key }} }}")
	s.mustApply()
	authority := s.field("ConfigMap/ca", "data.ca")
	s.loseObjects("Secret/tls", "Secret/component.c")

	s.wantOmits(s.planWarnings(), "will be replaced")
	s.mustApply()
	s.wantChain()
	s.compare(authority, s.field("ConfigMap/ca", "data.ca"))
}

func TestATakeoverRestoresMissingObjectsFromTheManifestOfHelm(t *testing.T) {
	testneed.Slow(t)
	t.Parallel()
	for name, test := range map[string]struct{ login, lost string }{
		"the CA is missing":           {databaseLogin, "ConfigMap/ca"},
		"its certificate is missing":  {lookedUpLogin, "Secret/tls"},
		"the password is transformed": {strings.Replace(databaseLogin, "16", "16 | lower", 1), ""},
	} {
		t.Run(name, func(t *testing.T) {
			template := test.login
			lost := []string{"Secret/login"}
			if test.lost != "" {
				template = signedByKeylessCA + template
				lost = append(lost, test.lost)
			}
			s := newHelmRelease(t, "helm3", template)
			s.must(s.upgrade())
			password := s.loginData("password")
			before := map[string]any{}
			for _, id := range lost {
				before[id+" data"] = s.field(id, "data")
			}
			s.loseObjects(lost...)

			s.importIt()
			s.compare(0, len(s.mustPlan().Preview.Planned.UnknownContent))
			said := s.planText()
			s.wantOmits(said, "will be replaced", "will stay as in the cluster")
			s.mustApply()
			s.wantFields(before)
			if test.lost != "" {
				s.wantChain()
			}
			s.wantOmits(said+canonical(s.prior.Objects)+canonical(s.prior.Private),
				password, base64.StdEncoding.EncodeToString([]byte(password)))
		})
	}
}

func TestATakeoverKnowsThePasswordThatTheChartLooksUp(t *testing.T) {
	s := newHelmRelease(t, "helm3", lookedUpLogin)
	s.must(s.upgrade())
	password := s.loginData("password")
	s.importIt()
	s.compare(0, len(s.mustPlan().Preview.Planned.UnknownContent))
	s.mustApply()
	s.compare(password, s.loginData("password"))
}

func TestARevertedTakeoverRestoresAMissingSecret(t *testing.T) {
	t.Parallel()
	for name, lost := range map[string][]string{
		"the record exists":       {"Secret/login"},
		"the record is lost, too": {"Secret/login", "Secret/component.c"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newHelmRelease(t, "helm3", databaseLogin)
			s.must(s.upgrade())
			s.must(s.upgrade())
			password := s.loginData("password")
			s.importIt()
			s.template(withFailingPods(hookJob("migrate", "pre-upgrade", "")))
			_, err := s.apply()
			s.wantError(err, "pre-upgrade hook")

			for _, id := range lost {
				s.remove(id)
			}
			s.template(databaseLogin)
			s.mustApply()
			s.compare(password, s.loginData("password"))
		})
	}
}
