package provider

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/connect"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/hint"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/provider/wording"
)

// engineForCreate decides whether a create is planned without its cluster. If so, it returns an engine without a
// connection, and a warning. Otherwise, the engine is nil. err is the result of connecting to the cluster, or of the
// plan with it. what names the resource, as in "component shop/web".
//
// A create has nothing to lose. If it cannot use its cluster, the run may still create the cluster, write its
// kubeconfig or grant the access. So the create is planned without the cluster, and its apply fails if the reason
// remains.
func (c *providerData) engineForCreate(
	ctx context.Context, clusterName, what string, err error,
) (*engine.Engine, []fault.Warning) {
	// While the cluster's options are unknown, a plan succeeds without a connection, which proves nothing.
	if err == nil && c.isClusterKnown(clusterName) {
		// Terraform repeats this plan in another process. A hint, which is a file in the user's cache, tells that
		// process that the cluster was usable.
		c.hints.NoteClusterUsable(c.clusterKey(clusterName) + what)
	}
	// A plan that Terraform repeats before the apply keeps its error. It must not have fewer known values than the
	// approved one, and its apply would fail anyway. With a saved plan, every plan is a repeated one. Otherwise, the
	// hint above shows it.
	if err == nil || hint.IsApplyingSavedPlan() || c.hasPlannedCreate(clusterName, what) {
		return nil, nil
	}

	// Each problem must be one that the run may solve. Either the cluster does not answer or admit the user, or
	// the connection has failed because of a file, such as a kubeconfig that does not exist yet.
	_, connectErr := c.engineOf(ctx, clusterName)
	var lines []string
	for _, problem := range object.Problems(err) {
		runMaySolve := session.IsUnusable(problem) || (connectErr != nil && c.isKubeconfigProblem(clusterName, problem))
		if !runMaySolve {
			return nil, nil
		}
		// A plan never changes anything, so the warning omits that sentence of the error.
		for line := range strings.SplitSeq(wording.Sentence(problem.Error()), "\n") {
			lines = append(lines, " "+strings.TrimPrefix(line, "Nothing was changed. "))
		}
	}

	return engine.Offline(c.options(clusterName)), []fault.Warning{{
		Title: fmt.Sprintf("The cluster of %s cannot be used yet", what),
		Lines: append(lines, " This plan does not use the cluster. If another resource of the run solves the problem, add it to depends_on. "+
			"Otherwise, the apply fails."),
	}}
}

// hasPlannedCreate reports whether a hint shows that this run has planned a create with its cluster before.
func (c *providerData) hasPlannedCreate(clusterName, what string) bool {
	return c.hints.WasClusterUsable(c.clusterKey(clusterName) + what)
}

// clusterKey returns a text that identifies a cluster in hints. Its name is not enough, because other provider
// configurations can use the same names for clusters and components. So the text includes the connection options.
func (c *providerData) clusterKey(clusterName string) string {
	// For the main cluster, block is empty. For another one, the main cluster's options still count, because the
	// kubeconfig can be in a Secret there.
	block := c.settings.Clusters[clusterName]
	parts := []any{clusterName, block.Secret}
	for _, to := range []connect.Config{c.settings.Cluster, block.Config} {
		parts = append(parts, to.Host, to.ConfigPaths, to.ConfigRaw, to.Context, to.ContextCluster)
	}
	address, _ := json.Marshal(parts) // These are plain values.
	return string(address)
}

// isKubeconfigProblem reports whether a problem of the connection to a cluster is in the files that its options name.
// That is so if the problem concerns an option, although the options themselves were read without an error.
func (c *providerData) isKubeconfigProblem(clusterName string, problem error) bool {
	invalid := c.settings.ConfigError
	if clusterName != "" {
		invalid = c.settings.Clusters[clusterName].ConfigError
	}
	_, ofOption := errors.AsType[*connect.OptionError](problem)
	return ofOption && invalid == nil
}
