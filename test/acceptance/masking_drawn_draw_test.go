package acceptance

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// secretShapes are the forms of the drawn secrets. In each, "x", "X", "9" and "f" stand for a random letter, capital,
// digit and hexadecimal letter. All other characters stay.
var secretShapes = []string{
	"xxx", "999999", "xxxxxx", "Xxxxx-Xxxxx-99", "xxxxx xxxxxx xxxx", "f9f99ff9-9f9f-99ff-f9f9-9ff99f9f9f99",
	"Xx9<xx>&X9x'xx!", "xX9xXx99XxxX9xXxxX9x9XxX", "https://xxxx.example.com/X99/xX9xXx9X", "xxxxx: Xx9xx\nxxxxxx: 9xXx9",
}

// drawSecret fills a shape. The letters are consonants that make no word, so that the source has none of them.
func drawSecret(random *rand.Rand, shape string) string {
	alphabets := map[rune]string{'x': "bgjkqvwz", 'X': "BGJKQVWZ", '9': "123456789", 'f': "abcdf"}
	const fixedPart = "example.com"

	parts := strings.Split(shape, fixedPart)
	for i, part := range parts {
		parts[i] = strings.Map(func(r rune) rune {
			if alphabet := alphabets[r]; alphabet != "" {
				return rune(alphabet[random.IntN(len(alphabet))])
			}
			return r
		}, part)
	}
	return strings.Join(parts, fixedPart)
}

// transformation is a function of templates, and Terraform's counterpart for the arguments that pass no template.
type transformation struct{ template, hcl string }

var transformations = []transformation{
	{"b64enc", "base64encode(%s)"},
	{"b32enc", "base64encode(strrev(%s))"},
	{"upper", "upper(%s)"},
	{"title", "title(%s)"},
	{"sha256sum", "sha256(%s)"},
	{"sha1sum | trunc 12", "substr(sha1(%s), 0, 12)"},
	{"urlquery", "urlencode(%s)"},
	{"html", `replace(%s, "<", "&lt;")`},
	{"toJson", "jsonencode(%s)"},
	{`replace "-" ""`, `replace(%s, "-", "")`},
	{`printf "-p%s"`, `format("-p%%s", %s)`},
	{`printf "%x"`, "md5(%s)"},
	{`printf "app:%s@db"`, `format("app:%%s@db", %s)`},
	{`splitList "" | reverse | join ""`, "strrev(%s)"},
}

// secretField is a place in an object. Its manifest has VALUE in the place of a string, or of a part of one.
type secretField struct {
	name, id, manifest string
	// around is the string, with %s for the value.
	around string
}

const (
	drawnConfigMap = `{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "NAME"%s}, "data": {"own": "stays"%s}}`
	drawnWorkload  = `{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "NAME"}, "spec": {"replicas": 0,
"selector": {"matchLabels": {"app": "NAME"}}, "template": {"metadata": {"labels": {"app": "NAME"}},
"spec": {"containers": [{"name": "app", "image": "registry.example/app:1", %s}]}}}}`
	drawnFeed = `{"apiVersion": "GROUP/v1", "kind": "Feed", "metadata": {"name": "NAME"}, "spec": {%s}}`
)

