name: prepare
description: Installs Node, Go and the npm packages, runs the set-up, and adds the tools to the PATH.
inputs:
  groups:
    description: Set-up groups, e.g. tools,plugins. `plugins` includes the Pulumi CLI.
    required: true
  plugins:
    description: Source of the provider plugins (official, fallback or any). A stack must keep the source of its first update.
    default: any
runs:
  using: composite
  steps:
    - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
      with:
        node-version: "20"
        cache: npm
    - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
      with:
        go-version-file: dev/tools/pulumi/go.mod
        cache-dependency-path: dev/tools/*/go.sum
    - shell: bash
      run: npm ci --no-audit --no-fund
    - shell: bash
      env:
        GROUPS_WANTED: ${{ inputs.groups }}
        PLUGINS: ${{ inputs.plugins }}
      run: npm run setup -- --only "$GROUPS_WANTED" --plugins "$PLUGINS"
    - shell: bash
      run: |
        echo "$GITHUB_WORKSPACE/.cache/tools/bin" >> "$GITHUB_PATH"
        echo "PULUMI_HOME=$GITHUB_WORKSPACE/.cache/pulumi" >> "$GITHUB_ENV"
        echo "PULUMI_SKIP_UPDATE_CHECK=true" >> "$GITHUB_ENV"
