# A tag such as v1.0.0 is a release: CONTRIBUTING.md says what to do before. `make test-release` runs the same
# commands with a registry on its own machine.
name: release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: read

env:
  GH_TOKEN: ${{ github.token }}

jobs:
  checks:
    uses: ./.github/workflows/checks.yml

  packages:  # the wheel and the bundle, which the checks of every change leave out
    strategy:
      matrix:
        part:
          # generated: suites, by `make generate`
          - test-compose.medium
          - test-kubernetes
          - test-installed
          - test-fresh-debian.short
          - test-new-project.medium
          # end of generated
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with: {fetch-depth: 0}
      - uses: ./.github/actions/parts
        with:
          parts: ${{ matrix.part }}

  images:
    needs: [checks, packages]
    strategy:
      matrix:
        machine: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.machine }}
    timeout-minutes: 60
    permissions: {contents: read, packages: write}
    steps:
      - uses: actions/checkout@v7
      - name: The tag is the version
        run: grep -qxF "version = \"${GITHUB_REF_NAME#v}\"" services/chassis/pyproject.toml
      - run: docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$GH_TOKEN"
      - uses: actions/setup-python@v6
      - run: make dev
      - run: .venv/bin/python -m repo_tools.release push "ghcr.io/${GITHUB_REPOSITORY,,}"

  bundle:
    needs: images
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions: {contents: write, packages: write}
    steps:
      - uses: actions/checkout@v7
      - run: docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$GH_TOKEN"
      - uses: actions/setup-python@v6
      - run: make dev
      - run: .venv/bin/python -m repo_tools.release bundle "ghcr.io/${GITHUB_REPOSITORY,,}" amd64 arm64
      - run: .venv/bin/python -m repo_tools.release chart "ghcr.io/${GITHUB_REPOSITORY,,}"  # the runner has Helm
      - name: The release, with its part of the changelog
        run: |
          files="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME"
          sed "1,/^## ${GITHUB_REF_NAME#v}/d; /^## /,\$d; s#](\([^:)]*\))#]($files/\1)#g" CHANGELOG.md > notes.md
          gh release create "$GITHUB_REF_NAME" quicksand-*.tar.gz quicksand-*.tgz quicksand-*-kubernetes.yaml \
            --verify-tag --title "$GITHUB_REF_NAME" --notes-file notes.md
