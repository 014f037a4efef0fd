version: 2

updates:
  # The provider and the local cluster share compiled packages, so they need equal versions of
  # their common modules. One pull request updates both.
  - package-ecosystem: gomod
    directories: [/, /test/cluster]
    schedule:
      interval: weekly
    commit-message:
      prefix: deps
    allow:
      # A module can be a direct dependency of one, and an indirect one of the other.
      - dependency-type: all
    ignore:
      # A new version of Kubernetes takes work by hand, and would hold up all other updates of the group.
      - dependency-name: k8s.io/*
        update-types: ["version-update:semver-minor"]
      # These versions do not compile with the libraries of Kubernetes 1.37. Remove this entry when those get 1.38.
      - dependency-name: sigs.k8s.io/kustomize/*
        versions: [">= 0.21.3"]
      # Patterns in .Files.Glob must match the same files as in Helm, so this follows Helm's go.mod.
      - dependency-name: github.com/gobwas/glob
        versions: [">= 1.0.0"]
    groups:
      provider-and-cluster:
        patterns: ["*"]
      provider-and-cluster-security:
        applies-to: security-updates
        patterns: ["*"]

  - package-ecosystem: gomod
    directories: [/test/monitoring, /test/policies, /tools, /tools/lint, /tools/terraform, /tools/tofu, /tools/vulnerabilities]
    schedule:
      interval: monthly
    commit-message:
      prefix: deps
    allow:
      # go.mod marks the modules of tools as indirect.
      - dependency-type: direct
      - dependency-name: github.com/golangci/golangci-lint/v2
      - dependency-name: github.com/hashicorp/terraform
      - dependency-name: github.com/hashicorp/terraform-plugin-docs
      - dependency-name: github.com/opentofu/opentofu
      - dependency-name: golang.org/x/vuln
    groups:
      tools:
        patterns: ["*"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    commit-message:
      prefix: ci
    groups:
      actions:
        patterns: ["*"]
