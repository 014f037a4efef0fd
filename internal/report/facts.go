package report

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"

	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// facts are the entries of the attribute "report_data". Each is nil if the plan does not know it.
type facts struct {
	objects *overview.ObjectFacts
	fields  *overview.FieldFacts
	summary *overview.Summary
}

func (a attributes) facts() (f facts, err error) {
	decode := func(key string, into any) error {
		if a.ReportData[key] == "" {
			return nil
		}
		return json.Unmarshal([]byte(a.ReportData[key]), into)
	}

	err = errors.Join(
		decode(overview.ObjectFactsKey, &f.objects),
		decode(overview.FieldFactsKey, &f.fields),
		decode(overview.SummaryKey, &f.summary),
	)
	if err != nil {
		return f, fmt.Errorf("the attribute report_data cannot be read, %s: %w", otherVersion, err)
	}
	return f, nil
}

const otherVersion = "so another version of the provider has made the plan. Use the same version of the provider and of component-report"

// useKeys gives the objects of a state their planned keys. Otherwise, a custom resource whose key gains or loses its
// namespace would look deleted and created.
func (a attributes) useKeys(formerKeys map[string]string) {
	for _, texts := range []map[string]string{a.Objects, a.Changes} {
		renamed := map[string]string{}
		for key, former := range formerKeys {
			if text, has := texts[former]; has {
				renamed[key] = text
				delete(texts, former)
			}
		}
		maps.Copy(texts, renamed)
	}
}
