name: macOS and Windows

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  # The latest patch of the minor version that go.mod names. make lint compares the two.
  GO_VERSION: "1.27"

jobs:
  macos:
    name: make test on macOS
    runs-on: macos-15
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-go@d8cbb8045d7f43706b9177cceb36c1f91a6644d5 # v7.1.0
        with:
          go-version: ${{ env.GO_VERSION }}
          check-latest: true
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3
        with:
          init-shell: none
      - run: make test

  # The local cluster does not run on Windows.
  windows:
    name: unit tests and the provider on Windows
    runs-on: windows-2025
    timeout-minutes: 90
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-go@d8cbb8045d7f43706b9177cceb36c1f91a6644d5 # v7.1.0
        with:
          go-version: ${{ env.GO_VERSION }}
          check-latest: true
      - name: Run the unit tests
        run: |
          source scripts/lib.sh
          go test -vet=off -timeout 30m ./cmd/... ./internal/...
      - name: Start the provider with OpenTofu
        if: ${{ !cancelled() }}
        env:
          TF_ACC: "1"
          TF_ACC_TERRAFORM_PATH: ${{ runner.temp }}\tofu.exe
        run: |
          source scripts/lib.sh
          go build -C tools/tofu -ldflags '-s -w' -o "$TF_ACC_TERRAFORM_PATH" github.com/opentofu/opentofu/cmd/tofu
          go test -vet=off -timeout 30m -v ./test/system
