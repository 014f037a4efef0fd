package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

const (
	portedWorkload = "Deployment.apps/web"
	portedService  = "Service/web"
)

// portedManifests has a named and an unnamed port with a protocol, and a UDP port with the same number.
func portedManifests(protocol, turn, podSpec string) string {
	return strings.NewReplacer("PROTOCOL", protocol, "TURN", turn, "POD", podSpec).Replace(`
{apiVersion: v1, kind: Service, metadata: {name: web, labels: {turn: TURN}},
  spec: {ports: [{name: dns, port: 53, targetPort: 53, protocol: PROTOCOL}, {name: udp, port: 53, protocol: UDP}]}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, labels: {turn: TURN}},
  spec: {replicas: 0, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {POD containers: [{name: x, image: x,
    ports: [{name: dns, containerPort: 53, protocol: PROTOCOL}, {containerPort: 80, protocol: PROTOCOL}, {containerPort: 53, protocol: UDP}]}]}}}}`)
}

// livePorts returns the ports of the Service and the containers of [portedManifests].
func (r *rig) livePorts() string {
	return canonical([]any{r.field(portedService, "spec.ports"), r.field(portedWorkload, "spec.template.spec.containers")})
}

// manageUnderProtocol puts a protocol into the keys under which the ports are managed, as a provider did that sent
// the manifests as they were written.
func (r *rig) manageUnderProtocol(protocol string) {
	r.Helper()
	for _, id := range []string{portedService, portedWorkload} {
		entries := canonical(r.field(id, "metadata.managedFields"))
		r.wantSays(entries, `\"protocol\":\"TCP\"`)
		entries = strings.ReplaceAll(entries, `\"TCP\"`, strings.ReplaceAll(protocol, `"`, `\"`))
		r.edit(id, `{"metadata": {"managedFields": `+entries+`}}`)
	}
}

func TestAnEmptyProtocolBlocksNoUpdate(t *testing.T) {
	testneed.Slow(t)
	t.Parallel()
	for name, c := range map[string]struct {
		protocol      string
		earlier       bool
		ignoresAField bool
		policy        component.UpdatePolicy
	}{
		"null":                       {protocol: "null"},
		"an empty string":            {protocol: `""`, ignoresAField: true},
		"null, of an earlier build":  {protocol: "null", earlier: true, ignoresAField: true},
		"empty, of an earlier build": {protocol: `""`, earlier: true},
		"with the policy replace":    {protocol: "null", policy: component.UpdateReplace},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			const account = "serviceAccountName: default,"
			s := newRig(t).story("c", portedManifests(c.protocol, "a", account))
			if c.policy != "" {
				s.component.Defaults.Update = c.policy
			}
			if c.ignoresAField {
				s.component.IgnoreFields = component.FieldPaths{"*": {"/spec/replicas"}}
			}
			s.mustApply()
			// The planned objects keep the protocol, so that the states of earlier builds get empty plans.
			s.wantSays(canonical(s.prior.Objects), `\"protocol\":`+strings.ReplaceAll(c.protocol, `"`, `\"`))
			if c.earlier {
				s.manageUnderProtocol(c.protocol)
				s.wantNothingToDo()
			}
			ports, template := s.livePorts(), s.field(portedWorkload, "spec.template")

			s.write(portedManifests(c.protocol, "b", account))
			s.wantNoWarning()
			s.mustApply()
			s.compare(ports, s.livePorts())
			s.compare(template, s.field(portedWorkload, "spec.template"))

			// The refresh sees an edit in such a port, and nothing else.
			s.edit(portedService, `{"spec": {"ports": [{"name": "dns", "port": 53, "targetPort": 54}, {"name": "udp", "port": 53, "protocol": "UDP"}]}}`)
			details := s.plannedDetails()
			s.wantSays(details, "targetPort: 54 -> 53")
			s.wantOmits(details, ".protocol")
			s.mustApply()
			s.compare(ports, s.livePorts())

			// Only a PUT removes the account, which the provider merges itself.
			s.write(portedManifests(c.protocol, "b", ""))
			s.mustApply()
			s.compare(ports, s.livePorts())
			s.wantFields(map[string]any{portedWorkload + " spec.template.spec.serviceAccountName": nil})
		})
	}
}

func TestAPortOfAnEarlierBuildCanChangeAndLeave(t *testing.T) {
	t.Parallel()
	for name, protocol := range map[string]string{"null": "null", "an empty string": `""`} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", portedManifests(protocol, "a", ""))
			s.mustApply()
			s.manageUnderProtocol(protocol)

			changed := strings.NewReplacer(
				"{containerPort: 80, protocol: "+protocol+"}, ", "",
				"dns, containerPort: 53", "dns, containerPort: 54",
				"dns, port: 53", "dns, port: 54",
			).Replace(portedManifests(protocol, "a", ""))
			s.write(changed)
			s.wantOmits(s.planWarnings(), "will keep")
			s.mustApply()

			fresh := newRig(t)
			fresh.create(changed)
			s.compare(fresh.livePorts(), s.livePorts())
		})
	}
}

func TestARollbackKeepsThePortsOfAnEarlierBuild(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", portedManifests("null", "a", ""))
	s.component.OnNotReady = component.NotReadyRollsBack
	s.mustApply()
	s.manageUnderProtocol("null")
	ports := s.livePorts()

	s.write(strings.ReplaceAll(portedManifests("null", "b", ""), "containerPort: 80", "containerPort: 81") + "\n---\n" + failingMap)
	_, err := s.apply()
	s.wantError(err, "was rolled back")
	s.compare(ports, s.livePorts())

	s.write(portedManifests("null", "a", ""))
	s.mustApply()
	s.compare(ports, s.livePorts())
}

func TestAReleaseWithAnEmptyProtocolIsTakenOver(t *testing.T) {
	s := newHelmRelease(t, "helm3", portedManifests("null", "a", ""))
	s.must(s.upgrade())
	ports := s.livePorts()
	s.importIt()
	s.compare("2 to take over", s.mustPlan().Preview.Planned.Summary)
	s.mustApply()
	s.compare(ports, s.livePorts())
}
