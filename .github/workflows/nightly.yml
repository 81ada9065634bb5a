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
          - test-scale
          - test-any-restore
          - test-scaffold
          - test-explore
          - test-faults-all
          - test-upgrade
          - test-first-year
          - test-templates
          - test-large
          - test-surge
          - test-front
          - test-room-drills
          - test-room-parts
          - test-campaign-1
          - test-campaign-2
          - test-campaign-3
          - test-oncall
          - test-ageing
          - test-restore
          - test-managed
          - test-sidecar
          - test-login
          - test-gateways
          - test-project-all
          - test-compose-all
          - test-production
          - test-compose-oldest
          - test-installed-all
          - test-swarm-all
          - test-kubernetes-faults
          - test-lab
          - test-bare-all
          - test-room-soak
          - test-docs
          # end of generated
    runs-on: ubuntu-24.04
    timeout-minutes: 180  # for each part of the matrix
    steps:
      - uses: actions/checkout@v7
        with: {fetch-depth: 0}  # the releases
      - uses: ./.github/actions/parts
        with:
          parts: ${{ matrix.part }}
