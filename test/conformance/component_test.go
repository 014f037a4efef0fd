package conformance

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
)

// component is one resource, and what Terraform remembers of it.
type componentOf struct {
	w     *world
	name  string
	attrs attributes
	prior *record.Prior
	// applied are the attributes that were last applied.
	applied string
}

// result is how the handling of a component came out.
type result struct {
	deleted bool
	// planned: the error came at plan.
	planned  bool
	err      error
	status   string
	summary  string
	warnings []fault.Warning
}

// component finds or makes a component.
func (w *world) component(name string) *componentOf {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.components[name] == nil {
		w.components[name] = &componentOf{w: w, name: name}
	}
	return w.components[name]
}

// set changes the attributes that a step names.
func (c *componentOf) set(attrs json.RawMessage) error {
	if err := strict(attrs, &c.attrs); err != nil {
		return fmt.Errorf("component %s: %w", c.name, err)
	}
	return nil
}

func (c *componentOf) identity() component.Identity {
	return component.Identity{Namespace: c.w.namespace, Name: c.name}
}

// wanted is the component as the provider hands it to the engine.
func (c *componentOf) wanted(timeout string) (component.Component, error) {
	a := c.attrs
	wanted := component.Component{
		Namespace: c.w.namespace, Name: c.name,
		Content: component.Content{
			TargetNamespace: a.TargetNamespace,
			Source:          source.Files{"objects.yaml": a.Manifests},
			Defaults: component.Defaults{
				Adoption: component.AdoptionPolicy(or(a.AdoptionPolicy, string(component.AdoptIfUnowned))),
				Update:   component.UpdatePolicy(or(a.UpdatePolicy, string(component.UpdateSSAOverride))),
				Delete:   component.DeletePolicy(or(a.DeletePolicy, string(component.DeleteDelete))),
			},
			AdditionalManagedTypes: a.AdditionalManagedTypes,
		},
		Handling: component.Handling{
			MissingNamespaces: component.MissingNamespacesPolicy(or(a.MissingNamespacesPolicy, string(component.CreateMissingNamespaces))),
			Suspend:           a.Suspend, SkipSafeguards: a.SkipSafeguards,
		},
	}
	var err error
	wanted.Defaults.ReapplyInterval, err = time.ParseDuration(or(a.ReapplyInterval, "60m"))
	if err != nil {
		return wanted, err
	}
	wanted.ReadyTimeout, err = c.timeout(timeout)
	if err != nil {
		return wanted, err
	}
	for _, name := range a.Dependencies {
		namespace, name, _ := strings.Cut(name, "/")
		wanted.Dependencies = append(wanted.Dependencies, component.Identity{Namespace: namespace, Name: name})
	}
	if len(a.Values) > 0 {
		err = json.Unmarshal(a.Values, &wanted.Values)
	}
	if err == nil {
		err = json.Unmarshal([]byte(c.inputsText()), &wanted.Inputs)
	}
	return wanted, err
}

func or(text, byDefault string) string {
	if text == "" {
		return byDefault
	}
	return text
}

func (c *componentOf) timeout(ofStep string) (time.Duration, error) {
	return time.ParseDuration(or(or(ofStep, c.attrs.ReadyTimeout), patience.String()))
}

// inputsText are the attributes besides the source, as the record has them.
func (c *componentOf) inputsText() string {
	besides := c.attrs
	besides.Manifests = ""
	return textOf(besides)
}

func textOf(a attributes) string {
	text, err := json.Marshal(a)
	if err != nil {
		panic(err) // it was JSON before
	}
	return string(text)
}

// refresh is what Terraform does before a plan.
func (c *componentOf) refresh(ctx context.Context) error {
	if c.prior == nil {
		return nil
	}
	found, err := c.w.engine.Refresh(ctx, c.identity(), *c.prior)
	if err != nil {
		return err
	}
	if found.Gone {
		c.prior = nil
		return nil
	}
	return c.remember(record.Prior{State: found.State, Private: found.Private})
}

