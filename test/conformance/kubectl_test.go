package conformance

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// kubectl turns a recorded command into what somebody else does. It knows the
// commands that the recording has, and refuses others.
func kubectl(command string) (action, error) {
	if manifest, ok := strings.CutPrefix(command, "echo '"); ok {
		manifest, rest, _ := strings.Cut(manifest, "'")
		if rest != " | kubectl -n NAMESPACE create -f -" {
			return action{}, unknownCommand(command)
		}
		return action{Create: manifest, As: "kubectl-create"}, nil
	}
	bare, patch, err := cutPatch(command)
	if err != nil {
		return action{}, err
	}
	words := strings.Fields(bare)
	if len(words) < 6 || strings.Join(words[:3], " ") != "kubectl -n NAMESPACE" {
		return action{}, unknownCommand(command)
	}
	verb, kind, flags := words[3], kubectlKind(words[4]), words[6:]
	if verb == "create" && kind == "ConfigMap" {
		return createAction(words[5], flags)
	}
	id := kind + "/" + words[5]
	a, known := map[string]action{
		"delete": {Delete: id},
		"label":  {Edit: id, As: "kubectl-label"},
		"patch":  {Edit: id, As: "kubectl-patch", Patch: patch},
	}[verb]
	merges := patch != nil && slices.Contains(flags, "--type=merge")
	if !known || merges != (verb == "patch") || !a.flags(flags) {
		return action{}, unknownCommand(command)
	}
	return a, nil
}

// flags reads what comes after the object; it reports whether all is known.
func (a *action) flags(flags []string) bool {
	for _, flag := range flags {
		manager, isManager := strings.CutPrefix(flag, "--field-manager=")
		label, isRemoved := strings.CutSuffix(flag, "-")
		switch {
		case a.Delete != "" && flag == "--wait=false":
			a.NoWait = true
		case a.Edit != "" && isManager:
			a.As = manager
		case a.Patch != nil && flag == "--type=merge":
		case a.Patch != nil && flag == "--subresource=status":
			a.Status = true
		case a.As == "kubectl-label" && isRemoved && a.Patch == nil:
			// Both mark the owner with a label, each under its own prefix.
			label = strings.Replace(label, object.OperatorPrefix+"/", object.AnnotationPrefix+"/", 1)
			a.Patch = map[string]any{"metadata": map[string]any{"labels": map[string]any{label: nil}}}
		default:
			return false
		}
	}
	return a.Delete != "" || a.Patch != nil
}

func unknownCommand(command string) error {
	return fmt.Errorf("nobody knows how to do this without kubectl: %s", command)
}

// cutPatch takes the patch out of a command.
func cutPatch(command string) (rest string, patch map[string]any, err error) {
	rest, text, has := strings.Cut(command, " -p '")
	if has {
		err = json.Unmarshal([]byte(strings.TrimSuffix(text, "'")), &patch)
	}
	return rest, patch, err
}

func kubectlKind(word string) string {
	switch word {
	case "cm", "configmap":
		return "ConfigMap"
	case "widgets.GROUP":
		return "Widget"
	}
	return word
}

// createAction is kubectl create configmap with literals.
func createAction(name string, flags []string) (action, error) {
	data := map[string]string{}
	for _, flag := range flags {
		literal, ok := strings.CutPrefix(flag, "--from-literal=")
		if !ok {
			return action{}, unknownCommand(flag)
		}
		key, value, _ := strings.Cut(literal, "=")
		data[key] = value
	}
	manifest, err := json.Marshal(map[string]any{"apiVersion": "v1", "kind": "ConfigMap", "metadata": map[string]any{"name": name}, "data": data})
	return action{Create: string(manifest), As: "kubectl-create"}, err
}
