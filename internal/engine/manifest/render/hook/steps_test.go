package hook

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestHookSteps(t *testing.T) {
	for name, c := range map[string]struct {
		// objects have the same ID. Semicolons separate the annotations of each.
		objects []string
		upgrade bool
		want    string
	}{
		"an installation uses its own events": {[]string{"hook: post-install,pre-upgrade"}, false, "map[post-install:101]"},
		"an upgrade uses its own events": {[]string{"hook: post-install,pre-upgrade,post-upgrade"}, true,
			"map[post-upgrade:101 pre-upgrade:-101]"},
		"an upgrade does not run install hooks": {[]string{"hook: post-install"}, true, "map[]"},
		"any weight is allowed":                 {[]string{"hook: post-install;hook-weight: 99999"}, false, "map[post-install:32001]"},
		"an own apply-order wins": {[]string{"hook: pre-install,post-install;" + prefix + "apply-order: 7"}, false,
			"map[pre-install:7]"},
		"an own reconcile-policy wins":                 {[]string{"hook: pre-install;" + prefix + "reconcile-policy: once"}, false, "object"},
		"an early hook may have the name of an object": {[]string{"hook: pre-install", "x: y"}, false, "object, twin pre-install"},
		"an early hook may have the name of a late one": {[]string{"hook: post-upgrade", "hook: pre-upgrade"}, true,
			"map[post-upgrade:101], twin pre-upgrade"},
		"a late hook is a duplicate of an object": {[]string{"hook: post-install", "x: y"}, false, "map[post-install:101], object"},
		"an unknown event skips the document": {[]string{"hook: pre-install,crd-install"}, false,
			`Job/x from templates/x.yaml, document 1 is skipped, because Helm has no hook event "crd-install".`},
	} {
		var objects []Object
		for _, annotations := range c.objects {
			objects = append(objects, testHook(t, "Job", strings.Split(annotations, ";")...))
		}
		out := Place(Options{AnnotationPrefix: object.AnnotationPrefix, IsInstall: !c.upgrade}, nil, objects)
		found := out.Notes
		for _, m := range out.Manifests {
			if m.Hook == nil {
				found = append(found, "object")
			} else {
				found = append(found, fmt.Sprint(m.Hook.Orders))
			}
		}
		for _, twin := range out.Hooks {
			found = append(found, "twin "+twin.Event)
		}
		if got := strings.Join(found, ", "); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
