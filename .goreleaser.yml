# The packages of a release, in the form that the registries of Terraform and OpenTofu expect.
# Run scripts/release, not GoReleaser itself: the script sets the build flags of scripts/lib.sh in
# GOFLAGS, adds checksums.txt, and verifies the result.
version: 2

project_name: terraform-provider-component

builds:
  - id: provider
    binary: "{{ .ProjectName }}_v{{ .Version }}"
    env: &env
      - CGO_ENABLED=0
    ldflags: &ldflags
      - -s -w -X main.version={{ .Version }} -X main.commit={{ .FullCommit }}
    mod_timestamp: "{{ .CommitTimestamp }}"
    # scripts/lib.sh reads this line, and scripts/release replaces it for a dry run.
    targets: &targets [darwin_amd64, darwin_arm64, linux_amd64, linux_arm64, windows_amd64, windows_arm64]
  - id: component-report
    main: ./cmd/component-report
    binary: component-report
    env: *env
    ldflags: *ldflags
    mod_timestamp: "{{ .CommitTimestamp }}"
    targets: *targets
  - id: component-migrate
    main: ./cmd/component-migrate
    binary: component-migrate
    env: *env
    ldflags: *ldflags
    mod_timestamp: "{{ .CommitTimestamp }}"
    targets: *targets
  - id: kubectl-component
    main: ./cmd/kubectl-component
    binary: kubectl-component
    env: *env
    ldflags: *ldflags
    mod_timestamp: "{{ .CommitTimestamp }}"
    targets: *targets

# Only the provider has zip files, so that a registry cannot mistake a command for it.
archives:
  - id: provider
    ids: [provider]
    formats: [zip]
    name_template: "{{ .ProjectName }}_{{ .Version }}_{{ .Os }}_{{ .Arch }}"
    files: [LICENSE]
  - id: component-report
    ids: [component-report]
    formats: [tar.gz]
    name_template: "component-report_{{ .Version }}_{{ .Os }}_{{ .Arch }}"
    files: [LICENSE]
  - id: component-migrate
    ids: [component-migrate]
    formats: [tar.gz]
    name_template: "component-migrate_{{ .Version }}_{{ .Os }}_{{ .Arch }}"
    files: [LICENSE]
  - id: kubectl-component
    ids: [kubectl-component]
    formats: [tar.gz]
    name_template: "kubectl-component_{{ .Version }}_{{ .Os }}_{{ .Arch }}"
    files: [LICENSE]

sboms:
  - id: sbom
    artifacts: archive
    documents: ["{{ .ArtifactName }}.spdx.json"]
    args: ["$artifact", --output, "spdx-json=$document"]
    env:
      - SYFT_CHECK_FOR_APP_UPDATE=false

checksum:
  # The Terraform registry refuses a release if this file lists anything but the provider and its
  # manifest. checksums.txt lists all files.
  ids: [provider]
  extra_files:
    - glob: terraform-registry-manifest.json
      name_template: "{{ .ProjectName }}_{{ .Version }}_manifest.json"
  name_template: "{{ .ProjectName }}_{{ .Version }}_SHA256SUMS"
  algorithm: sha256

signs:
  - artifacts: checksum
    args: [--batch, --local-user, "{{ .Env.GPG_FINGERPRINT }}", --output, "${signature}", --detach-sign, "${artifact}"]

snapshot:
  # Without a suffix: Terraform only selects a prerelease if a configuration names it.
  version_template: 0.0.1

# The release workflow publishes the packages after it has tested them.
release:
  disable: true

# CHANGELOG.md is written by hand.
changelog:
  disable: true
