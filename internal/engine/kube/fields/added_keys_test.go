package fields

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"
)

func fromYAML(t *testing.T, text string) (value any) {
	t.Helper()
	if err := yaml.Unmarshal([]byte(text), &value); err != nil {
		t.Fatal(err)
	}
	return value
}

func TestAddedKeysFollowTheirItem(t *testing.T) {
	for name, c := range map[string]struct{ applied, live, next, want string }{
		"a named item moves and changes":        {"[{name: a, v: 1}]", "[{name: a, v: 1, x: 1}]", "[{name: b}, {name: a, v: 2}]", "[{name: b}, {name: a, v: 2, x: 1}]"},
		"items swap":                            {"[{k: a}, {k: b}]", "[{k: a, x: 1}, {k: b, x: 2}]", "[{k: b}, {k: a}]", "[{k: b, x: 2}, {k: a, x: 1}]"},
		"live items have swapped":               {"[{k: a}, {k: b}]", "[{k: b, x: 2}, {k: a, x: 1}]", "[{k: a}, {k: b}]", "[{k: a, x: 1}, {k: b, x: 2}]"},
		"another item takes the place":          {"[{k: a, p: tcp}]", "[{k: a, p: tcp, x: 1}]", "[{k: b, p: tcp}]", "[{k: b, p: tcp}]"},
		"an item gains a key":                   {"[{k: a}]", "[{k: a, x: 1}]", "[{k: a, v: 1}]", "[{k: a, v: 1, x: 1}]"},
		"an item loses a key":                   {"[{k: a, v: 1}]", "[{k: a, v: 1, x: 1}]", "[{k: a}]", "[{k: a, x: 1}]"},
		"an item could be either":               {"[{k: a, v: 1}, {k: a, v: 2}]", "[{k: a, v: 1, x: 1}, {k: a, v: 2, x: 2}]", "[{k: a}]", "[{k: a}]"},
		"equal items keep their order":          {"[{k: a}, {k: a}]", "[{k: a, x: 1}, {k: a, x: 2}]", "[{k: a}, {k: a}]", "[{k: a, x: 1}, {k: a, x: 2}]"},
		"a neighbour lends no keys":             {"[{k: a}, {k: a, v: 1}]", "[{k: a, v: 1}]", "[{k: a}, {k: a, v: 1}]", "[{k: a}, {k: a, v: 1}]"},
		"empty maps tell items apart":           {"[{a: {}}]", "[{a: {}, x: 1}]", "[{b: {}}]", "[{b: {}}]"},
		"the manifest wins":                     {"[{name: a}]", "[{name: a, x: 1, l: [a]}]", "[{name: a, x: 2, l: [b]}]", "[{name: a, x: 2, l: [b]}]"},
		"a map leaves with its keys":            {"[{name: a, m: {v: 1}}]", "[{name: a, m: {v: 1, x: 1}}]", "[{name: a}]", "[{name: a}]"},
		"a changed item is reset":               {"[{name: a, value: v}]", "[{name: a, from: w}]", "[{name: a, value: v}]", "[{name: a, value: v}]"},
		"a new null removes a key":              {"[{k: a}]", "[{k: a, x: 1, z: 1}]", "[{k: a, x: null}]", "[{k: a, x: null, z: 1}]"},
		"an old null removes nothing":           {"[{k: a, x: null}]", "[{k: a, x: 1}]", "[{k: a, x: null}]", "[{k: a, x: 1}]"},
		"a null in an added map":                {"[{k: a}]", "[{k: a, m: {x: 1, z: 1}}]", "[{k: a, m: {x: null}}]", "[{k: a, m: {x: null, z: 1}}]"},
		"inner items count":                     {"[{l: [{k: a}]}]", "[{l: [{k: a, x: 1}]}]", "[{l: [{k: a}]}]", "[{l: [{k: a, x: 1}]}]"},
		"an inner list may not grow":            {"[{l: [a]}]", "[{l: [a, x]}]", "[{l: [a]}]", "[{l: [a]}]"},
		"a label is no template":                {"[{m: {}}]", "[{m: {template-hash: a}}]", "[{m: {}}]", "[{m: {template-hash: a}}]"},
		"templates are strict":                  {"[{template: {}}]", "[{template: {x: 1}}]", "[{template: {}}]", "[{template: {}}]"},
		"specs of pods are strict":              {"[{containers: [a]}]", "[{containers: [a], hostPID: true}]", "[{containers: [a]}]", "[{containers: [a]}]"},
		"added pods are not kept":               {"[{k: a}]", "[{k: a, pod: {containers: [x]}}]", "[{k: a}]", "[{k: a}]"},
		"a key outside of items is no key":      {"{a: 1}", "{a: 1, x: 1}", "{a: 1}", "{a: 1}"},
		"an added null is nothing":              {"[{k: a}]", "[{k: a, x: null}]", "[{k: a}]", "[{k: a}]"},
		"the second item has changed":           {"[{name: a}, {name: b, v: 1}]", "[{name: a, x: 1}, {name: b, v: 2, x: 1}]", "[{name: a}, {name: b, v: 1}]", "[{name: a, x: 1}, {name: b, v: 1}]"},
		"items that contain each other":         {"[{k: a}, {k: a}]", "[{k: a, x: 1}, {k: a}]", "[{k: a}, {k: a}]", "[{k: a, x: 1}, {k: a}]"},
		"the manifest gains an added list":      {"[{name: a}]", "[{name: a, l: [{k: a, x: 1}]}]", "[{name: a, l: [{k: a}]}]", "[{name: a, l: [{k: a}]}]"},
		"a list inside a map":                   {"{l: [{k: a}]}", "{l: [{k: a, x: 1}]}", "{l: [{k: a}]}", "{l: [{k: a, x: 1}]}"},
		"pods in a map of an item are not kept": {"[{m: {k: a}}]", "[{m: {k: a, x: 1, template: {}}}]", "[{m: {k: a}}]", "[{m: {k: a, x: 1}}]"},
	} {
		got := KeysInItems(fromYAML(t, c.applied), fromYAML(t, c.live)).AddTo(fromYAML(t, c.next))
		if diff := cmp.Diff(fromYAML(t, c.want), got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestOnlyIgnoredKeysAreTakenFromTheLiveItem(t *testing.T) {
	keys := IgnoredKeys(fromYAML(t, "[{k: a, other: 1, m: {x: "+IgnoredMask+"}}]"), fromYAML(t, "[{k: a, other: 1, m: {x: 1}}]"))
	if diff := cmp.Diff(fromYAML(t, "[{k: b}, {k: a, m: {x: 1}}]"), keys.AddTo(fromYAML(t, "[{k: b}, {k: a, m: null}]"))); diff != "" {
		t.Error(diff)
	}
}

func TestWhatAControllerMayOmit(t *testing.T) {
	for name, c := range map[string]struct{ applied, live, want string }{
		"empty values":              {"[{k: a, b: false, s: '', l: []}]", "[{k: a}]", "[{k: a}]"},
		"no other values":           {"{b: true, i: 0, m: {}}", "{}", "{b: true, i: 0, m: {}}"},
		"no changed value":          {"{b: false}", "{b: true}", "{b: false}"},
		"nothing in a lost map":     {"{m: {b: false}}", "{}", "{m: {b: false}}"},
		"no empty label":            {"{matchLabels: {a: ''}}", "{matchLabels: {}}", "{matchLabels: {a: ''}}"},
		"nothing in a pod's spec":   {"{containers: [a], b: false}", "{containers: [a]}", "{containers: [a], b: false}"},
		"a false in an inner map":   {"{m: {b: false, k: a}}", "{m: {k: a}}", "{m: {k: a}}"},
		"nothing in a changed item": {"[{name: a, v: 1, b: false}]", "[{name: a, v: 2}]", "[{name: a, v: 1, b: false}]"},
		"nothing in a template":     {"{template: {b: false}}", "{template: {}}", "{template: {b: false}}"},
	} {
		if diff := cmp.Diff(fromYAML(t, c.want), WithoutOmitted("spec", fromYAML(t, c.applied), fromYAML(t, c.live))); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestWhichKeysAreIgnored(t *testing.T) {
	for name, c := range map[string]struct{ masked, want string }{
		"an ignored key":                 {"{a: 1, b: MASK}", "{a: 1}"},
		"a map of ignored keys":          {"{a: 1, m: {b: MASK, c: MASK}}", "{a: 1}"},
		"a map with one key of the user": {"{m: {b: MASK, c: 1}}", "{m: {c: 1}}"},
		"an empty map":                   {"{m: {}}", "{m: {}}"},
		"a key of the second item":       {"[{a: 1}, {a: 2, b: MASK}]", "[{a: 1}, {a: 2}]"},
	} {
		masked := fromYAML(t, strings.ReplaceAll(c.masked, "MASK", IgnoredMask))
		if diff := cmp.Diff(fromYAML(t, c.want), withoutMasked(masked)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
