# atlantis.yaml
version: 3
projects:
  - dir: .
    autoplan:
      when_modified: ["**/*.tf", "**/*.tfvars", ".terraform.lock.hcl", "charts/**", "manifests/**"]
