package engine_test

// tenantName is that of the objects of another team in the chart's Namespace.
const tenantName = "tenant"

// tenantPolicy is what the chart provides for all pods in its Namespace.
const tenantPolicy = "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, " +
	"spec: {podSelector: {}, policyTypes: [Ingress]}}"

// atHome returns a rig whose namespace is that of the database.
func (l *ledgerStory) atHome() *rig {
	r := *l.rig
	r.namespace = l.home()
	return &r
}

// moveTenantIn lets another team run a Deployment. If the chart has a CRD, that team also gets a database.
func (l *ledgerStory) moveTenantIn() {
	l.Helper()
	l.note("a tenant moves in")
	l.atHome().apply("kubectl", workload("Deployment", tenantName, ""))
	if l.plot.operator == operatorWithCRD {
		l.atHome().apply("kubectl", "{apiVersion: "+l.group+"/v1, kind: Database, metadata: {name: "+tenantName+"}}")
		l.operateDatabases()
	}
	l.hasTenant = true
	l.settled = l.look()
}

// moveTenantOut deletes the objects of the other team.
func (l *ledgerStory) moveTenantOut() {
	l.Helper()
	l.note("   the tenant moves out")
	l.removeIfPresent("Deployment.apps/" + l.home() + "/" + tenantName)
	if l.plot.operator == operatorWithCRD {
		l.removeIfPresent("Database." + l.group + "/" + l.home() + "/" + tenantName)
	}
	l.hasTenant = false
	l.awaitDeletedDatabases()
}
