terraform {
	required_providers {
		helm = { source="hashicorp/helm" }
		component = {
			source = "kubewave/component"
		}
	}
}

locals {
	a    =    1
}

resource "component" web {
	name="web"
	namespace = "default"
	source = {
		helm_chart = {
			name = "./web"
		}
	}
	values   = [ "a: 1" ]
	wait = "Applied"
	set = [
		{
			name  = "a"
			value = <<X
  two spaces
X
		},
	]
}

moved {
	from = helm_release.web
	to   = component.web
}
