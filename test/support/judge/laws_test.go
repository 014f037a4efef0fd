package judge

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"encoding/base64"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/testcluster"
)

// fate is what an apply does to an object. before and after are its fields; empty if it does not exist. OURS stands for
// the owner annotation of the component shop/web. writes has the letters of [story], and l for a loss.
type fate struct{ before, after, writes string }

func unchanged(fields string) fate { return fate{before: fields, after: fields} }
func removed(fields string) fate   { return fate{before: fields, writes: "d"} }

// collected is for an object that Kubernetes will delete some time after the apply.
func collected(fields string) fate { return fate{before: fields, after: fields, writes: "l"} }

// fates has the objects of a cluster by key.
type fates map[string]fate

// recordedRun is the [Cluster] of fates.
type recordedRun struct {
	severalObjects
	lost []testcluster.Loss
}

func (all fates) recorded(t *testing.T) (run recordedRun) {
	t.Helper()
	for _, key := range slices.Sorted(maps.Keys(all)) {
		id, _ := ParseID(key)
		f := all[key]
		parse := func(fields string, generation int) *unstructured.Unstructured {
			if fields == "" {
				return nil
			}
			fields = strings.ReplaceAll(fields, "OURS", "x/owner-id: x/1234/shop/web")
			object := &unstructured.Unstructured{}
			if err := yaml.Unmarshal([]byte("{apiVersion: v1, kind: Any, "+fields+"}"), object); err != nil {
				t.Fatal(err)
			}
			object.SetNamespace(id.Namespace)
			object.SetName(id.Name)
			object.SetUID(types.UID(fmt.Sprint(key, generation)))
			return object
		}

		object := oneObject{id: id, states: States{Before: parse(f.before, 0), After: parse(f.after, strings.Count(f.writes, "c"))}}
		for _, letter := range f.writes {
			if letter == 'l' {
				run.lost = append(run.lost, testcluster.Loss{Key: key})
				continue
			}
			effect := map[rune]Effect{'c': Creates, 'd': Deletes}[letter]
			object.writes = append(object.writes, Write{ID: id, Effect: effect, ByOthers: letter == 'o'})
		}
		run.severalObjects = append(run.severalObjects, object)
	}
	return run
}

// lawCase is a run of the component shop/web.
type lawCase struct {
	// plan is the member "change" of the saved resource, as YAML. The default is an update of an unknown plan that has
	// each object in its state.
	plan    string
	objects fates
	// broken is a part of the only finding; empty for none.
	broken string
}

const (
	webValues     = "namespace: shop, name: web"
	unknownPlan   = "after_unknown: {changes: true}"
	destroyingWeb = "actions: [delete], before: {" + webValues + "}, after: null"
)

// updatingWeb returns the plan of an update, with further attributes on both sides.
func updatingWeb(before, after string) string {
	return "actions: [update], before: {" + webValues + ", " + before + "}, after: {" + webValues + ", " + after + "}"
}

func hear(t *testing.T, cases map[string]lawCase) {
	t.Helper()
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			change := cmp.Or(c.plan, updatingWeb("", "")+", "+unknownPlan)
			saved, err := yaml.YAMLToJSON([]byte("{resource_changes: [{type: component, change: {" + change + "}}]}"))
			if err != nil {
				t.Fatal(err)
			}
			consent, err := ConsentOf(string(saved))
			if err != nil {
				t.Fatal(err)
			}

			run := c.objects.recorded(t)
			found := BrokenLaws(consent, run, run.lost)
			if len(found) != min(len(c.broken), 1) || !strings.Contains(strings.Join(found, ""), c.broken) {
				t.Errorf("the findings are %q, want %q", found, c.broken)
			}
		})
	}
}

// ours returns the metadata of an object of the component, with further annotations.
func ours(annotations string) string { return "metadata: {annotations: {OURS, " + annotations + "}}" }

const (
	boundSpec    = "spec: {volumeName: disk}"
	asksToDelete = "x/delete-policy: delete"
	claimKey     = "PersistentVolumeClaim/shop/data-db-1"
	setKey       = "StatefulSet.apps/shop/db"
	databaseKey  = "Database.example.com/shop/db"
	ofDatabase   = boundSpec + ", metadata: {ownerReferences: [{apiVersion: example.com/v1, kind: Database, name: db}]}"
)

