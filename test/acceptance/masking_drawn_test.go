package acceptance

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// Two runs that differ only in their sensitive variables print the same texts. Each seed draws many components,
// so that all share the starts of Terraform.
//
// These exceptions are not drawn. They are the limits in "What a plan can still print" of the manual:
//
//   - plain field: outside free text, the secret is an image or a name, or has the form of a word, a number or a host.
//   - image in free text: the overview names what has the form of an image.
//   - key: the secret is the key of a map.
//   - short number: the whole value is a number of up to three digits, or a boolean.
//   - public words: a template has changed the secret into words that the source has, too.
//   - layout: the runs agree in how many lines a secret has, and in whether it looks like a password or a checksum.
//   - edit: somebody has typed the secret into a field that gets nothing from an input.
//   - hashes: the name of a generated ConfigMap, that of a generated Secret in a command, and the digest of inline files.
//   - no input: the secret comes from a blueprint, a file or a ConfigMap.
//   - message: an error or a log quotes a secret that is a single word, or that a template has cut into short parts.
func TestAccDrawnSecretsChangeNoText(t *testing.T) {
	for _, seed := range testneed.Seeds(20, 1, 2) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			s := newStory(t, "drawn")
			s.makeNamespace()
			s.create(s.manifests(feedCRD)[0])
			if seed%2 == 0 {
				s.option(`plan_details = "manifests"`)
			}

			cases := drawSecretCases(rand.New(rand.NewPCG(seed, 0)), 2*len(secretPlans))
			first := s.textsWithSecrets(cases, rand.New(rand.NewPCG(seed, 1)))
			second := s.textsWithSecrets(cases, rand.New(rand.NewPCG(seed, 2)))

			for _, c := range cases {
				texts := first[c.name]
				if !strings.Contains(texts, "/"+c.name) {
					t.Errorf("%v: the plan says nothing about the object, so it could print no secret:\n%s", c, texts)
				}
				if diff := cmp.Diff(texts, second[c.name]); diff != "" {
					t.Errorf("%v: the plan depends on the secret:\n%s", c, diff)
				}
			}
			if diff := cmp.Diff(first["report"], second["report"]); diff != "" {
				t.Errorf("the report depends on the secrets:\n%s", diff)
			}
		})
	}
}

const feedCRD = `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: feeds.GROUP}, spec: {
  group: GROUP, scope: Namespaced, names: {kind: Feed, plural: feeds},
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}`

// textsWithSecrets plays the cases with secrets from a generator, and destroys them. It returns what the last plan
// prints about each component by its name, and the report.
func (s *story) textsWithSecrets(cases []secretCase, random *rand.Rand) map[string]string {
	s.Helper()
	secrets := map[string]string{}
	for _, c := range cases {
		for _, version := range []string{"first", "second", "last", "typed"} {
			secrets[c.name+"-"+version] = drawSecret(random, c.shape)
		}
		s.file(c.name+"/Chart.yaml", "{apiVersion: v2, name: app, version: 1.0.0}")
	}
	variables, err := json.Marshal(map[string]map[string]string{"secrets": secrets})
	s.succeeds(err)
	s.succeeds(os.WriteFile(filepath.Join(s.path, "terraform.tfvars.json"), variables, 0o600))

	// The second apply leaves objects that are older than the inputs in the state.
	for _, version := range []string{"first", "second"} {
		s.configureSecretCases(cases, version)
		s.terraform(0, "apply", "-no-color", "-input=false", "-auto-approve")
	}
	for _, c := range cases {
		typed := s.manifests(c.typedByHand(secrets[c.name+"-typed"]))[0]
		switch c.plan {
		case planAdopts, planAdoptsPlain:
			s.create(typed)
		case planResets:
			s.edit(s.place(c.field.id+"/NAMESPACE/"+c.name), func(live map[string]any) { overwrite(live, typed) })
		}
	}

	s.configureSecretCases(cases, "last")
	// The warnings in the report have the order in which Terraform has finished the components.
	paragraphs := strings.Split(strings.TrimSpace(s.reportOfPlan("text")), "\n\n")
	slices.Sort(paragraphs)
	texts := map[string]string{"report": strings.Join(paragraphs, "\n\n")}
	s.addPlannedTexts(texts)
	s.addWarnings(texts)

	// The judge checks the plan by its apply.
	s.terraform(0, "apply", "-no-color", "-input=false", "-auto-approve")
	s.terraform(0, "destroy", "-no-color", "-input=false", "-auto-approve")
	for _, c := range cases {
		if id := s.place(c.field.id + "/NAMESPACE/" + c.name); s.exists(id) {
			s.delete(id) // A destroy leaves what was adopted.
		}
	}
	return texts
}

