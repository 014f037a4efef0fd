version: "2"

run:
  concurrency: 2

linters:
  # scripts/lint runs go vet itself.
  default: none
  enable:
    - bodyclose
    - copyloopvar
    - depguard
    - errcheck
    - errorlint
    - forbidigo
    - funlen
    - gocyclo
    - ineffassign
    - misspell
    - nilerr
    - nolintlint
    - revive
    - staticcheck
    - unconvert
    - unparam
    - unused

  settings:
    depguard:
      # internal/arrows_test.go holds all of the arrows; here is what an editor should show at once.
      rules:
        provider:
          files:
            - "**/internal/provider/*.go"
            - "**/internal/provider/**/*.go"
            - "!**/*_test.go"
          deny:
            - pkg: k8s.io
              desc: the provider knows Terraform, the engine knows Kubernetes
            - pkg: sigs.k8s.io
              desc: the provider knows Terraform, the engine knows Kubernetes
            - pkg: helm.sh
              desc: the provider knows Terraform, the engine knows Kubernetes
        engine:
          files:
            - "**/internal/engine/**/*.go"
          deny:
            - pkg: github.com/hashicorp/terraform
              desc: the engine does not know Terraform
    errcheck:
      exclude-functions:
        - (*os.File).Close
        - (io.ReadCloser).Close
    errorlint:
      # An error that is only mentioned is formatted with %v on purpose.
      errorf: false
    forbidigo:
      forbid:
        - pattern: ^context\.(Background|TODO)$
          msg: take the context of the caller, so that an interrupt reaches everything
        - pattern: ^fmt\.Print
          msg: standard output belongs to the protocol between Terraform and the provider
    funlen:
      lines: 120
      statements: -1
      ignore-comments: true
    gocyclo:
      min-complexity: 20
    revive:
      rules:
        - name: blank-imports
        - name: context-as-argument
        - name: error-naming
        - name: error-return
        - name: error-strings
        - name: errorf
        - name: exported
          arguments:
            # One comment on a group of constants may do for all of them.
            - disable-checks-on-constants
        - name: increment-decrement
        - name: indent-error-flow
        - name: package-comments
        - name: range
        - name: receiver-naming
        - name: superfluous-else
        - name: unexported-return
        - name: unreachable-code
        - name: unused-parameter
        - name: var-declaration
    staticcheck:
      checks:
        - all
        # Comments on packages and names are revive's.
        - -ST1000
        - -ST1020
        - -ST1021
        - -ST1022
        - -ST1003
        # Suggestions of another way to write the same.
        - -QF*

  exclusions:
    presets:
      - std-error-handling
    rules:
      - path: _test\.go$
        linters:
          - forbidigo
          - funlen
          - unparam
      - linters:
          - staticcheck
        # Kustomizations of others use what kustomize has deprecated, and have to be read.
        text: kustomize/api/types\.Kustomization.* is deprecated
      - path: _test\.go$
        linters:
          - staticcheck
        # Users have such keys, so the tests must decrypt with them.
        text: age\.GenerateX25519Identity is deprecated
      - path: (^|/)(main\.go|test/|scripts/|tools/)
        linters:
          - forbidigo

formatters:
  enable:
    - gofmt
    - gci
  settings:
    gci:
      sections:
        - standard
        - default
        - prefix(github.com/kubewave/terraform-provider-component)
