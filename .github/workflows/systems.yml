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
  # With check-latest, this selects the latest patch. go.mod names the oldest one that works.
  GO_VERSION: "1.26"

jobs:
  # People plan on these systems. The tests with a cluster only run on Linux.
  unit:
    name: unit tests on ${{ matrix.system }}
    runs-on: ${{ matrix.system }}
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        system: [macos-15, windows-2025]
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - uses: actions/setup-go@4a3601121dd01d1626a1e23e37211e3254c1c06c # v6.4.0
        with:
          go-version: ${{ env.GO_VERSION }}
          check-latest: true
      - shell: bash
        run: |
          source scripts/lib.sh
          go test -vet=off -timeout 30m ./cmd/... ./internal/...
