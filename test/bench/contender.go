package main

import (
	"fmt"
	"strings"
)

// A contender is a resource that installs charts.
type contender struct {
	name string
	// settings is a format for the path of the kubeconfig, and resource for the name, chart, values and wait of a release.
	settings, resource string
	// local is a format for the path of a chart, and published for its repository, name and version.
	local, published string
	// noWait is the argument that turns off the wait for pods.
	noWait string
}

var (
	component = contender{
		name: "component",
		settings: `terraform {
  required_providers {
    component = { source = "kubewave/component" }
  }
}

provider "component" {
  kubernetes {
    config_path = %q
  }
}
`,
		resource: `
resource "component" %[1]q {
  name      = %[1]q
  namespace = local.namespace
  source    = { helm_chart = { %[2]s } }
  values    = [yamlencode(%[3]s)]
  %[4]s
}
`,
		local: "path = %q", published: "repository = %q, name = %q, version = %q",
		noWait: `wait = "Applied"`,
	}
	helmRelease = contender{
		name: "helm_release",
		settings: `provider "helm" {
  kubernetes = { config_path = %q }
}
`,
		resource: `
resource "helm_release" %[1]q {
  name             = %[1]q
  namespace        = local.namespace
  create_namespace = true
  values           = [yamlencode(%[3]s)]
  %[2]s
  %[4]s
}
`,
		local: "chart = %q", published: "repository = %q\n  chart = %q\n  version = %q",
		noWait: "wait = false",
	}
)

// header returns the beginning of a configuration. The variable level changes all marks, and suffix only own_mark.
func (c contender) header(kubeconfig, namespace string) string {
	return fmt.Sprintf(c.settings, kubeconfig) + fmt.Sprintf(`
variable "level" {
  default = "info"
}

variable "suffix" {
  default = ""
}

locals {
  namespace = %q
  mark      = { level = var.level }
  own_mark  = { level = "${var.level}${var.suffix}" }
}
`, namespace)
}

// resources returns a resource for each release. Without a repository, the charts are local.
func (c contender) resources(releases []release, from *repository, waits bool) string {
	wait := c.noWait
	if waits {
		wait = ""
	}
	var text strings.Builder
	for _, r := range releases {
		chart := fmt.Sprintf(c.local, r.path)
		if from != nil {
			chart = fmt.Sprintf(c.published, from.url, from.charts[r.path].Name, from.charts[r.path].Version)
		}
		fmt.Fprintf(&text, c.resource, r.name, chart, r.values, wait)
	}
	return text.String()
}