// overwrite sets the fields of an object that another one has.
func overwrite(live, typed map[string]any) {
	for name, value := range typed {
		inner, isMap := value.(map[string]any)
		if existing, has := live[name].(map[string]any); isMap && has {
			overwrite(existing, inner)
		} else {
			live[name] = value
		}
	}
}

// configureSecretCases writes the configuration and the sources for the first or second apply, or for the last plan.
func (s *story) configureSecretCases(cases []secretCase, version string) {
	s.Helper()
	isLast := version == "last"
	resources := "variable \"secrets\" {\ntype = map(string)\nsensitive = true\n}\n"
	for _, c := range cases {
		secret, usesSecret, more := "first", true, ""
		switch {
		case (c.plan == planCreates || c.plan == planAdopts || c.plan == planAdoptsPlain) && !isLast:
			continue
		case c.plan == planAdds && !isLast, c.plan == planRemoves && isLast, c.plan == planAdoptsPlain:
			secret = ""
		case c.plan == planUpgrades && isLast:
			usesSecret = false
		case c.plan == planRotates && isLast:
			secret = version
		case c.plan == planResumes || c.plan == planSuspended:
			secret = version
			more = fmt.Sprintf("suspend = %v", version == "second" || (isLast && c.plan == planSuspended))
		}

		resource, manifest := c.configuration(secret, usesSecret, more)
		resources += resource
		s.file(c.name+"/templates/app.yaml", manifest)
	}
	s.file("main.tf", resources)
}

// addPlannedTexts adds the attributes that Terraform prints of each component in plan.json, and the data for the report.
func (s *story) addPlannedTexts(texts map[string]string) {
	s.Helper()
	var plan struct {
		Resources []struct {
			Name   string
			Change struct {
				After struct {
					Details     string
					WhatChanges string            `json:"what_changes"`
					ObjectList  []string          `json:"object_list"`
					ReportData  map[string]string `json:"report_data"`
				}
			}
		} `json:"resource_changes"`
	}
	content, err := os.ReadFile(filepath.Join(s.path, "plan.json"))
	s.succeeds(err)
	s.succeeds(json.Unmarshal(content, &plan))

	for _, resource := range plan.Resources {
		after := resource.Change.After
		texts[resource.Name] = after.Details + after.WhatChanges + strings.Join(after.ObjectList, "\n") + fmt.Sprint(after.ReportData)
	}
}

// addWarnings adds the warnings about each component in plan.log. Their order does not count.
func (s *story) addWarnings(texts map[string]string) {
	s.Helper()
	log, err := os.ReadFile(filepath.Join(s.path, "plan.log"))
	s.succeeds(err)

	warnings := map[string][]string{}
	for line := range strings.Lines(string(log)) {
		var entry struct {
			Diagnostic struct{ Summary, Detail, Address string }
		}
		s.succeeds(json.Unmarshal([]byte(line), &entry))
		if name, ok := strings.CutPrefix(entry.Diagnostic.Address, "component."); ok {
			warnings[name] = append(warnings[name], entry.Diagnostic.Summary+"\n"+entry.Diagnostic.Detail)
		}
	}
	for name, all := range warnings {
		slices.Sort(all)
		texts[name] += "\n" + strings.Join(all, "\n")
	}
}
