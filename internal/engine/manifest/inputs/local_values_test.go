package inputs

import (
	"strings"
	"testing"
	"testing/fstest"
)

func TestIgnoredLocalValues(t *testing.T) {
	local := fstest.MapFS{"values.yaml": {}, "production.yaml": {}}
	chart := fstest.MapFS{"values.yaml": {}, "Chart.yaml": {}}

	for name, c := range map[string]struct {
		valuesFiles []string
		workingDir  fstest.MapFS
		warns       bool
	}{
		"the only entry is a local file":     {[]string{"values.yaml"}, local, true},
		"it begins with path.module":         {[]string{"./values.yaml"}, local, true},
		"a list from Flux or Argo CD":        {[]string{"values.yaml", "values-production.yaml"}, local, false},
		"the second entry is unknown":        {[]string{"values.yaml", ""}, local, false},
		"another name gets an error later":   {[]string{"production.yaml"}, local, false},
		"the list is empty":                  {nil, local, false},
		"there is no local file":             {[]string{"values.yaml"}, fstest.MapFS{}, false},
		"a folder has the name":              {[]string{"values.yaml"}, fstest.MapFS{"values.yaml/a": {}}, false},
		"the chart is the working directory": {[]string{"values.yaml"}, chart, false},
	} {
		t.Run(name, func(t *testing.T) {
			got := IgnoredLocalValues(c.valuesFiles, c.workingDir)
			if c.warns && !strings.Contains(got, localFileAdvice) || !c.warns && got != "" {
				t.Errorf("the warning is %q", got)
			}
		})
	}
}
