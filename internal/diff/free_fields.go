package diff

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// openFields are the fields of the built-in kinds that take any text. Their other fields are names, images, hosts,
// quantities or choices. A custom resource is the other way round: only what [plainField] matches is no free text.
var openFields = []string{
	"annotations", "args", "binaryData", "command", "data", "env", "expression", "labels", "mountOptions", "options",
	"parameters", "stringData", "url", "value", "volumeAttributes",
}

var (
	// plainMetadata matches the labels and annotations that name an application, or that Helm, the provider and load
	// balancers read.
	plainMetadata = regexp.MustCompile(
		`^(app\.kubernetes\.io/|(meta\.)?helm\.sh/|app$|chart$|release$)|/[a-z-]+-(policy|order|source-ranges)$`)
	// plainField matches the fields of a custom resource that mean the same as in the built-in kinds.
	plainField = regexp.MustCompile(`(^|/)(apiVersion|kind|name|namespace|image|imageName|version|type|schedule|replicas|` +
		`host|hosts|hostname|hostnames|dnsNames|port|containerPort|targetPort|protocol|size|storage|storageClass|mountPath|` +
		`\w+(Policy|ClassName|AccountName)|secretName|\w+Refs?/(key|group|apiGroup)|` +
		`resources/(limits|requests)/.+|(limits|requests)/(cpu|memory))$`)
	// plainParent matches the fields in which everything is a name, a quantity or a choice.
	plainParent = regexp.MustCompile(`^(\w*[sS]elector|affinity|tolerations|securityContext|openAPIV3Schema)$`)
)

// freeFields tells which fields of one object are free text, which can hold a secret.
type freeFields struct{ isBuiltIn bool }

func freeFieldsOf(object any) freeFields {
	apiVersion, _ := jsonvalue.At(object, "apiVersion").(string)
	group, _, hasGroup := strings.Cut(apiVersion, "/")
	return freeFields{isBuiltIn: !hasGroup || !strings.Contains(group, ".") || strings.HasSuffix(group, ".k8s.io")}
}

// has reports whether a field is free text.
func (f freeFields) has(at jsonvalue.Path) bool {
	fields := slices.DeleteFunc(slices.Clone(at), isIndex)
	last := len(fields) - 1
	if last < 0 || (len(at) > 1 && at[len(at)-1] == "name" && isIndex(at[len(at)-2])) {
		return false // The name of a list item, such as an environment variable, is part of its path.
	}

	// The outermost field that is known decides.
	for i, name := range fields {
		switch {
		case name == "env" && slices.Contains(fields[i:], "valueFrom"):
			return false
		case slices.Contains(openFields, name):
			isMetadata := i > 0 && fields[i-1] == "metadata"
			return !isMetadata || !plainMetadata.MatchString(fields[last])
		case i < last && plainParent.MatchString(name):
			return false
		}
	}

	if f.isBuiltIn {
		// The paths of probes and of an Ingress are parts of URLs.
		return last > 0 && fields[last] == "path" && (fields[last-1] == "httpGet" || fields[last-1] == "paths")
	}
	return !plainField.MatchString(strings.Join(fields, "/"))
}

// objectName matches the names of objects, including those of roles such as system:auth-delegator.
var objectName = regexp.MustCompile(`^[a-z0-9][a-z0-9.:-]*$`)

// judges reports whether a value is printed only if its words are public. That holds for all free text. In other fields,
// it holds for all but images, the names of objects and list items, and values of an ordinary form.
func (f freeFields) judges(at jsonvalue.Path, leaf any) bool {
	if len(at) == 0 || f.has(at) {
		return len(at) > 0
	}

	text := fmt.Sprint(leaf)
	field := at[len(at)-1]
	isIdentity := field == "apiVersion" || field == "kind" ||
		(field == "name" && len(at) > 1 && (at[len(at)-2] == "metadata" || isIndex(at[len(at)-2])))
	namesObject := (field == "name" || field == "namespace" || strings.HasSuffix(field, "Name")) && objectName.MatchString(text)
	isSchemaOfCRD := f.isBuiltIn && field == "schema" && IsElided(text)
	return !isIdentity && !namesObject && !isSchemaOfCRD && field != "image" && field != "imageName" && !redact.IsOrdinary(text)
}

func isIndex(token string) bool { return token != "" && strings.Trim(token, "0123456789") == "" }

// isText reports whether a value is a string or a number.
func isText(leaf any) bool {
	switch leaf.(type) {
	case nil, bool, Null, map[string]any, []any:
		return false
	}
	return true
}

// Texts returns the strings and numbers of an object that are free text, and those that are printed whatever
// their words are.
func Texts(object any) (free, plain []string) {
	fields := freeFieldsOf(object)
	for at, leaf := range jsonvalue.Leaves(object) {
		switch {
		case !isText(leaf):
		case fields.has(at):
			free = append(free, fmt.Sprint(leaf))
		case !fields.judges(at, leaf):
			plain = append(plain, fmt.Sprint(leaf))
		}
	}
	return free, plain
}

// CensoredTexts returns all that the rule for words judges in an object: the values, and the keys that lead to them.
func CensoredTexts(object any) (texts []string) {
	fields := freeFieldsOf(object)
	for at, leaf := range jsonvalue.Leaves(object) {
		if fields.judges(at, leaf) {
			texts = append(append(texts, at...), fmt.Sprint(leaf))
		}
	}
	return texts
}
