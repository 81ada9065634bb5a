# What `make test-all` adds to the checks. Each run draws other faults, and prints the seed that repeats them.
name: nightly

on:
  schedule:
    - cron: "0 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  long:
    strategy:
      fail-fast: false
      matrix:
        part:
          # generated: suites, by `make generate`
          - coverage
          - test-newest
          - test-web-pages
          - test-faults
          - test-campaign
          - test-oncall
          - test-restore
          - test-compose.full
          - test-compose-oldest
          - test-slow-registry
          - test-production
          - test-kubernetes.full
          - test-swarm.full
          - test-installed.full
          - test-fresh-debian
          - test-new-project
          - test-growing-project
          - test-scaffold
          - test-templates
          - test-sidecar
          - test-explore
          - test-released
          - test-major-versions
          # end of generated
    runs-on: ubuntu-24.04
    timeout-minutes: 270  # for each part of the matrix
    steps:
      - uses: actions/checkout@v7
        with: {fetch-depth: 0}  # the releases
      - uses: ./.github/actions/parts
        with:
          parts: ${{ matrix.part }}
