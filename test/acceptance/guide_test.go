package acceptance

import (
	"strings"
	"testing"
)

// plansOfTheGuide is where the plans are that the guides show.
const plansOfTheGuide = "../excerpts/plans/"

// guide keeps a plan for the documentation.
func (s *story) guide(name, text string) {
	s.Helper()
	page := withoutExplanations(strings.ReplaceAll(text, s.suffix, ""))
	if ours(page) != page {
		// A plan, and not only what we say about it: it begins as Terraform's does.
		page = "Terraform will perform the following actions:\n\n" + page
	}
	s.goldenPage(plansOfTheGuide+name+".txt", page)
}

// The plans that the guide "Review a change or an upgrade" shows are real ones.
func TestAccComponentPlansOfTheGuide(t *testing.T) {
	s := newStory(t, "shop")
	s.files(shop)
	s.component()
	s.apply()
	s.replace("manifests/app.yaml", "web:1.4.2", "web:1.5.0")
	s.guide("change", s.plan())
	s.apply()
	s.set("ConfigMap/NAMESPACE/settings", "debug", "data", "LOG_LEVEL")
	s.guide("drift", s.plan())
	s.apply()
	s.replace("manifests/app.yaml", "first-secret", "second-secret")
	s.guide("secret", s.plan())
	s.destroy()
}

func TestAccComponentAdoptionOfTheGuide(t *testing.T) {
	s := newStory(t, "shop")
	s.createAdoptable()
	s.files(adoptable)
	s.component()
	s.guide("adoption", warnings(s.plan()))
}
