package conformance

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"

	"sigs.k8s.io/kustomize/kyaml/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// sourceFile is the only file that a component of ours has.
const sourceFile = "objects.yaml"

// translate turns recorded stories into ours. A step where we differ needs a
// row in the differences, and each row needs its step.
func translate(recorded []recordedStory, rows []difference) ([]story, error) {
	var stories []story
	var problems []error
	unused := map[stepID]bool{}
	for _, row := range rows {
		unused[row.step] = true
	}
	for _, r := range recorded {
		tr := translation{manifests: map[string]map[string]manifest{}, unfinished: map[string]bool{}}
		s := story{Name: r.Name}
		for i, step := range r.Steps {
			id := stepID{r.Name, i + 1}
			translated, err := tr.step(step, rowOf(rows, id))
			if err != nil {
				problems = append(problems, fmt.Errorf("%s, step %d: %w", id.story, id.number, err))
			}
			delete(unused, id)
			s.Steps = append(s.Steps, translated)
		}
		stories, problems = append(stories, s), append(problems, s.check())
	}
	for id := range unused {
		problems = append(problems, fmt.Errorf("%s, step %d: there is a difference, and no such step", id.story, id.number))
	}
	return stories, errors.Join(problems...)
}

// translation is what the steps of a story have said so far.
type translation struct {
	// manifests are the objects that a component had last, by recorded id.
	manifests map[string]map[string]manifest
	// unfinished are the components that an operator goes on with by itself, and
	// whether it deletes them. Here Terraform has to run again.
	unfinished map[string]bool
}

// manifest is what an order or an inventory has to know of an object.
type manifest struct {
	Kind     string `yaml:"kind"`
	Metadata struct {
		Name        string            `yaml:"name"`
		Namespace   string            `yaml:"namespace"`
		Annotations map[string]string `yaml:"annotations"`
	} `yaml:"metadata"`
}

func (tr *translation) step(r recordedStep, row *difference) (step, error) {
	s := step{Do: r.Do, Components: map[string]json.RawMessage{}}
	var problems []error
	for _, command := range r.Before {
		a, err := kubectl(command)
		problems = append(problems, err)
		s.Others = append(s.Others, a)
	}
	for name, c := range r.Components {
		problems = append(problems, tr.component(&s, name, c))
	}
	tr.goOn(&s)
	problems = append(problems, tr.expect(&s, r.Seen))
	if row == nil && r.Ours != "" {
		problems = append(problems, fmt.Errorf("we differ, and the differences do not say how: %s", r.Ours))
	}
	if row != nil {
		problems = append(problems, row.change(&s))
	}
	return s, errors.Join(append(problems, settled(s, r.Seen, row))...)
}

// component translates what a step says of one component.
func (tr *translation) component(s *step, name string, c recordedComponent) error {
	delete(tr.unfinished, name)
	if c.Deleted {
		s.Delete = append(s.Delete, name)
		return nil
	}
	text, ok := c.Files[sourceFile]
	if !ok || len(c.Files) != 1 {
		return fmt.Errorf("component %s: its source is not just the file %s", name, sourceFile)
	}
	attrs, err := json.Marshal(c.Spec.attributes(text))
	if err != nil {
		return err
	}
	s.Components[name] = attrs
	return tr.remember(name, text)
}

// attributes name everything, since what a step leaves out stays with us.
func (s recordedSpec) attributes(manifests string) map[string]any {
	dependencies, types := []string{}, []string{}
	for _, d := range s.Dependencies {
		dependencies = append(dependencies, cmp.Or(d.Namespace, "NAMESPACE")+"/"+d.Name)
	}
	for _, t := range s.AdditionalManagedTypes {
		types = append(types, t.Kind+"."+t.Group)
	}
	return map[string]any{
		"manifests": manifests, "values": s.Values, "target_namespace": s.Namespace,
		"adoption_policy": s.AdoptionPolicy, "update_policy": s.UpdatePolicy, "delete_policy": s.DeletePolicy,
		"missing_namespaces_policy": s.MissingNamespacesPolicy, "reapply_interval": s.ReapplyInterval, "ready_timeout": s.Timeout,
		"suspend": s.Suspend, "dependencies": dependencies, "additional_managed_types": types,
	}
}

// remember reads the manifests of a component. Names such as y are texts.
func (tr *translation) remember(component, text string) error {
	if tr.manifests[component] == nil {
		tr.manifests[component] = map[string]manifest{}
	}
	decoder := yaml.NewDecoder(strings.NewReader(text))
	for {
		var m manifest
		if err := decoder.Decode(&m); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return fmt.Errorf("component %s: %w", component, err)
		}
		tr.manifests[component][m.Kind+"/"+m.Metadata.Name] = m
	}
}

// goOn handles again what has not come to its end.
func (tr *translation) goOn(s *step) {
	for _, name := range slices.Sorted(maps.Keys(tr.unfinished)) {
		if tr.unfinished[name] {
			s.Delete = append(s.Delete, name)
		} else {
			s.Components[name] = json.RawMessage("{}")
		}
	}
}

