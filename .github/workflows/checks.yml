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
        part: [lint types compatibility test-grafana, test, test-compose, test-installed test-room, test-dashboards test-oncall-short]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with: {fetch-depth: 0}  # the last release, to compare with
      - run: .ci/run ${{ matrix.part }}
