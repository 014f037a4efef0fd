package migrate

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"
)

const helmProvider = "helm"

// These options have the same names and meanings in both providers.
var (
	connectionOptions = strings.Fields(`host config_path config_paths config_context config_context_auth_info config_context_cluster
		cluster_ca_certificate client_certificate client_key token username password insecure tls_server_name proxy_url`)
	execOptions     = []string{"api_version", "command", "args", "env"}
	registryOptions = []string{"url", "username", "password"}
)

// unneededOptions are the options of the Helm provider that nothing has to replace.
var unneededOptions = strings.Fields("version debug experiments plugins_path burst_limit qps repository_cache")

// environmentOptions are the options of the Helm provider that this one only reads from Helm's variables.
var environmentOptions = map[string]string{
	"registry_config_path":   "HELM_REGISTRY_CONFIG",
	"repository_config_path": "HELM_REPOSITORY_CONFIG",
}

func providerName(provider, alias string) string { return strings.TrimSuffix(provider+"."+alias, ".") }

// helmAlias returns the alias in a reference to a configuration of the Helm provider.
func helmAlias(e hclsyntax.Expression) (alias string, ok bool) {
	if key, isKey := e.(*hclsyntax.ObjectConsKeyExpr); isKey {
		e = key.Wrapped
	}
	p := pathOf(e)
	hasAlias := len(p) == 2 && p.is(1, attributeStep)
	return p.name(1), p.name(0) == helmProvider && (len(p) == 1 || hasAlias)
}

// providers returns the blocks that configure a provider with an alias.
func (m *module) providers(name, alias string) []block {
	var found []block
	for _, b := range m.blocks("provider", name) {
		if own, _ := constantText(argument(b.Body, "alias")); own == alias {
			found = append(found, b)
		}
	}
	return found
}

// convertProvider returns a block for this provider that connects like a block of the Helm provider.
func convertProvider(helm block, r *report) string {
	var parts []string
	for _, a := range inOrder(helm.Body) {
		switch a.Name {
		case "alias":
			parts = append([]string{"alias = " + helm.file.code(a.Expr)}, parts...)
		case "kubernetes":
			parts = append(parts, connectionBlock(helm.file.fieldsOf(a.Expr)))
		case "registries":
			parts = append(parts, registryBlocks(helm, a.Expr)...)
		case "helm_driver":
			driver, known := constantText(a.Expr)
			if !known || !strings.HasPrefix("secrets", strings.ToLower(driver)) {
				r.refuse(a.NameRange, "Its provider sets helm_driver, and a takeover only finds releases in Secrets.")
			}
		default:
			if variable, known := environmentOptions[a.Name]; known {
				r.note(a.NameRange, "%s is not copied. To use that file, set the environment variable %s.", a.Name, variable)
			} else if !slices.Contains(unneededOptions, a.Name) {
				r.refuse(a.NameRange, "Its provider sets %s, which is not an option of the Helm provider 2.17 or 3.1.", a.Name)
			}
		}
	}
	for _, b := range helm.Body.Blocks {
		switch kind := kindOf(b); kind {
		case "kubernetes", "registry":
			parts = append(parts, helm.file.text(spanOf(b.Range())))
		case "experiments":
		default:
			r.refuse(b.DefRange(), "Its provider has a %s block, which is not an option of the Helm provider 2.17 or 3.1.", kind)
		}
	}
	if len(parts) == 0 {
		return `provider "component" {}`
	}
	return format("provider \"component\" {\n" + strings.Join(parts, "\n\n") + "\n}")
}

func connectionBlock(connection fields) string {
	text := "kubernetes {\n" + connection.arguments(connectionOptions)
	if !connection.mayHave("exec") {
		return text + "}"
	}
	collection := connection.value("exec")
	if connection.items != nil {
		exec := connection.file.fieldsOf(connection.items["exec"])
		if exec.items != nil {
			return text + "\nexec {\n" + exec.arguments(execOptions) + "}\n}"
		}
		collection = exec.code
	}
	return text + "\n" + dynamicBlock("exec", collection+"[*]", execOptions) + "\n}"
}

func registryBlocks(helm block, registries hclsyntax.Expression) []string {
	list, ok := registries.(*hclsyntax.TupleConsExpr)
	if !ok {
		return []string{dynamicBlock("registry", helm.orDefault(registries, "[]"), registryOptions)}
	}
	var blocks []string
	for _, registry := range list.Exprs {
		blocks = append(blocks, "registry {\n"+helm.file.fieldsOf(registry).arguments(registryOptions)+"}")
	}
	return blocks
}

func dynamicBlock(kind, collection string, options []string) string {
	content := fields{code: kind + ".value"}.arguments(options)
	return "dynamic \"" + kind + "\" {\nfor_each = " + collection + "\ncontent {\n" + content + "}\n}"
}
