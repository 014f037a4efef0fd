package provider

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/hint"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/provider/wording"
)

// engineForCreate returns an engine without a cluster, and a warning about what is planned with it, if err says that
// the cluster cannot be used yet. err is that of [providerData.engineOf] or of a plan. The engine is nil for other errors.
//
// A create has nothing to lose. If it cannot use its cluster, the run may still create the cluster, write its
// kubeconfig or grant the access. So the create is planned without the cluster, and its apply fails if the reason remains.
func (c *providerData) engineForCreate(ctx context.Context, name, what string, err error) (*engine.Engine, []fault.Warning) {
	if err == nil && c.isClusterKnown(name) {
		c.hints.Reach(c.addressOf(name) + what)
	}
	// A plan that Terraform repeats must not have fewer known values, and its apply would fail anyway.
	if err == nil || hint.IsApplyingSavedPlan() || c.hasPlannedCreate(name, what) {
		return nil, nil
	}
	_, connectErr := c.engineOf(ctx, name)
	var lines []string
	for _, problem := range object.Problems(err) {
		runMaySolve := session.IsUnusable(problem) || (connectErr != nil && c.isOfKubeconfig(name, problem))
		if !runMaySolve {
			return nil, nil
		}
		for line := range strings.SplitSeq(wording.Sentence(problem.Error()), "\n") {
			lines = append(lines, " "+strings.TrimPrefix(line, "Nothing was changed. "))
		}
	}
	return engine.Offline(c.options(name)), []fault.Warning{{
		Title: fmt.Sprintf("The cluster of %s cannot be used yet", what),
		Lines: append(lines, " This plan does not use the cluster. If another resource of the run solves the problem, add it to depends_on. "+
			"Otherwise, the apply fails."),
	}}
}

// hasPlannedCreate reports whether a hint shows that this run has planned a create with its cluster before.
func (c *providerData) hasPlannedCreate(name, what string) bool {
	return c.hints.WasReached(c.addressOf(name) + what)
}

// addressOf tells a cluster from those of other provider configurations, which can have components of the same name.
func (c *providerData) addressOf(name string) string {
	block := c.settings.Clusters[name]
	parts := []any{name, block.Secret}
	for _, to := range []cluster.Config{c.settings.Cluster, block.Config} {
		parts = append(parts, to.Host, to.ConfigPaths, to.ConfigRaw, to.Context, to.ContextCluster)
	}
	address, _ := json.Marshal(parts) // These are plain values.
	return string(address)
}

// isOfKubeconfig reports whether a problem of the connection to a cluster is in files, and not in the configuration.
func (c *providerData) isOfKubeconfig(name string, problem error) bool {
	invalid := c.settings.ConfigError
	if name != "" {
		invalid = c.settings.Clusters[name].ConfigError
	}
	_, ofOption := errors.AsType[*cluster.OptionError](problem)
	return ofOption && invalid == nil
}