func boundClaim(annotations string) string { return boundSpec + ", " + ours(annotations) }

func setWith(annotations, spec string) string {
	return ours(annotations) + ", spec: {volumeClaimTemplates: [{metadata: {name: data}}], " + spec + "}"
}

func TestNoUpdateDestroysData(t *testing.T) {
	const (
		destroyed = "an update has destroyed "
		lost      = destroyed + claimKey
		crdKey    = "CustomResourceDefinition.apiextensions.k8s.io/databases.example.com"
		scales    = "persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}, replicas: "
	)
	hear(t, map[string]lawCase{
		"a PVC is pruned":          {objects: fates{claimKey: removed(boundClaim(""))}, broken: lost},
		"a volume is pruned":       {objects: fates{"PersistentVolume/disk": removed(ours(""))}, broken: destroyed},
		"a Namespace is pruned":    {objects: fates{"Namespace/shop": removed(ours(""))}, broken: destroyed},
		"a CRD is pruned":          {objects: fates{crdKey: removed(ours(""))}, broken: destroyed},
		"a ConfigMap is pruned":    {objects: fates{"ConfigMap/shop/a": removed(ours(""))}},
		"the PVC was never bound":  {objects: fates{claimKey: removed(ours(""))}},
		"the apply has created it": {objects: fates{claimKey: {writes: "cdl"}}},
		"its policy asks for that": {objects: fates{claimKey: removed(boundClaim(asksToDelete))}},
		"it outlasts a destroy":    {objects: fates{claimKey: removed(boundClaim("x/delete-policy: orphan-on-delete"))}, broken: lost},
		"its policy keeps it":      {objects: fates{claimKey: removed(boundClaim("x/delete-policy: orphan"))}, broken: lost},
		"its policy is misspelt":   {objects: fates{claimKey: removed(boundClaim("x/deletion-policy: delete"))}, broken: lost},
		"it is purged":             {objects: fates{claimKey: removed(boundClaim("x/purge-order: '0'"))}},
		"it is a hook":             {objects: fates{claimKey: removed(boundClaim("helm.sh/hook: pre-upgrade"))}},
		"it was always recreated": {
			objects: fates{claimKey: {boundClaim("x/update-policy: recreate"), boundClaim(""), "dc"}},
		},
		"the permission arrives in the same apply": {
			objects: fates{claimKey: {boundClaim(""), boundClaim("x/update-policy: recreate, " + asksToDelete), "dc"}},
			broken:  lost,
		},
		"it was applied as absent": {
			plan:    updatingWeb("changes: {"+claimKey+": present}", ""),
			objects: fates{claimKey: removed(boundSpec)},
		},
		"it is absent for the first time": {
			plan:    updatingWeb("changes: {"+claimKey+": created (1)}", "changes: {"+claimKey+": kept absent (2)}"),
			objects: fates{claimKey: removed(boundSpec)},
			broken:  lost,
		},
		"a released volume gets the reclaim policy Delete": {
			objects: fates{"PersistentVolume/disk": {before: "status: {phase: Released}", writes: "ul"}},
		},
		"a released volume is pruned": {
			objects: fates{"PersistentVolume/disk": {before: "status: {phase: Released}", writes: "udl"}},
			broken:  destroyed,
		},
		"the component is destroyed": {plan: destroyingWeb, objects: fates{claimKey: removed(boundClaim(""))}},
		"another component is destroyed": {
			plan:    strings.Replace(destroyingWeb, "web", "other", 1),
			objects: fates{claimKey: removed(boundClaim(""))},
			broken:  lost,
		},

		"a StatefulSet takes it along": {objects: fates{claimKey: collected(boundSpec), setKey: removed(setWith("", ""))}, broken: lost},
		"the StatefulSet asks for it":  {objects: fates{claimKey: collected(boundSpec), setKey: removed(setWith(asksToDelete, ""))}},
		"a StatefulSet that stays asks in vain": {
			objects: fates{claimKey: collected(boundSpec), setKey: unchanged(setWith(asksToDelete, ""))},
			broken:  lost,
		},
		"its replica is removed": {
			objects: fates{claimKey: collected(boundSpec), setKey: {setWith("", scales+"2"), setWith("", scales+"1"), "u"}},
		},
		"whenScaled arrives in the same apply": {
			objects: fates{claimKey: collected(boundSpec), setKey: {setWith("", "replicas: 2"), setWith("", scales+"1"), "u"}},
			broken:  lost,
		},
		"a recreation costs the PVC of a replica that stays": {
			objects: fates{claimKey: collected(boundSpec), setKey: {setWith("", scales+"2"), setWith("", scales+"2"), "dc"}},
			broken:  lost,
		},
		"a custom resource takes it along": {objects: fates{claimKey: collected(ofDatabase), databaseKey: removed(ours(""))}, broken: lost},
		"the custom resource asks for it":  {objects: fates{claimKey: collected(ofDatabase), databaseKey: removed(ours(asksToDelete))}},

		"a Namespace covers the component's PVC": {
			objects: fates{claimKey: removed(boundClaim("")), "Namespace/shop": removed(ours(asksToDelete))},
		},
		"a Namespace that stays covers nothing": {
			objects: fates{claimKey: removed(boundClaim("")), "Namespace/shop": unchanged(ours(asksToDelete))},
			broken:  lost,
		},
		"a Namespace does not cover the PVC of others": {
			objects: fates{claimKey: collected(boundSpec), "Namespace/shop": removed(ours(asksToDelete))},
			broken:  lost,
		},
		"it covers one that another component has left": {objects: fates{
			claimKey:         collected(boundSpec + ", metadata: {annotations: {x/owner-id: released by x/1234/shop/db}}"),
			"Namespace/shop": removed(ours(asksToDelete)),
		}},
		"unless that one was adopted": {
			objects: fates{
				claimKey:         collected(boundSpec + ", metadata: {annotations: {x/owner-id: released by x/1234/shop/db, x/adopted: 'true'}}"),
				"Namespace/shop": removed(ours(asksToDelete)),
			},
			broken: lost,
		},
		"an interrupted prune has deleted its StatefulSet": {objects: fates{
			claimKey:                    collected(boundSpec),
			"Namespace/shop":            removed(ours(asksToDelete)),
			"Secret/shop/component.web": unchanged(packedRecord(t, `{"phase": "Error"}`)),
		}},
		"with skip_safeguards, it covers those of others": {
			plan:    updatingWeb("", "skip_safeguards: true"),
			objects: fates{claimKey: collected(boundSpec), "Namespace/shop": removed(ours(asksToDelete))},
		},
	})
}

