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
    groups:
      provider-and-cluster:
        patterns: ["*"]
      provider-and-cluster-security:
        applies-to: security-updates
        patterns: ["*"]

  - package-ecosystem: gomod
    directories: [/test/monitoring, /test/policies, /tools, /tools/lint, /tools/tofu, /tools/vulnerabilities]
    schedule:
      interval: monthly
    commit-message:
      prefix: deps
    allow:
      # go.mod marks the modules of tools as indirect.
      - dependency-type: direct
      - dependency-name: github.com/golangci/golangci-lint/v2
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