var secretFields = []secretField{
	{name: "entry", id: "ConfigMap", manifest: fmt.Sprintf(drawnConfigMap, "", `, "door": VALUE`), around: "%s"},
	{name: "file", id: "ConfigMap", manifest: fmt.Sprintf(drawnConfigMap, "", `, "app.conf": VALUE`), around: "workers 4\nlicence = %s\ncache on\n"},
	{
		name: "long file", id: "ConfigMap", manifest: fmt.Sprintf(drawnConfigMap, "", `, "long.conf": VALUE`),
		around: strings.Repeat("allow every visitor\n", 500) + "licence %s\n",
	},
	{name: "annotation", id: "ConfigMap", manifest: fmt.Sprintf(drawnConfigMap, `, "annotations": {"note": VALUE}`, ""), around: "%s"},
	{name: "variable", id: "Deployment.apps", manifest: fmt.Sprintf(drawnWorkload, `"env": [{"name": "HOOK", "value": VALUE}]`), around: "%s"},
	{name: "flag", id: "Deployment.apps", manifest: fmt.Sprintf(drawnWorkload, `"args": ["--serve", VALUE]`), around: "--licence=%s"},
	{
		name: "script", id: "Deployment.apps", manifest: fmt.Sprintf(drawnWorkload, `"command": ["sh", "-c", VALUE]`),
		around: "set -e\nlogin %s now\nserve\n",
	},
	{name: "custom field", id: "Feed.GROUP", manifest: fmt.Sprintf(drawnFeed, `"serverRef": {"name": "db", "login": VALUE}`), around: "%s"},
	{name: "key of an item", id: "Feed.GROUP", manifest: fmt.Sprintf(drawnFeed, `"peers": [{"key": VALUE, "weight": 1}]`), around: "%s"},
	{name: "annotation of the application", id: "ConfigMap", around: "/hooks/%s",
		manifest: fmt.Sprintf(drawnConfigMap, `, "annotations": {"app.kubernetes.io/hook": VALUE}`, "")},
	{name: "working folder", id: "Deployment.apps", manifest: fmt.Sprintf(drawnWorkload, `"workingDir": VALUE`), around: "/hooks/%s"},
}

// customFields are the fields of a custom resource whose names suggest no free text.
var customFields = []string{
	`"assumeRolePolicy": VALUE`, `"hosts": [VALUE]`, `"host": VALUE`, `"dnsNames": [VALUE]`, `"type": VALUE`, `"version": VALUE`,
	`"schedule": VALUE`, `"port": VALUE`, `"protocol": VALUE`, `"size": VALUE`, `"mountPath": VALUE`, `"secretName": VALUE`,
	`"server": {"name": VALUE}`, `"tokenRef": {"key": VALUE}`, `"resources": {"limits": {"licence": VALUE}}`,
	`"selector": {"matchLabels": {"team": VALUE}}`, `"tolerations": [{"effect": VALUE}]`, `"securityContext": {"user": VALUE}`,
}

// drawCustomField returns one of [customFields]. The value has a path, because a mere word or host may be printed there.
func drawCustomField(random *rand.Rand) secretField {
	field := customFields[random.IntN(len(customFields))]
	return secretField{name: field, id: "Feed.GROUP", manifest: fmt.Sprintf(drawnFeed, field), around: "/hooks/%s"}
}

// secretArguments pass a secret. SECRET stands for the variable. The first ones pass it to a template.
var secretArguments = []string{
	`values = { licence = SECRET }`,
	`values = [yamlencode({ licence = SECRET, other = "harmless" })]`,
	`set = [{ name = "licence", value = SECRET, type = "string" }]`,
	`set_list = [{ name = "licence", value = [SECRET] }]`,
	bySubstitution, byPatch, byInlineFile,
}

const (
	bySubstitution = "post_build.substitute"
	byPatch        = "post_build.patch"
	byInlineFile   = "source.files"
)

// The kinds of plans.
const (
	planCreates     = "create"
	planAdopts      = "adoption"
	planAdoptsPlain = "adoption without inputs"
	planAdds        = "addition"
	planRotates     = "rotation"
	planRemoves     = "removal"
	planUpgrades    = "source that no longer uses it"
	planResets      = "drift"
	planResumes     = "end of a suspension"
	planSuspended   = "suspension"
)

var secretPlans = []string{
	planCreates, planAdopts, planAdds, planRotates, planRemoves, planUpgrades, planResets, planResumes, planSuspended,
	planAdoptsPlain,
}

// secretCase is one component, with all that is drawn for it but the secrets.
type secretCase struct {
	name, shape, argument, plan string
	field                       secretField
	chain                       []transformation
}