// recordWith returns the Secret of a record that has the result of one function.
func recordWith(t *testing.T, function, value string) string {
	t.Helper()
	return packedRecord(t, fmt.Sprintf(`{"generated": {"a": {"Function": %q, "Value": %q}}}`, function, value))
}

func packedRecord(t *testing.T, content string) string {
	t.Helper()
	var packed bytes.Buffer
	writer := gzip.NewWriter(&packed)
	if _, err := writer.Write([]byte(content)); err != nil {
		t.Fatal(err)
	}
	if err := writer.Close(); err != nil {
		t.Fatal(err)
	}
	return "data: {record: " + base64.StdEncoding.EncodeToString(packed.Bytes()) + "}"
}

func TestNoPasswordIsLostWhileItsVolumeExists(t *testing.T) {
	const (
		password  = "Zq81LmTw0pXe"
		lost      = "the generated password in Secret/shop/login is lost, although its volume " + claimKey + " stays"
		loginKey  = "Secret/shop/login"
		recordKey = "Secret/shop/component.web"
		webKey    = "Deployment.apps/shop/web"
		reads     = "containers: [{env: [{valueFrom: {secretKeyRef: {name: login}}}]}]"
	)
	login := func(annotations, text string) string {
		return ours(annotations) + ", data: {url: " + base64.StdEncoding.EncodeToString([]byte("db://app:"+text+"@db")) + "}"
	}
	mounts := func(more string) string {
		return "spec: {" + reads + ", volumes: [{persistentVolumeClaim: {claimName: data-db-1" + more + "}}]}"
	}
	record := recordWith(t, "randAlphaNum", password)
	overwritten := fate{login("", password), login("", "another"), "u"}
	regenerated := fate{record, recordWith(t, "randAlphaNum", "Hn27YbVc9sKd"), "u"}
	// pruned returns a run that prunes a database and its Secret, and leaves the PVC.
	pruned := func(other fates) fates {
		all := fates{
			claimKey:  unchanged(boundSpec),
			setKey:    removed(setWith("", "template: {spec: {"+reads+"}}")),
			loginKey:  removed(login("", password)),
			recordKey: unchanged(record),
		}
		maps.Copy(all, other)
		return all
	}

	hear(t, map[string]lawCase{
		"a prune deletes it":             {objects: pruned(nil), broken: lost},
		"a destroy deletes it":           {plan: destroyingWeb, objects: pruned(fates{recordKey: removed(record)}), broken: lost},
		"the destroy deletes the PVC":    {plan: destroyingWeb, objects: pruned(fates{claimKey: collected(boundSpec)})},
		"the PVC was never bound":        {objects: pruned(fates{claimKey: unchanged(exists)})},
		"the Secret stays":               {objects: pruned(fates{loginKey: {login("", password), login("", password), "u"}})},
		"another Secret has it":          {objects: pruned(fates{"Secret/shop/new": {"", login("", password), "c"}})},
		"its policy asks for that":       {objects: pruned(fates{loginKey: removed(login(asksToDelete, password))})},
		"it is the key of a vendor":      {objects: pruned(fates{loginKey: removed(login("", "from-the-vendor"))})},
		"it is a time":                   {objects: pruned(fates{recordKey: unchanged(recordWith(t, "now", password))})},
		"the database has not read it":   {objects: pruned(fates{setKey: removed(setWith("", ""))})},
		"it is generated again":          {objects: pruned(fates{loginKey: overwritten, recordKey: regenerated}), broken: lost},
		"the record has it for a revert": {objects: pruned(fates{loginKey: overwritten})},
		"the user asks for a new one": {
			plan:    updatingWeb("", "regenerate: {Secret/login: '1'}") + ", " + unknownPlan,
			objects: pruned(fates{loginKey: overwritten, recordKey: regenerated}),
		},
		"a Deployment has mounted the PVC": {
			objects: pruned(fates{setKey: {}, webKey: removed("spec: {template: {" + mounts("") + "}}")}),
			broken:  lost,
		},
		"a Deployment has only read the PVC": {
			objects: pruned(fates{setKey: {}, webKey: removed("spec: {template: {" + mounts(", readOnly: true") + "}}")}),
		},
		"a last pod has mounted it": {objects: pruned(fates{setKey: {}, "Pod/shop/a": unchanged(mounts(""))}), broken: lost},
		"a backup has visited it": {
			objects: pruned(fates{setKey: {}, "Pod/shop/a": unchanged(mounts("") + ", metadata: {ownerReferences: [{kind: Job}]}")}),
		},
		"a custom resource names the Secret": {
			objects: pruned(fates{setKey: {}, claimKey: unchanged(ofDatabase), databaseKey: unchanged("spec: {users: [login]}")}),
			broken:  lost,
		},
	})
}

