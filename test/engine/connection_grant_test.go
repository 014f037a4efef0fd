package engine_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// withoutPermissions lets a story apply as a service account that has no role.
func (s *story) withoutPermissions() *story {
	s.Helper()
	actor, err := s.rig.engine.As(s.namespace, "ci")
	s.must(err)
	s.engine = actor
	return s
}

// grantAsAdvised runs the commands of an error as an administrator, and waits until the account may delete some objects.
func (s *story) grantAsAdvised(said string, ids ...string) {
	s.Helper()
	s.wantOmits(said, "escalate", "bind,", ",bind", "*")
	for _, name := range regexp.MustCompile(`create clusterrolebinding (\S+)`).FindAllStringSubmatch(said, -1) {
		s.leaves(s.named("ClusterRole.rbac.authorization.k8s.io/" + name[1]))
		s.leaves(s.named("ClusterRoleBinding.rbac.authorization.k8s.io/" + name[1]))
	}
	s.runAdvised(said)
	for _, id := range ids {
		s.awaitPermission("delete", id)
	}
}

func (s *story) awaitPermission(verb, id string) {
	s.Helper()
	obj := s.named(id)
	s.eventually("the account may "+verb+" "+id, func() bool {
		may, err := s.engine.Access().Cluster.May(s.Context(), cluster.Permission{Verb: verb, Type: s.typeOf(obj), Namespace: obj.GetNamespace()})
		return err == nil && may
	})
}

func TestOneGrantLastsForTheLifeOfAComponent(t *testing.T) {
	t.Parallel()
	const (
		secret = "---\n{apiVersion: v1, kind: Secret, metadata: {name: key}, stringData: {k: one}}\n"
		later  = `---
{apiVersion: v1, kind: Service, spec: {ports: [{port: 80}]},
  metadata: {name: web, annotations: {terraform-provider-component/apply-order: "1", terraform-provider-component/update-policy: replace, v: one}}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: migrate, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}},
  spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: "app:one"}]}}}}
---`
	)
	manifests := settings + secret + later + deploymentOf("web", "args: [one]")
	s := newRig(t).chartStory("c", manifests).withoutPermissions()
	s.wantOmits(s.planWarnings(), "kubectl")
	_, err := s.apply()
	problems := session.ProblemsToReport(err)
	s.compare(1, len(problems))
	said := session.GrantAdvice(err) + "\n"
	s.wantOmits(said, "clusterrole")
	s.compare("configmaps,deployments.apps,jobs.batch,secrets,services", s.advised(said, `--resource=(\S+)`))
	s.grantAsAdvised(said, "ConfigMap/settings")

	s.mustApply()
	s.template(strings.NewReplacer(secret, "", "v: one", "v: two", "app:one", "app:two", "[one]", "[two]").Replace(manifests))
	s.mustApply()

	// The role for a further kind needs another name.
	s.template(manifests + "---\n{apiVersion: v1, kind: ServiceAccount, metadata: {name: web}}")
	_, err = s.apply()
	said = s.oneError(err, "Missing permission", "--resource=serviceaccounts\n")
	s.grantAsAdvised(said, "ServiceAccount/web")
	s.mustApply()
	s.mustDestroy()
	s.compare(true, s.live("Deployment.apps/web") == nil)
}

func TestOneGrantCoversTheClusterAndAKindThatIsNotServedYet(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", gadgetType+"---\n{apiVersion: GROUP/v1, kind: Gadget, metadata: {name: ours}}\n---\n"+settings+
		"---\n{apiVersion: v1, kind: Namespace, metadata: {name: NAMESPACE-own}}").withoutPermissions()
	_, err := s.apply()
	said := r.oneError(err, "Missing permission", "--resource=customresourcedefinitions.apiextensions.k8s.io,namespaces\n")
	r.wantOmits(r.advised(said, `(create clusterrole .*)`), "configmaps", "gadgets")
	s.grantAsAdvised(said, "ConfigMap/settings", "Namespace/NAMESPACE-own")
	s.mustApply()
	r.mustLive("Gadget.GROUP/ours")
	s.mustDestroy()
}

func TestOneGrantCoversTheHookOfADeletion(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", "{apiVersion: v1, kind: ConfigMap, metadata: {name: farewell, annotations: {helm.sh/hook: pre-delete}}}")
	s.mustApply()
	s.create(`{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: reader},
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}, subjects: [{kind: ServiceAccount, name: ci}]}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: reader}, rules: [{apiGroups: [""], resources: [configmaps], verbs: [get]}]}`)
	s.withoutPermissions().awaitPermission("get", "ConfigMap/farewell")
	s.grantAsAdvised(s.oneError(s.destroy(), "Missing permission"), "ConfigMap/farewell")
	s.mustDestroy()
}

func TestOtherRefusalsGrantNoFurtherVerbs(t *testing.T) {
	t.Parallel()
	t.Run("a refresh only reads", func(t *testing.T) {
		t.Parallel()
		s := newRig(t).story("c", settings)
		s.mustApply()
		_, err := s.withoutPermissions().engine.Refresh(t.Context(), s.identity(), *s.prior)
		s.compare("get", s.advised(session.GrantAdvice(err), `--verb=(\S+)`))
	})
	t.Run("a Role has more than the account holds", func(t *testing.T) {
		t.Parallel()
		s := newRig(t).story("c", `{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: nodes},
  rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}`).withoutPermissions()
		_, err := s.apply()
		s.grantAsAdvised(s.oneError(err, "Missing permission"), "Role.rbac.authorization.k8s.io/nodes")
		_, err = s.apply()
		s.wantOmits(s.oneError(err, "not currently held"), "kubectl")
	})
}
