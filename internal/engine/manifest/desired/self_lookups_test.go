package desired

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/redact"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// Templates that look up the Secret login, and generate its password if they do not find it.
const (
	findsLogin = `{{ $found := lookup "v1" "Secret" "app" "login" }}{{ $password := "" }}` +
		`{{ if $found }}{{ $password = b64dec $found.data.a }}{{ else }}{{ $password = randAlpha 12 }}{{ end }}`
	loginManifest = "\n---\n{apiVersion: v1, kind: Secret, metadata: {name: login}, data: {a: {{ b64enc $password }} }}\n"
	keepsLogin    = findsLogin + loginManifest
	omitsLogin    = findsLogin + "{{ if not $found }}" + loginManifest + "{{ end }}"
	omitsHook     = findsLogin + "{{ if not $found }}\n---\n{apiVersion: v1, kind: Secret, " +
		"metadata: {name: login, annotations: {helm.sh/hook: pre-upgrade}}, data: {a: {{ b64enc $password }} }}\n{{ end }}"
	needsLogin = findsLogin + `{{ if and .Release.IsUpgrade (not $found) }}{{ fail "no password" }}{{ end }}` + loginManifest
)

func TestWhatAChartWithALookupOfItsSecretRenders(t *testing.T) {
	id := testinput.ID(aSecret)
	live := testinput.Object(aSecret, "data: {a: bGl2ZQ==}")
	renewal := &Renewal{Fields: map[object.ID][]string{id: nil}}
	type result struct{ IsRendered, HasLivePassword, IsCreatedOnce, IsInactive, IsMarkedAsNew bool }
	for name, c := range map[string]struct {
		template                 string
		exists, isOurs, isHidden bool
		renewal                  *Renewal
		want                     result
	}{
		"it generates a password":       {template: keepsLogin, want: result{IsRendered: true, IsMarkedAsNew: true}},
		"it copies the live one":        {template: keepsLogin, exists: true, want: result{IsRendered: true, HasLivePassword: true}},
		"it must not find the live one": {template: keepsLogin, exists: true, isHidden: true, want: result{IsRendered: true, IsMarkedAsNew: true}},
		"the live one is renewed":       {template: keepsLogin, exists: true, renewal: renewal, want: result{IsRendered: true}},
		"it will omit the Secret":       {template: omitsLogin, want: result{IsRendered: true, IsCreatedOnce: true, IsMarkedAsNew: true}},
		"it omits its Secret":           {template: omitsLogin, exists: true, isOurs: true, want: result{IsRendered: true, IsCreatedOnce: true}},
		"it omits a Secret of others":   {template: omitsLogin, exists: true},
		"it omits one that is renewed":  {template: omitsLogin, exists: true, isOurs: true, renewal: renewal, want: result{IsRendered: true}},
		"it omits a hook":               {template: omitsHook, exists: true, isOurs: true, want: result{IsRendered: true, IsCreatedOnce: true, IsInactive: true}},
	} {
		t.Run(name, func(t *testing.T) {
			view := newClusterView(lookupAmong())
			if c.exists {
				view.ask = lookupAmong(live)
			}
			comp := chartWith(c.template)
			in, err := offline().InputOf(t.Context(), Request{Component: comp, Inputs: &inputs.Set{Source: comp.Source}})
			if err != nil {
				t.Fatal(err)
			}
			in.Release.IsInstall = false
			in.Lookup = withoutHelmMarks(view.lookup)

			owns := func(*unstructured.Unstructured) bool { return c.isOurs }
			self := &selfLookups{in: in, view: view, marks: &helmMarks{}, alone: c.isHidden, owns: owns}
			out, err := self.render(t.Context(), c.renewal)
			if err != nil || len(out.Manifests) > 1 {
				t.Fatal(out, err)
			}

			var got result
			for _, secret := range out.Manifests {
				got.IsRendered = true
				got.HasLivePassword = reflect.DeepEqual(secret.Object.Object["data"], live.Object["data"])
				got.IsCreatedOnce = secret.UnlessExists
				got.IsInactive = secret.Hook != nil && secret.Hook.Inactive
				got.IsMarkedAsNew = out.Nondeterministic[secret.ID()] != "" && len(out.NondeterministicFields[secret.ID()]) > 0
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestAChartThatNeedsItsDeletedSecret(t *testing.T) {
	c := chartWith(needsLogin)
	render := func(release ReleaseState) (*Rendered, error) {
		return offline().Render(t.Context(), c, &inputs.Set{Source: c.Source}, release, lookupAmong())
	}
	installed, err := render(ReleaseState{Revision: 1})
	if err != nil {
		t.Fatal(err)
	}
	applied := appliedLogin()
	password := jsonvalue.At(installed.Wants[0].Object.Object, "data", "a")
	applied.hashes = map[string]record.MaskedValue{"/data/a": {Hash: object.KeyedHash(applied.key, object.LeafText(password))}}
	other := applied
	other.ID.Name = "other"

	for name, row := range map[string]struct {
		stored  component.Generated
		applied appliedSecret
		want    string
	}{
		"the record has the password": {installed.Generated, applied, ""},
		"the record lacks it":         {nil, applied, "the record does not have all of its values"},
		"it has never been applied":   {installed.Generated, other, "no password"},
	} {
		got, err := render(ReleaseState{Revision: 2, Installed: true, Generated: row.stored, secrets: []appliedSecret{row.applied}})
		if (err == nil) != (row.want == "") || !strings.Contains(fmt.Sprint(err), row.want) {
			t.Errorf("%s: got %v", name, err)
		}
		if err == nil && got.Wants[0].Digest != installed.Wants[0].Digest {
			t.Errorf("%s: the password has changed", name)
		}
	}
}

func TestAnAddedObjectKeepsItsMasks(t *testing.T) {
	in := func(id, pointer string) map[object.ID][]string {
		return map[object.ID][]string{testinput.ID(id): {pointer}}
	}
	out := outputWith(aConfigMap)
	out.Secrets = []map[object.ID][]string{nil}
	out.LookedUp = in(aConfigMap, "/own")
	other := outputWith(aSecret)
	other.Manifests = append(other.Manifests, out.Manifests...)
	other.Secrets = []map[object.ID][]string{in(aSecret, "/a")}
	other.LookedUp = in(aSecret, "/b")
	other.Decrypted = in(aSecret, "/c")

	addMissing(out, other)
	want := []map[object.ID][]string{in(aSecret, "/a"), in(aSecret, "/b"), in(aSecret, "/c")}
	maps.Copy(want[1], in(aConfigMap, "/own"))
	if diff := cmp.Diff(want, append(out.Secrets, out.LookedUp, out.Decrypted)); diff != "" || len(out.Manifests) != 2 {
		t.Errorf("there are %d manifests\n%s", len(out.Manifests), diff)
	}
}

func TestWhichGeneratedFieldsCannotBeMasked(t *testing.T) {
	for pointer, want := range map[string]bool{
		"/metadata/name": true, "/metadata/namespace": true, "/kind": false, "/apiVersion": false, "/metadata/labels/name": false,
	} {
		if got := namesObject(pointer); got != want {
			t.Errorf("%s: got %t", pointer, got)
		}
	}
}

func TestWhichObjectsAreLeftOver(t *testing.T) {
	kept := testinput.Annotation("helm.sh/resource-policy", "keep")
	for name, c := range map[string]struct {
		parts    []string
		adoption component.AdoptionPolicy
		want     bool
	}{
		"a deletion has kept it":     {[]string{kept}, component.AdoptIfUnowned, true},
		"Helm has kept it":           {[]string{kept, testinput.Annotation(object.ReleaseNameAnnotation, "web")}, component.AdoptIfUnowned, true},
		"another release has it":     {[]string{kept, testinput.Annotation(object.ReleaseNameAnnotation, "db")}, component.AdoptIfUnowned, false},
		"another component has it":   {[]string{kept, testinput.Label(object.AnnotationPrefix+"/owner-id", "a")}, component.AdoptIfUnowned, false},
		"the user has created it":    {nil, component.AdoptIfUnowned, false},
		"the component never adopts": {[]string{kept}, component.AdoptNever, false},
	} {
		comp := chartWith("")
		comp.Defaults.Adoption = c.adoption
		if got := isLeftOver(offline().Inputs.Access, comp, testinput.Object(aSecret, c.parts...)); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichFieldsDependOnRenewedValues(t *testing.T) {
	secret := func(data string) *component.Want { return wantWith(aSecret, "data: "+data) }
	randomName := changedWant(secret("{a: x}"), func(w *component.Want) { w.Nondeterministic = component.NondeterministicIdentity })
	for name, c := range map[string]struct {
		before, after *component.Want
		want          component.Instability
		pointer       string
	}{
		"nothing differs":            {secret("{a: x}"), secret("{a: x}"), "", ""},
		"one field differs":          {secret("{a: x, b: x}"), secret("{a: x, b: z}"), component.NondeterministicContent, "/data/b"},
		"it was new before":          {withNewValues(secret("{a: x}"), "/data/a"), secret("{a: x}"), component.NondeterministicContent, "/data/a"},
		"it is new now":              {secret("{a: x}"), withNewValues(secret("{a: x}"), "/data/a"), component.NondeterministicContent, "/data/a"},
		"the name differs":           {wantWith("Secret/app/other"), secret("{a: x}"), component.NondeterministicIdentity, "/metadata/name"},
		"the name is same by chance": {randomName, secret("{a: x}"), component.NondeterministicIdentity, "/metadata/name"},
	} {
		got := renderedWith(c.after).NondeterministicSince(renderedWith(c.before)).Wants[0]
		if got.Nondeterministic != c.want || strings.Join(got.NondeterministicFields, " ") != c.pointer {
			t.Errorf("%s: got %q in %q", name, got.Nondeterministic, got.NondeterministicFields)
		}
	}
}

func TestWhichLookedUpObjectsAreTheComponents(t *testing.T) {
	access := connected().Inputs.Access
	kept := testinput.Annotation("helm.sh/resource-policy", "keep")
	for name, c := range map[string]struct {
		part    string
		release ReleaseState
		want    bool
	}{
		"it has our label":               {ownedBy("web"), ReleaseState{}, true},
		"it has that of another":         {ownedBy("db"), ReleaseState{record: &record.Record{}}, false},
		"a predecessor has left it":      {testinput.Annotation(access.OwnerLabels().DisownedAnnotation(component.Owner{}, component.Owner{})), ReleaseState{}, true},
		"it is in the Helm release":      {"{}", ReleaseState{HelmObjects: []object.ID{testinput.ID(aSecret)}}, true},
		"another object is":              {"{}", ReleaseState{HelmObjects: []object.ID{testinput.ID(aPVC)}}, false},
		"a create finds it left over":    {kept, ReleaseState{Creates: true}, true},
		"an update finds it left over":   {kept, ReleaseState{}, false},
		"a create finds one of the user": {"{}", ReleaseState{Creates: true}, false},
	} {
		live := testinput.Object(aSecret, c.part)
		if got := ownershipCheck(t.Context(), access, chartWith(""), c.release)(live); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
		if ownershipCheck(t.Context(), offline().Inputs.Access, chartWith(""), c.release)(live) {
			t.Errorf("%s: it also counts without a cluster", name)
		}
	}
}

func TestAFieldThatDiffersOnceTheSecretIsFoundIsUnknown(t *testing.T) {
	id := testinput.ID(aConfigMap)
	out := outputWith(aConfigMap, "data: {a: found, b: x}")
	markNondeterministic(out, outputWith(aConfigMap, "data: {a: missed, b: x}"))
	if out.Nondeterministic[id] != component.NondeterministicContent || !slices.Equal(out.NondeterministicFields[id], []string{"/data/a"}) {
		t.Errorf("got %v in %v", out.Nondeterministic, out.NondeterministicFields)
	}
}

func TestWhichGeneratedValuesAreMasked(t *testing.T) {
	for name, c := range map[string]struct {
		name, value string
		want        component.SecretFields
	}{
		"a password":                 {"a", "randAlpha 12", component.SecretFields{"/data/a": false}},
		"a time":                     {"a", "now", nil},
		"one beside a random name":   {"{{ randAlpha 12 | lower }}", "randAlpha 12", component.SecretFields{"/data/a": false}},
		"only the name is generated": {"a{{ randNumeric 12 }}", `"plain"`, nil},
	} {
		set := mustBuild(t, chartWith("{apiVersion: v1, kind: ConfigMap, metadata: {name: '"+c.name+"'}, data: {a: '{{ "+c.value+" }}', b: x}}"))
		if diff := cmp.Diff(c.want, set.Rendered.Wants[0].Secrets); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestTheNotesOfAChartHideGeneratedValues(t *testing.T) {
	c := chartWith("{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: {{ randAlpha 12 }} }}")
	files, _ := c.Source.(source.Files)
	files["templates/NOTES.txt"] = "plain\n{{ randAlpha 12 }}"
	if got := mustBuild(t, c).Rendered.ChartInfo.Notes; got != "plain\n"+redact.Redacted {
		t.Errorf("got %q", got)
	}
}
