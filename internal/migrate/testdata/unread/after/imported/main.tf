module "child" {
  source = "./child"
}

import {
  to = module.child.helm_release.web
  id = "app/app"
}