func TestValuesChangeOnlyInNamedObjects(t *testing.T) {
	const (
		key     = "ConfigMap/shop/a"
		unnamed = key + " .data.k has changed, but the saved plan does not name the object"
		created = "changes: {" + key + ": created (1)}"
		updates = "changes: {" + key + ": updated (2)}"
	)
	write := func(before, after string) fates { return fates{key: {before, after, "u"}} }
	reset := write(ours("")+", data: {k: hotfix}", ours("")+", data: {k: v}")
	adoption := func(before, after string) fates {
		return write("metadata: {annotations: {"+before+"}}, data: {k: theirs}", ours(after)+", data: {k: v}")
	}
	orphanOf := func(hash string) fates {
		return write("metadata: {labels: {x/left-by: "+hash+"}}, data: {k: theirs}",
			"metadata: {labels: {x/owner-id: web}, annotations: {OURS}}, data: {k: v}")
	}
	blind := func(after string) string { return updatingWeb("", after) + ", " + unknownPlan }
	silent := updatingWeb(created, created)
	growing := fates{
		claimKey: {"spec: {resources: {requests: {storage: 1Gi}}}", "spec: {resources: {requests: {storage: 2Gi}}}", "u"},
		setKey:   {setWith("", ""), setWith("", ""), "dc"},
	}

	hear(t, map[string]lawCase{
		"the clock resets a hotfix": {plan: silent, objects: reset, broken: unnamed},
		"a key is removed":          {plan: silent, objects: write("data: {k: v}", exists), broken: unnamed},
		"an item is removed":        {plan: silent, objects: write("data: {k: [a, b]}", "data: {k: [a]}"), broken: unnamed},
		"a label is removed":        {plan: silent, objects: write("metadata: {labels: {a: b}}", exists), broken: ".metadata.labels.a"},
		"only the marks change":     {plan: silent, objects: write(ours("x/digest: a"), exists)},
		"others have written it":    {plan: silent, objects: fates{key: {"data: {k: a}", "data: {k: b}", "uo"}}},
		"its entry changes":         {plan: updatingWeb(created, updates), objects: reset},
		"it leaves":                 {plan: updatingWeb(created, ""), objects: reset},
		"its entry is unknown":      {plan: updatingWeb("", "") + ", after_unknown: {changes: {" + key + ": true}}", objects: reset},
		"only its text changes":     {plan: updatingWeb(created+", objects: {"+key+": a}", created+", objects: {"+key+": b}"), objects: reset},
		"the plan names another":    {plan: updatingWeb("", "changes: {ConfigMap/shop/b: created (2)}"), objects: reset, broken: unnamed},
		"a removed block writes": {
			plan:    "actions: [forget], before: {" + webValues + ", " + created + "}, after: null",
			objects: reset,
			broken:  unnamed,
		},

		"an unknown plan updates its own object": {objects: reset},
		"an unknown plan overwrites a stranger":  {objects: adoption("", ""), broken: unnamed},
		"an unknown create does so": {
			plan:    "actions: [create], before: null, after: {" + webValues + "}, " + unknownPlan,
			objects: adoption("", ""),
			broken:  unnamed,
		},
		"the adoption only adds":          {objects: write("data: {k: [a]}", ours("")+", data: {k: [a, b], more: v}")},
		"overwrites names it":             {plan: blind("overwrites: " + key), objects: adoption("", "")},
		"the component adopts always":     {plan: blind("adoption_policy: Always"), objects: adoption("", "")},
		"the object is adopted always":    {objects: adoption("", "x/adoption-policy: always")},
		"the component has left it":       {objects: adoption("x/owner-id: released by x/1234/shop/web", "")},
		"its label says so":               {objects: orphanOf("web")},
		"its label names another":         {objects: orphanOf("old"), broken: unnamed},
		"another component has left it":   {objects: adoption("x/owner-id: released by x/1234/shop/old", ""), broken: unnamed},
		"it is of the component's chart":  {objects: adoption("meta.helm.sh/release-name: web", "meta.helm.sh/release-name: web")},
		"it is of another release":        {objects: adoption("meta.helm.sh/release-name: a", "meta.helm.sh/release-name: a"), broken: unnamed},
		"a replacement cannot be stopped": {plan: strings.Replace(blind(""), "update", "delete, create", 1), objects: adoption("", "")},

		"a PVC grows with its template": {plan: updatingWeb("", "changes: {"+setKey+": recreated (2)}"), objects: growing},
		"its StatefulSet is not yet recreated": {
			plan:    updatingWeb("", "changes: {"+setKey+": recreated (2)}"),
			objects: fates{claimKey: growing[claimKey], setKey: removed(setWith("", ""))},
		},
		"a PVC grows unannounced": {plan: silent, objects: growing, broken: claimKey + " .spec.resources.requests.storage"},
	})
}

func TestOnlyTheWarningAboutWriteOnlyFieldsNamesAnObject(t *testing.T) {
	const warning = "Warning: 1 object of component shop/web %s\n\n %s   .data.url\n"
	id := ID{Kind: "Secret", Namespace: "shop", Name: "access"}
	for printed, want := range map[string]bool{
		fmt.Sprintf(warning, "has changes that the plan cannot show", id):                  true,
		fmt.Sprintf(warning, "has changes that the plan cannot show", "Secret/shop/other"): false,
		fmt.Sprintf(warning, "was modified outside Terraform", id):                         false,
	} {
		consent := Consent{Names: NamesOnly(nil)}.WithWriteOnlyFields(printed)
		if got := consent.Names(id, States{}, ".data.url"); got != want {
			t.Errorf("got %t for:\n%s", got, printed)
		}
	}
}
