package acceptance

import (
	"path/filepath"
	"slices"

	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/test/support/live"
)

// footprint is what the section "Adapt the Roles" tells users to add to its Roles for a component.
type footprint struct {
	// kinds are those that the component contains or defines.
	kinds []schema.GroupResource
	// grants are the rules of its own Roles.
	grants []rbacv1.PolicyRule
	// clusterWide means that it has objects outside its namespace.
	clusterWide bool
}

func (f footprint) rules(verbs ...string) (rules []rbacv1.PolicyRule) {
	for _, kind := range f.kinds {
		rules = append(rules, rbacv1.PolicyRule{APIGroups: []string{kind.Group}, Resources: []string{kind.Resource}, Verbs: verbs})
	}
	return rules
}

// printedRules returns the rules of a Role in the guide. Further kinds get the verbs of its last rule.
func (s *story) printedRules(file string, needs footprint) []rbacv1.PolicyRule {
	var role rbacv1.Role
	s.succeeds(yaml.UnmarshalStrict([]byte(s.fileOfRepository("test/excerpts/permissions/"+file)), &role))
	return append(role.Rules, needs.rules(role.Rules[len(role.Rules)-1].Verbs...)...)
}

// planningUser returns the kubeconfig of a user with the guide's Role for plans.
func (s *story) planningUser(needs footprint) string {
	if !needs.clusterWide {
		return s.userWith(s.namespace, s.printedRules("plan.yaml", needs))
	}
	needs.kinds = append(slices.Clone(needs.kinds), corev1.Resource("namespaces"))
	return s.userWith(metav1.NamespaceAll, s.printedRules("plan.yaml", needs))
}

// applyingUser returns the kubeconfig of a user with the guide's Role for applies.
func (s *story) applyingUser(needs footprint) string {
	return s.userWith(s.namespace, append(s.printedRules("apply.yaml", needs), needs.grants...))
}

// tenantUser returns the kubeconfig of a user with the role admin. Operators add their kinds to that role.
func (s *story) tenantUser(needs footprint) string {
	var rules []rbacv1.PolicyRule
	roles := s.clientset().RbacV1().ClusterRoles()
	s.eventually("the role admin has gathered the rules of edit and view", func() bool {
		admin, err := roles.Get(s.ctx, "admin", metav1.GetOptions{})
		s.succeeds(err)
		rules = admin.Rules
		return slices.ContainsFunc(rules, func(rule rbacv1.PolicyRule) bool { return slices.Contains(rule.Resources, "pods/log") })
	})
	return s.userWith(s.namespace, append(rules, needs.rules(rbacv1.VerbAll)...))
}

func (s *story) clientset() kubernetes.Interface {
	config, err := live.Config(s.kubeconfig)
	s.succeeds(err)
	client, err := kubernetes.NewForConfig(config)
	s.succeeds(err)
	return client
}

// userWith returns the kubeconfig of a new account whose rules are in force in one namespace, or in all.
func (s *story) userWith(namespace string, rules []rbacv1.PolicyRule) string {
	client, options := s.clientset(), metav1.CreateOptions{}
	rbac, accounts := client.RbacV1(), client.CoreV1().ServiceAccounts(s.namespace)
	role, err := rbac.ClusterRoles().Create(s.ctx, &rbacv1.ClusterRole{ObjectMeta: metav1.ObjectMeta{GenerateName: s.namespace + "-"}, Rules: rules}, options)
	s.succeeds(err)
	named, ref := metav1.ObjectMeta{Name: role.Name}, rbacv1.RoleRef{Kind: "ClusterRole", Name: role.Name}
	_, err = accounts.Create(s.ctx, &corev1.ServiceAccount{ObjectMeta: named}, options)
	s.succeeds(err)
	subjects := []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: s.namespace, Name: role.Name}}
	if namespace == metav1.NamespaceAll {
		_, err = rbac.ClusterRoleBindings().Create(s.ctx, &rbacv1.ClusterRoleBinding{ObjectMeta: named, RoleRef: ref, Subjects: subjects}, options)
	} else {
		_, err = rbac.RoleBindings(namespace).Create(s.ctx, &rbacv1.RoleBinding{ObjectMeta: named, RoleRef: ref, Subjects: subjects}, options)
	}
	s.succeeds(err)
	question := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
		User:               "system:serviceaccount:" + s.namespace + ":" + role.Name,
		ResourceAttributes: &authorizationv1.ResourceAttributes{Namespace: s.namespace, Verb: "get", Resource: "secrets"},
	}}
	s.eventually("the user may read records", func() bool {
		answer, err := client.AuthorizationV1().SubjectAccessReviews().Create(s.ctx, question, options)
		s.succeeds(err)
		return answer.Status.Allowed
	})
	token, err := accounts.CreateToken(s.ctx, role.Name, &authenticationv1.TokenRequest{}, options)
	s.succeeds(err)
	return s.kubeconfigWithToken(token.Status.Token)
}

func (s *story) kubeconfigWithToken(token string) string {
	config, err := clientcmd.LoadFromFile(s.kubeconfig)
	s.succeeds(err)
	config.AuthInfos[config.Contexts[config.CurrentContext].AuthInfo] = &clientcmdapi.AuthInfo{Token: token}
	path := filepath.Join(s.TempDir(), "kubeconfig")
	s.succeeds(clientcmd.WriteToFile(*config, path))
	return path
}
