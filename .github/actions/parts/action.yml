name: parts
description: Runs parts of .ci/run on an Ubuntu runner, and keeps their reports

inputs:
  parts:
    description: suites as .ci/run names them, separated by spaces
    required: true

# Every job gets all that tests/suites.toml expects of a machine, so a test cannot lack what its suite forgot to name.
runs:
  using: composite
  steps:
    - uses: actions/setup-python@v6  # the version of .python-version
    - uses: actions/setup-node@v6
      with: {node-version: 26}
    - name: The tests' ordinary user finds that Python, too
      shell: bash
      run: sudo ln -sf "$(command -v python3.15)" /usr/local/bin/
    - uses: mamba-org/setup-micromamba@v3  # for Compose, Kubernetes, Mailpit and others (infra/offline/conda)
      with: {init-shell: none}
    - name: Debian's keys, and the mirror that its own image uses
      shell: bash
      run: |
        docker run --rm debian:trixie cat /usr/share/keyrings/debian-archive-keyring.gpg > "$RUNNER_TEMP/keyring"
        sudo apt-get update && sudo apt-get install --yes mmdebstrap debian-archive-keyring
        sudo cp "$RUNNER_TEMP/keyring" /usr/share/keyrings/debian-archive-keyring.gpg  # Ubuntu's lacks Debian 13
        mirror=$(docker run --rm debian:trixie sed -n 's/^URIs: //p' /etc/apt/sources.list.d/debian.sources | head -n 1)
        echo "DEBIAN_MIRROR=$mirror" >> "$GITHUB_ENV"
    - name: The parts, as root, because they make namespaces, mounts and root file systems
      shell: bash
      env:
        PARTS: ${{ inputs.parts }}
      run: |
        read -ra parts <<< "$PARTS"
        sudo git config --system --add safe.directory '*'
        sudo --preserve-env=CI,DEBIAN_MIRROR env PATH="$PATH" .ci/run "${parts[@]}"
    - uses: actions/upload-artifact@v7
      if: always()
      with:
        name: ${{ inputs.parts }}
        path: .reports
        include-hidden-files: true
