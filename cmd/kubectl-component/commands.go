package main

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/genericclioptions"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/connect"
	"github.com/kubewave/terraform-provider-component/internal/plugin"
)

// commands has the flags that all commands share.
type commands struct {
	plugin *plugin.Plugin
	kube   *genericclioptions.ConfigFlags
	output string
}

// newCommand returns the root command, with kubectl's flags for the connection and all subcommands.
func newCommand(p *plugin.Plugin) *cobra.Command {
	c := &commands{plugin: p, kube: genericclioptions.NewConfigFlags(false)}
	root := &cobra.Command{
		Use:               "kubectl-component",
		Version:           version,
		Short:             "Shows the components that terraform-provider-component manages. It changes nothing.",
		Annotations:       map[string]string{cobra.CommandDisplayNameAnnotation: "kubectl component"},
		SilenceErrors:     true,
		SilenceUsage:      true,
		CompletionOptions: cobra.CompletionOptions{DisableDefaultCmd: true},
	}

	flags := root.PersistentFlags()
	flags.StringVarP(&c.output, "output", "o", "", "output format: json")
	// Without these two fields, AddFlags omits --cache-dir and --request-timeout. The plugin has no cache, and its
	// own time limits.
	c.kube.CacheDir = nil
	c.kube.Timeout = nil
	c.kube.AddFlags(flags)

	root.AddCommand(c.list(), c.status(),
		c.aboutOneComponent("values", "Print the masked values of the last apply", p.Values),
		c.aboutOneComponent("history", "List the last ten applies", p.History))
	return root
}

func (c *commands) list() *cobra.Command {
	var all bool
	command := &cobra.Command{
		Use:     "list",
		Aliases: []string{"ls"},
		Short:   "List components with their state and health, and what destroyed ones have left",
		Args:    cobra.NoArgs,
		RunE: func(command *cobra.Command, _ []string) error {
			if err := c.connect(); err != nil {
				return err
			}
			if all {
				c.plugin.Namespace = ""
			}
			return c.plugin.List(command.Context())
		},
	}

	flags := command.Flags()
	flags.BoolVarP(&all, "all-namespaces", "A", false, "list the components of all namespaces")
	return command
}

func (c *commands) status() *cobra.Command {
	var options plugin.StatusOptions
	command := c.aboutOneComponent("status", "Show the waves and objects, and why they are not ready",
		func(ctx context.Context, name string) error {
			if options.Timeout != 0 && !options.Watch {
				return errors.New("--timeout needs --watch")
			}
			return c.plugin.Status(ctx, name, options)
		})
	command.Long = command.Short + ".\nThe exit code is 0 if the component is ready, 2 if it is not, and 1 after an error."

	flags := command.Flags()
	flags.BoolVarP(&options.Watch, "watch", "w", false, "follow the rollout until it is ready or has failed")
	flags.DurationVar(&options.Timeout, "timeout", 0, "end the watch after this time, such as 5m")
	flags.BoolVar(&options.Logs, "logs", false, "show logs even if they may contain secret inputs")
	return command
}

// aboutOneComponent returns a command whose only argument is the name of a component. It connects, and then calls run.
func (c *commands) aboutOneComponent(
	verb, description string, run func(ctx context.Context, name string) error,
) *cobra.Command {
	return &cobra.Command{
		Use:   verb + " NAME",
		Short: description,
		RunE: func(command *cobra.Command, args []string) error {
			if len(args) != 1 {
				return fmt.Errorf("%s needs the name of one component: kubectl component list shows them", verb)
			}
			if err := c.connect(); err != nil {
				return err
			}

			// Plans and errors call a component "namespace/name", so accept that form. It overrides --namespace.
			name := args[0]
			if namespace, rest, ok := strings.Cut(name, "/"); ok {
				c.plugin.Namespace = namespace
				name = rest
			}
			return run(command.Context(), name)
		},
	}
}

// connect applies the shared flags. It sends no request.
func (c *commands) connect() error {
	c.plugin.JSON = c.output == "json"
	if c.output != "" && !c.plugin.JSON {
		return fmt.Errorf("unknown output format %q: use json", c.output)
	}

	config, err := c.kube.ToRESTConfig()
	if err != nil {
		return err
	}
	// Without a kubeconfig, the library assumes an unprotected server on this machine.
	raw, _ := c.kube.ToRawKubeConfigLoader().RawConfig()
	hasNoServer := len(raw.Clusters) == 0 && *c.kube.APIServer == ""
	if hasNoServer && strings.HasPrefix(config.Host, "http://") { // Inside a pod, the server has HTTPS.
		return errors.New("no kubeconfig was found: set KUBECONFIG, or add --kubeconfig")
	}
	c.plugin.Namespace, _, err = c.kube.ToRawKubeConfigLoader().Namespace()
	if err != nil {
		return err
	}

	connect.Tune(config)
	// Mask the credentials in all output, in case an error quotes them.
	c.plugin.Access.Secrets.Add([]string{config.BearerToken, config.Password})
	connection, err := cluster.New(config, "")
	if err == nil {
		c.plugin.Access.Connect(connection)
	}
	return err
}