// expect translates what was seen.
func (tr *translation) expect(s *step, seen recordedEnd) error {
	s.Expect = expectation{Components: map[string]outcome{}, Untouched: map[string]map[string]string{}, Objects: map[string]objectState{}}
	var problems []error
	for name, state := range seen.Components {
		_, applied := s.Components[name]
		deleted := slices.Contains(s.Delete, name)
		delete(tr.unfinished, name)
		switch {
		case applied || deleted:
			s.Expect.Components[name] = outcome{Status: statusOf(state), Inventory: tr.inventory(name, state)}
			if !state.finished() {
				tr.unfinished[name] = deleted
			}
		case state.Gone:
			problems = append(problems, fmt.Errorf("component %s is gone, and nobody deleted it", name))
		default:
			s.Expect.Untouched[name] = tr.inventory(name, state)
		}
	}
	for id, o := range seen.Objects {
		state, err := o.state()
		problems = append(problems, err)
		s.Expect.Objects[id] = state
	}
	order, err := tr.order(*s, seen.Order)
	s.Expect.Order = order
	return errors.Join(append(problems, err)...)
}

// finished: an operator has nothing more to do for the component.
func (s recordedState) finished() bool {
	return s.Gone || s.State == "Ready" || s.suspended()
}

func (s recordedState) suspended() bool { return s.State == "Pending" && s.Reason == "Suspended" }

func statusOf(s recordedState) string {
	if s.suspended() {
		return record.StatusSuspended
	}
	return ""
}

// inventory has our ids: those of the recording are without a namespace.
func (tr *translation) inventory(component string, state recordedState) map[string]string {
	if state.Gone {
		return nil
	}
	inventory := map[string]string{}
	for id, phase := range state.Inventory {
		if m := tr.manifests[component][id].Metadata; m.Namespace != "" {
			id = strings.Replace(id, "/", "/"+m.Namespace+"/", 1)
		}
		inventory[id] = phase
	}
	return inventory
}

// state translates an object. To component-operator it was written also when
// only its status was.
func (o recordedObject) state() (objectState, error) {
	uid := map[string]string{"": "", "same": "same", "changed": "new"}
	if _, known := uid[o.UID]; !known {
		return objectState{}, fmt.Errorf("the uid is %q, which is neither same nor changed", o.UID)
	}
	return objectState{
		Owner: o.Owner, UID: uid[o.UID], Touched: o.Written, Data: o.Data, Terminating: o.Terminating, Finalizers: o.Finalizers,
	}, nil
}

// wave is what has an order among others: objects of one wave have none.
type wave struct {
	component, operation string
	number               int
	instances            bool
}

// order puts the moments of one wave together. Nothing in the order means that
// nothing came and nothing went.
func (tr *translation) order(s step, recorded []string) ([]moments, error) {
	order := []moments{}
	var last wave
	for _, line := range recorded {
		operation, id, _ := strings.Cut(line, " ")
		what, known := map[string]string{"ADDED": appears, "DELETED": goes}[operation]
		if !known {
			return nil, fmt.Errorf("the order says %q", line)
		}
		now, err := tr.wave(s, operation, id)
		if err != nil {
			return nil, err
		}
		if now != last {
			order = append(order, nil)
		}
		order[len(order)-1] = append(order[len(order)-1], id+what)
		last = now
	}
	return order, nil
}

// wave is the one in which a component of the step handles an object.
func (tr *translation) wave(s step, operation, id string) (wave, error) {
	for _, name := range slices.Sorted(maps.Keys(s.Expect.Components)) {
		m, has := tr.manifests[name][id]
		if !has {
			continue
		}
		annotation := map[string]string{"ADDED": "apply-order", "DELETED": "delete-order"}[operation]
		number, err := strconv.Atoi(cmp.Or(m.Metadata.Annotations[object.OperatorPrefix+"/"+annotation], "0"))
		custom := !slices.ContainsFunc(builtin, func(k kind) bool { return k.name == m.Kind })
		return wave{name, operation, number, custom}, err
	}
	return wave{operation: operation + " by others: " + id}, nil
}

// settled finds a component that came to no good end there, and of which nobody
// says how it ends here.
func settled(s step, seen recordedEnd, row *difference) error {
	var problems []error
	for name, state := range seen.Components {
		expected, handled := s.Expect.Components[name]
		isSaid := expected.fails() || row != nil && row.outcomes[name].Status != ""
		if handled && !state.finished() && !isSaid {
			problems = append(problems, fmt.Errorf("component %s is %s, and the differences do not say how it ends here", name, state.State))
		}
	}
	for _, name := range slices.Concat(slices.Collect(maps.Keys(s.Components)), s.Delete) {
		if _, said := seen.Components[name]; !said {
			problems = append(problems, fmt.Errorf("nobody says how component %s ends", name))
		}
	}
	return errors.Join(problems...)
}
