# What takes too long for every change. Each run draws other faults, and prints the seed that repeats them.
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
          - test-faults
          - test-surge
          - test-front
          - test-upgrade
          - test-oncall
          - test-restore
          - test-managed
          - test-swarm-all
          - test-compose-all
          - test-installed-all
          - test-room-drills
          - test-room-parts
          - test-room-soak
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with: {fetch-depth: 0}  # the last release
      - run: .ci/run ${{ matrix.part }}
  oldest:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - run: sudo apt-get update && sudo apt-get install --yes mmdebstrap debian-archive-keyring
      - name: The images, from the mirror that Debian's own image uses
        run: |
          mirror=$(docker run --rm debian:trixie sed -n 's/^URIs: //p' /etc/apt/sources.list.d/debian.sources | head -n 1)
          sudo DEBIAN_MIRROR="$mirror" infra/offline/build
      - run: .ci/run test-compose-oldest