// remember keeps state. Private state goes through JSON, as in Terraform.
func (c *componentOf) remember(prior record.Prior) error {
	text, err := json.Marshal(prior.Private)
	if err != nil {
		return err
	}
	prior.Private = record.Private{}
	c.prior = &prior
	return json.Unmarshal(text, &c.prior.Private)
}

// plan is terraform plan.
func (c *componentOf) plan(ctx context.Context, timeout string) (*plan.Plan, error) {
	if err := c.refresh(ctx); err != nil {
		return nil, err
	}
	wanted, err := c.wanted(timeout)
	if err != nil {
		return nil, err
	}
	return c.w.engine.Plan(ctx, wanted, c.prior, plan.Options{})
}

// apply is terraform apply: it does nothing when the plan has nothing to do and
// no attribute changed.
func (c *componentOf) apply(ctx context.Context, timeout string) result {
	plan, err := c.plan(ctx, timeout)
	if err != nil {
		return result{planned: true, err: err}
	}
	c.w.log.planned(c.name)
	r := result{warnings: plan.Checked.Warnings, summary: plan.Preview.Planned.Summary, status: plan.Preview.Planned.Status}
	if plan.NothingToDo && c.applied == textOf(c.attrs) {
		return r
	}
	r.status, r.err = c.execute(ctx, timeout, plan.Preview.Planned.Objects)
	if r.err == nil {
		c.applied = textOf(c.attrs)
	}
	return r
}

// execute applies what was approved.
func (c *componentOf) execute(ctx context.Context, timeout string, approved map[string]string) (string, error) {
	wanted, err := c.wanted(timeout)
	if err != nil {
		return "", err
	}
	plan, err := c.w.engine.Plan(ctx, wanted, c.prior, plan.Options{Apply: true})
	if err != nil {
		return "", err
	}
	done, err := c.w.engine.Apply(ctx, plan, approved)
	if fault.IsBug(err) {
		c.w.t.Error(err) // The story may expect an error, but not this one.
	}
	if !done.Started {
		return "", err
	}
	keep := c.remember(record.Prior{State: done.State, Private: done.Private})
	if err == nil {
		err = keep
	}
	return done.Status, err
}

// destroy is terraform destroy.
func (c *componentOf) destroy(ctx context.Context, timeout string) result {
	r := result{deleted: true}
	limit, err := c.timeout(timeout)
	if err == nil {
		err = c.refresh(ctx)
	}
	if err != nil || c.prior == nil {
		r.err = err
		return r
	}
	approved, _, err := c.w.engine.PlanDelete(ctx, c.identity(), *c.prior)
	if err != nil {
		r.err = err
		return r
	}
	_, r.warnings, r.err = c.w.engine.Delete(ctx, engine.Deletion{
		Identity: c.identity(), Prior: *c.prior, Approved: approved, Timeout: limit, SkipSafeguards: c.attrs.SkipSafeguards,
	})
	if r.err == nil {
		c.prior, c.applied = nil, ""
	}
	return r
}

// again checks that there is nothing left to do: neither for a second plan, nor
// for a second apply.
func (c *componentOf) again(ctx context.Context) error {
	plan, err := c.plan(ctx, "")
	if err != nil {
		return fmt.Errorf("the second plan fails: %w", err)
	}
	if !plan.NothingToDo {
		return fmt.Errorf("the second plan is not empty: %s, status %s:\n%s", plan.Preview.Planned.Summary, c.prior.Status,
			diffOf(c.prior.Objects, plan.Preview.Planned.Objects))
	}
	if strings.Contains(c.attrs.Manifests, "reapply-interval") {
		// It may be due again by now.
		return nil
	}
	before := len(c.w.proxy.since(0))
	if _, err := c.execute(ctx, "", plan.Preview.Planned.Objects); err != nil {
		return fmt.Errorf("the second apply fails: %w", err)
	}
	if writes := c.w.proxy.since(before); len(writes) > 0 {
		return fmt.Errorf("the second apply writes: %s", strings.Join(writes, ", "))
	}
	return nil
}
