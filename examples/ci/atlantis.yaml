# atlantis.yaml
version: 3
projects:
  - dir: .
    autoplan:
      when_modified: ["**/*.tf*", "**/*.tofu*", "**/terragrunt.hcl", ".terraform.lock.hcl", "charts/**", "manifests/**"]
