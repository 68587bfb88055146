name: setup
description: Installs the dependencies and every program that the tests run. The lab also needs `npm run setup` as root.
runs:
  using: composite
  steps:
    # Caches the binaries that the set-up compiles, with the checksums of their inputs.
    - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
      with:
        path: |
          .cache/tools/bin
          .cache/stamps/go-*
          .cache/stamps/pulumi-origin
        key: tools-${{ runner.os }}-${{ runner.arch }}-${{ hashFiles('dev/tools/**', 'dev/scripts/setup/**') }}
    - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
      with:
        node-version: "26"
        cache: npm
    - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
      with:
        go-version-file: dev/tools/pulumi/go.mod
        cache-dependency-path: dev/tools/*/go.sum
    - name: install the system packages, without starting a firewall
      shell: bash
      run: |
        sudo systemctl mask firewalld.service
        sudo .ci/install-packages --all
    # The runner image has Miniconda, which verifies the package's checksum.
    - name: install micromamba
      shell: bash
      run: |
        "$CONDA/bin/conda" create --yes --quiet --prefix "$RUNNER_TEMP/micromamba" \
          --override-channels --channel conda-forge micromamba=2.9.0
        sudo ln -sf "$RUNNER_TEMP/micromamba/bin/micromamba" /usr/local/bin/micromamba
        micromamba --version
    # Unless the workflow chooses, the same providers as in .ci/run, which does not download the official ones.
    - name: choose the providers for every later set-up
      shell: bash
      run: echo "CONSORTIUM_PLUGINS=${CONSORTIUM_PLUGINS:-fallback}" >> "$GITHUB_ENV"
    - name: install the dependencies, Pulumi and the Fabric binaries
      shell: bash
      run: |
        npm ci --no-audit --no-fund
        npm run setup -- --only tools,plugins,engine
