package generated_test

import (
	"encoding/base64"
	"slices"
	"strconv"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/generated"
)

func resultOf(function, text, from string) component.GeneratedValue {
	return component.GeneratedValue{Function: function, Value: []byte(strconv.Quote(text)), SignedBy: from}
}

func TestSecrets(t *testing.T) {
	objects := map[object.ID]*unstructured.Unstructured{}
	for id, text := range map[object.ID]string{
		{Kind: "Secret", Name: "login"}: "user:password", {Kind: "Secret", Name: "other"}: "text", {Kind: "ConfigMap", Name: "copy"}: "password",
	} {
		data := map[string]any{"key": base64.StdEncoding.EncodeToString([]byte(text))}
		objects[id] = &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": id.Kind, "data": data}}
	}
	for name, test := range map[string]struct {
		value component.GeneratedValue
		want  []string
	}{
		"a password is in one Secret":              {resultOf("randAlpha", "password", ""), []string{"login"}},
		"a transformed password can be in any":     {resultOf("randAlpha", "PassWord", ""), []string{"login", "other"}},
		"a time is no reason for a Secret to stay": {resultOf("now", "2026-01-01T00:00:00Z", ""), nil},
	} {
		var got []string
		for _, id := range generated.SecretsWithValues(component.Generated{"value": test.value}, objects) {
			got = append(got, id.Name)
		}
		slices.Sort(got)
		if diff := cmp.Diff(test.want, got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestRestored(t *testing.T) {
	former := component.Generated{"password": resultOf("randAlpha", "former", "")}
	failed := component.Generated{
		"password": resultOf("randAlpha", "regenerated", ""), "hash": resultOf("bcrypt", "of regenerated", "password"), "added": resultOf("randAlpha", "added", ""),
	}
	want := component.Generated{"password": former["password"], "added": failed["added"]}
	if diff := cmp.Diff(want, generated.ValuesAfterRollback(former, failed)); diff != "" {
		t.Error(diff)
	}
}

func TestWhichValuesCanBePasswords(t *testing.T) {
	for name, test := range map[string]struct {
		value, annotation, secret, env string
		isPassword                     bool
	}{
		"a value that restarts pods":            {value: "Xk3fP", annotation: "Xk3fP"},
		"one with a prefix":                     {value: "Xk3fP", annotation: "rXk3fP"},
		"a short one":                           {value: "Xk3", annotation: "Xk3"},
		"a short one may be there by chance":    {value: "123", annotation: "a1234f", isPassword: true},
		"one that is also in a Secret":          {value: "Xk3fP", annotation: "Xk3fP", secret: "user:Xk3fP", isPassword: true},
		"one that is also in a variable":        {value: "Xk3fP", annotation: "Xk3fP", env: "Xk3fP", isPassword: true},
		"one that the templates have disguised": {value: "Xk3fP", annotation: "other", secret: "XK3FP", isPassword: true},
	} {
		objects := map[object.ID]*unstructured.Unstructured{
			{Kind: "Secret", Name: "login"}: objectOf(t,
				"{apiVersion: v1, kind: Secret, data: {key: '"+base64.StdEncoding.EncodeToString([]byte(test.secret))+"'}}"),
			{Group: "apps", Kind: "Deployment", Name: "db"}: objectOf(t, "{apiVersion: apps/v1, kind: Deployment, spec: {template: {"+
				"metadata: {annotations: {roll: '"+test.annotation+"'}}, spec: {containers: [{env: [{value: '"+test.env+"'}]}]}}}}"),
		}
		values := component.Generated{"value": resultOf("randAlphaNum", test.value, "")}
		if got := len(generated.PossiblePasswords(values, objects)) > 0; got != test.isPassword {
			t.Errorf("%s: got %v", name, got)
		}
		if got := len(generated.SecretsWithValues(values, objects)) > 0; got != test.isPassword {
			t.Errorf("%s: whether the Secret counts is %v", name, got)
		}
	}
}
