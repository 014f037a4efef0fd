package engine_test

import (
	"encoding/json"
	"fmt"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

func TestATakeoverWarnsIfATargetPathChangesAValue(t *testing.T) {
	t.Parallel()
	const title = "changes values of its Helm release"
	const template = `{apiVersion: v1, kind: Secret, metadata: {name: app},
  data: {word: "{{ .Values.login.phrase | default "off" | toString | b64enc }}"}}`
	for name, c := range map[string]struct {
		// released is what Flux has made of the entry, in JSON. repaired is the entry after the advice, if it is a string.
		entry, released, repaired string
		addsObject, warns         bool
	}{
		"quotes":                          {entry: `"730551"`, released: `"730551"`, repaired: "730551", warns: true},
		"a backslash":                     {entry: `730551\,b`, released: `"730551,b"`, repaired: "730551,b", warns: true},
		"a list":                          {entry: "{730551,b}", released: `[730551,"b"]`, warns: true},
		"false":                           {entry: "false", released: "false", warns: true},
		"digits that render the same":     {entry: "730551", released: "730551"},
		"an equal entry and a new object": {entry: "a730551", released: `"a730551"`, addsObject: true},
	} {
		t.Run(name, func(t *testing.T) {
			s := newHelmRelease(t, "helm3", template)
			s.must(s.upgrade("--set-json", "login.phrase="+c.released))
			before := s.field("Secret/app", "data.word")
			store := func(entry string) {
				s.rig.apply("kubectl", fmt.Sprintf("{apiVersion: v1, kind: Secret, metadata: {name: given}, stringData: {entry: %q}}", entry))
			}
			store(c.entry)
			s.component.ValuesFrom = []component.Reference{
				{Kind: "Secret", Namespace: s.namespace, Name: "given", Key: "entry", TargetPath: "login.phrase"},
			}
			if c.addsObject {
				s.template(template + releasedMaps("new"))
			}
			s.importIt()
			if c.warns {
				said := s.planText()
				s.wantSays(said, title, "at login.phrase.", "helm get values c --namespace NAMESPACE")
				s.wantOmits(said, "730551")
				if c.repaired != "" {
					store(c.repaired)
				} else {
					s.component.ValuesFrom = nil
					s.must(json.Unmarshal([]byte(`{"login": {"phrase": `+c.released+"}}"), &s.component.Values))
				}
				s.anotherRun()
			}
			s.wantOmits(s.planText(), title)
			s.mustApply()
			s.compare(before, s.field("Secret/app", "data.word"))
			s.wantNoWarning()
		})
	}
}
