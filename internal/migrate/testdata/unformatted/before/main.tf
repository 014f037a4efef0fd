terraform {
	required_providers {
		helm = { source="hashicorp/helm" }
	}
}

locals {
	a    =    1
}

resource helm_release web {
	name="web"
	chart = "./web"
	values   = [ "a: 1" ]
	wait = false
	set {
		name = "a"
		value = <<X
  two spaces
X
	}
}
