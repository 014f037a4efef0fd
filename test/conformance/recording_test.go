package conformance

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"regexp"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// recordedStory is a story that was run on component-operator, in the words of
// its recording.
type recordedStory struct {
	Name  string         `json:"story"`
	Steps []recordedStep `json:"steps"`
}

type recordedStep struct {
	Do string `json:"do"`
	// Before are commands of kubectl.
	Before     []string                     `json:"before"`
	Components map[string]recordedComponent `json:"components"`
	Seen       recordedEnd                  `json:"component-operator"`
	// Ours says what this provider does instead; see differences.
	Ours string `json:"ours"`
}

// recordedComponent is a whole component: what it does not say is not set, or
// no longer.
type recordedComponent struct {
	Deleted bool              `json:"-"`
	Spec    recordedSpec      `json:"spec"`
	Files   map[string]string `json:"files"`
}

type recordedSpec struct {
	Namespace               string          `json:"namespace"`
	Values                  json.RawMessage `json:"values"`
	AdoptionPolicy          string          `json:"adoptionPolicy"`
	UpdatePolicy            string          `json:"updatePolicy"`
	DeletePolicy            string          `json:"deletePolicy"`
	MissingNamespacesPolicy string          `json:"missingNamespacesPolicy"`
	ReapplyInterval         string          `json:"reapplyInterval"`
	Timeout                 string          `json:"timeout"`
	Suspend                 bool            `json:"suspend"`
	Dependencies            []struct {
		Namespace string `json:"namespace"`
		Name      string `json:"name"`
	} `json:"dependencies"`
	AdditionalManagedTypes []struct {
		Group string `json:"group"`
		Kind  string `json:"kind"`
	} `json:"additionalManagedTypes"`
}

// recordedEnd is what was seen when things had settled.
type recordedEnd struct {
	Components map[string]recordedState `json:"components"`
	// Objects are those in the namespace of the story.
	Objects map[string]recordedObject `json:"objects"`
	// Order is absent when nothing came or went.
	Order []string `json:"order"`
}

type recordedState struct {
	Gone      bool              `json:"-"`
	State     string            `json:"state"`
	Reason    string            `json:"reason"`
	Message   string            `json:"message"`
	Inventory map[string]string `json:"inventory"`
}

type recordedObject struct {
	Owner       string            `json:"owner"`
	UID         string            `json:"uid"`
	Written     *bool             `json:"written"`
	Data        map[string]string `json:"data"`
	Terminating bool              `json:"terminating"`
	Finalizers  []string          `json:"finalizers"`
}

// UnmarshalJSON reads a component, or the word for one that is deleted.
func (c *recordedComponent) UnmarshalJSON(text []byte) error {
	type plain recordedComponent
	return wordOr(text, "deleted", &c.Deleted, (*plain)(c))
}

// UnmarshalJSON reads a state, or the word for a component that is gone.
func (s *recordedState) UnmarshalJSON(text []byte) error {
	type plain recordedState
	return wordOr(text, "gone", &s.Gone, (*plain)(s))
}

// wordOr reads either one certain word or an object.
func wordOr(text []byte, word string, said *bool, into any) error {
	var got string
	if json.Unmarshal(text, &got) != nil {
		return strict(text, into)
	}
	*said = got == word
	if !*said {
		return fmt.Errorf("%q, where only %q is known", got, word)
	}
	return nil
}

// recordingNames are the names of the recording that have to be other ones in
// each world: its namespace, its API group, and what lies beside the namespace.
var recordingNames = []struct {
	recorded *regexp.Regexp
	ours     string
}{
	{regexp.MustCompile(`\bNS\b`), "NAMESPACE"},
	{regexp.MustCompile(`\bst\.example\b`), "GROUP"},
	{regexp.MustCompile(`\bst-`), "NAMESPACE-"},
}

// readRecording reads the stories. A key that does not exist is an error.
func readRecording(text []byte) ([]recordedStory, error) {
	for _, name := range recordingNames {
		text = name.recorded.ReplaceAll(text, []byte(name.ours))
	}
	asJSON, err := yaml.YAMLToJSONStrict(text)
	if err != nil {
		return nil, err
	}
	var stories []recordedStory
	return stories, strict(bytes.TrimSpace(asJSON), &stories)
}

// recordedStories reads the recording.
func recordedStories(t *testing.T) []recordedStory {
	t.Helper()
	const path = "testdata/component-operator.yaml"
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	stories, err := readRecording(text)
	if err != nil {
		t.Fatalf("%s: %v", path, err)
	}
	return stories
}

// TestRecorded plays the stories of component-operator through the engine. The
// cluster must end as it did there, step by step, but for the differences.
func TestRecorded(t *testing.T) {
	testneed.Slow(t)
	stories, err := translate(recordedStories(t), differences)
	if err != nil {
		t.Fatal(err)
	}
	playAll(t, "recorded stories", stories)
}
