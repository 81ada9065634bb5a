name: checks

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:  # a release begins with these

permissions:
  contents: read

jobs:
  part:
    strategy:
      fail-fast: false
      matrix:
        part:
          # generated: suites, by `make generate`
          - compatibility test-grafana test-kubernetes.short
          - lint
          - types
          - test
          - test-tools
          - test-slow
          - test-compose
          - test-new-project.short
          # end of generated
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with: {fetch-depth: 0}  # the releases, to compare with
      - uses: ./.github/actions/parts
        with:
          parts: ${{ matrix.part }}
