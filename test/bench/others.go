package main

import (
	"context"
	"errors"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/parallel"
)

// In a full cluster, each team has a namespace, and an API group with some kinds.
const (
	teams        = 30
	kindsPerTeam = 10
	// objectsPerTeam is the number of its ConfigMaps, of its Secrets, and of its custom resources.
	objectsPerTeam = 30
	fieldsPerKind  = 20
)

// A team owns objects that no measured chart uses.
type team struct{ namespace, group string }

// fill creates the CRDs and objects of the teams, unless it has done so before. They stay until the run ends.
func (c *cluster) fill(ctx context.Context) error {
	if len(c.teamGroups) > 0 {
		return nil
	}
	var all []team
	for i := range teams {
		t := team{c.newNamespace(), fmt.Sprintf("team%d.bench.example.com", i)}
		all, c.teamGroups = append(all, t), append(c.teamGroups, t.group)
	}
	return errors.Join(parallel.Collect(ctx, teams, all, func(t team) error {
		for _, manifest := range t.manifests() {
			if err := c.create(ctx, manifest); err != nil {
				return fmt.Errorf("fill the cluster: %w", err)
			}
		}
		return nil
	})...)
}

// create creates an object as soon as the cluster serves its kind.
func (c *cluster) create(ctx context.Context, manifest string) error {
	var obj unstructured.Unstructured
	if err := yaml.Unmarshal([]byte(manifest), &obj); err != nil {
		return err
	}
	resource, _ := meta.UnsafeGuessKindToResource(obj.GroupVersionKind())
	return wait.PollUntilContextTimeout(ctx, pollInterval, patience, true, func(ctx context.Context) (bool, error) {
		_, err := c.objects.Resource(resource).Namespace(obj.GetNamespace()).Create(ctx, &obj, metav1.CreateOptions{})
		if apierrors.IsNotFound(err) {
			return false, nil
		}
		return true, err
	})
}

const teamDefinition = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: thing%[1]ds.%[2]s}
spec:
  group: %[2]s
  scope: Namespaced
  names: {kind: Thing%[1]d, plural: thing%[1]ds}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {%[3]s}}}}
`

// manifests returns the objects of a team in the order of their creation.
func (t team) manifests() []string {
	all := []string{"apiVersion: v1\nkind: Namespace\nmetadata: {name: " + t.namespace + "}"}
	var fields []string
	for i := range fieldsPerKind {
		fields = append(fields, fmt.Sprintf("field%d: {type: string, description: One setting of this kind.}", i))
	}
	for i := range kindsPerTeam {
		all = append(all, fmt.Sprintf(teamDefinition, i, t.group, strings.Join(fields, ", ")))
	}
	add := func(apiVersion, kind, content string, number int) {
		all = append(all, fmt.Sprintf("apiVersion: %s\nkind: %s\nmetadata: {namespace: %s, name: item-%d}\n%s: {field0: %s}",
			apiVersion, kind, t.namespace, number, content, strings.Repeat("x", 1000)))
	}
	for i := range objectsPerTeam {
		add("v1", "ConfigMap", "data", i)
		add("v1", "Secret", "stringData", i)
	}
	// These come last, because the API server delays the objects of a CRD that was just established.
	for i := range objectsPerTeam {
		add(t.group+"/v1", fmt.Sprint("Thing", i%kindsPerTeam), "spec", i)
	}
	return all
}