// drawSecretCases draws components. It deals shapes, arguments, fields and plans like cards, so that a few cases have
// each of them.
func drawSecretCases(random *rand.Rand, n int) (all []secretCase) {
	deal := func(cards int) (order []int) {
		for len(order) < n {
			order = append(order, random.Perm(cards)...)
		}
		return order
	}
	shapes, arguments := deal(len(secretShapes)), deal(len(secretArguments))
	fields, plans := deal(len(secretFields)), deal(len(secretPlans))

	for i := range n {
		c := secretCase{
			name:     fmt.Sprintf("case%02d", i),
			shape:    secretShapes[shapes[i]],
			argument: secretArguments[arguments[i]],
			field:    secretFields[fields[i]],
			plan:     secretPlans[plans[i]],
		}
		if i%4 == 0 {
			c.field = drawCustomField(random)
		}
		if c.plan == planAdoptsPlain {
			c.argument = secretArguments[0] // It is never set, whereas inline files would be an input.
		}
		for range random.IntN(3) {
			c.chain = append(c.chain, transformations[random.IntN(len(transformations))])
		}
		all = append(all, c)
	}
	return all
}

func (c secretCase) String() string {
	return fmt.Sprintf("%s: %s of %q from %s through %v into the %s", c.name, c.plan, c.shape, c.argument, c.chain, c.field.name)
}

// manifestWith returns the manifest with some text in the place of its string.
func (c secretCase) manifestWith(value string) string {
	return strings.NewReplacer("VALUE", value, `"NAME"`, `"`+c.name+`"`, "\n", " ").Replace(c.field.manifest)
}

// typedByHand returns the manifest with a secret that no input has.
func (c secretCase) typedByHand(secret string) string {
	return c.manifestWith(fmt.Sprintf("%q", fmt.Sprintf(c.field.around, secret)))
}

// configuration returns the resource and the manifest in its folder. secret names the entry of var.secrets that it
// passes; empty for none. Unless usesSecret is set, the source ignores the input.
func (c secretCase) configuration(secret string, usesSecret bool, more string) (resource, manifest string) {
	variable := fmt.Sprintf("var.secrets[%q]", c.name+"-"+secret)
	computed := variable
	pipeline := ".Values.licence"
	if strings.HasPrefix(c.argument, "set_list") {
		pipeline = "first " + pipeline
	}
	pipeline += " | toString"
	for _, step := range c.chain {
		computed = fmt.Sprintf(step.hcl, computed)
		pipeline += " | " + step.template
	}

	// Terraform builds a whole manifest for an inline file and for a patch.
	before, after, _ := strings.Cut(c.manifestWith("VALUE"), "VALUE")
	built := fmt.Sprintf(`join("", [%q, jsonencode(format(%q, %s)), %q])`, before, c.field.around, computed, after)
	manifest = c.typedByHand("unset")
	if !usesSecret || secret == "" {
		built = fmt.Sprintf("%q", manifest)
	}

	source := fmt.Sprintf(`source = { helm_chart = { path = "./%s" } }`, c.name)
	var argument, used string
	switch c.argument {
	case byInlineFile:
		source = `source = { files = { "app.yaml" = ` + built + ` } }`
		used = manifest
	case byPatch:
		argument = "post_build {\npatch {\npatch = " + built + "\n}\n}"
		used = manifest
	case bySubstitution:
		argument = "post_build {\nsubstitute = { licence = " + computed + " }\n}"
		used = c.typedByHand("${licence}")
	default:
		argument = strings.Replace(c.argument, "SECRET", variable, 1)
		used = c.manifestWith(fmt.Sprintf("{{ printf %q (%s) | toJson }}", c.field.around, pipeline))
	}

	if secret == "" {
		argument = ""
	} else if usesSecret {
		manifest = used
	}
	return fmt.Sprintf("resource \"component\" %q {\nname = %[1]q\nnamespace = \"NAMESPACE\"\nwait = \"Applied\"\n%s\n%s\n%s\n}\n",
		c.name, source, argument, more), manifest
}
