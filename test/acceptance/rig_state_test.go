package acceptance

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// storedInstance is a component in the file of the state.
type storedInstance struct {
	Key             json.RawMessage `json:"index_key"`
	Status, Deposed string
	Attributes      struct {
		Cluster, Status string
		Revision        int64
		shownObjects
	}
}

// shownObjects are the attributes of a component that say what it has.
type shownObjects struct{ Changes, Objects map[string]string }

// storedComponents returns the components by their addresses. It reads the file that Terraform keeps, because to ask
// the CLI takes longer than most applies. A deposed instance only counts if its address has no other.
func (s *story) storedComponents() map[string]storedInstance {
	s.Helper()
	text, err := os.ReadFile(filepath.Join(s.path, "terraform.tfstate"))
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	s.succeeds(err)

	var file struct {
		Resources []struct {
			Module, Type, Name string
			Instances          []json.RawMessage
		}
	}
	s.succeeds(json.Unmarshal(text, &file))

	all := map[string]storedInstance{}
	for _, resource := range file.Resources {
		if resource.Type != "component" {
			continue
		}
		for _, encoded := range resource.Instances {
			var instance storedInstance
			s.succeeds(json.Unmarshal(encoded, &instance))

			address := strings.TrimPrefix(resource.Module+".component."+resource.Name, ".")
			if instance.Key != nil {
				address += fmt.Sprintf("[%s]", instance.Key)
			}
			if _, found := all[address]; !found || instance.Deposed == "" {
				all[address] = instance
			}
		}
	}
	return all
}

// changes returns what state has of each component of the shared cluster.
func (s *story) changes() map[string]shownObjects {
	s.Helper()
	all := map[string]shownObjects{}
	for address, stored := range s.storedComponents() {
		if stored.Attributes.Cluster == "" {
			all[address] = stored.Attributes.shownObjects
		}
	}
	return all
}

// state is what Terraform keeps of a component.
type state struct {
	Tainted  bool
	Status   string
	Revision int64
	Objects  map[string]string
}

// states returns what Terraform keeps of each component.
func (s *story) states() map[string]state {
	s.Helper()
	states := map[string]state{}
	for address, stored := range s.storedComponents() {
		states[address] = state{
			Tainted:  stored.Status == "tainted",
			Status:   stored.Attributes.Status,
			Revision: stored.Attributes.Revision,
			Objects:  stored.Attributes.Objects,
		}
	}
	return states
}

// web returns what Terraform keeps of component.web.
func (s *story) web() state {
	s.Helper()
	return s.states()["component.web"]
}

// expectState fails when component.web has another status, or is tainted when it should not be.
func (s *story) expectState(want state) {
	s.Helper()
	if web := s.web(); web.Status != want.Status || web.Tainted != want.Tainted {
		s.Errorf("component.web has status %q (tainted: %v), want %q (%v)", web.Status, web.Tainted, want.Status, want.Tainted)
	}
}
