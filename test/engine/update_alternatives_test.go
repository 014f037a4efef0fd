package engine_test

import (
	"strings"
	"testing"
)

func TestDefaultsGoWithTheirAlternative(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	const web = `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 0, selector: {matchLabels: {a: b}},
  template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: app}],
    volumes: [{name: a SOURCE}, {name: b SOURCE}, {name: c}]}}}}`
	s := r.story("c", strings.ReplaceAll(web, " SOURCE", ""))
	s.mustApply()
	s.write(strings.ReplaceAll(web, " SOURCE", ", configMap: {name: x}"))
	s.mustApply()
	const source = `"configMap":{"defaultMode":420,"name":"x"}`
	r.compare(`[{`+source+`,"name":"a"},{`+source+`,"name":"b"},{"emptyDir":{},"name":"c"}]`,
		canonical(r.field("Deployment.apps/web", "spec.template.spec.volumes")))
}

func TestInjectedFieldsGoWithTheirAlternative(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.create(`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: links.GROUP}, spec: {
  group: GROUP, scope: Namespaced, names: {kind: Link, plural: links}, versions: [{name: v1, served: true, storage: true, schema: {
    openAPIV3Schema: {type: object, properties: {spec: {type: object,
      x-kubernetes-validations: [{rule: "!has(self.plain) || !has(self.tls) && !has(self.caBundle) && !has(self.cipher)"}],
      properties: {plain: {type: boolean}, caBundle: {type: string}, cipher: {type: string},
        tls: {type: object, additionalProperties: {type: string}}, proxy: {type: object, additionalProperties: {type: string}}}}}}}}]}}`)
	const link = "{apiVersion: GROUP/v1, kind: Link, metadata: {name: x}, spec: "
	r.parse(link + "{}}") // waits until the type is served
	s := r.story("c", link+"{tls: {host: a}, proxy: {host: a}}}")
	s.mustApply()
	r.editAs("injector", "Link.GROUP/x", `{"spec": {"caBundle": "ca", "cipher": "strong", "tls": {"key": "k"}, "proxy": {"key": "k"}}}`)

	// A setting of another manager is not part of what the manifest has dropped.
	s.write(link + "{plain: true}}")
	_, err := s.plan()
	r.wantError(err, "failed rule")

	r.editAs("injector", "Link.GROUP/x", `{"spec": {"cipher": null}}`)
	s.mustApply()
	r.compare(`{"plain":true,"proxy":{"key":"k"}}`, canonical(r.field("Link.GROUP/x", "spec")))
}
