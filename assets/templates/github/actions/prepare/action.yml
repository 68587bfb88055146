name: prepare
description: Installs Node.js, the npm packages, and the Pulumi CLI in the version of the installed SDK.
runs:
  using: composite
  steps:
    - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
      with:
        node-version: "26"
        # A job without approval could write to the cache that production's jobs restore.
        package-manager-cache: false
    - id: install
      shell: bash
      run: |
        npm ci --no-audit --no-fund
        echo "pulumi=$(node -p "require('@pulumi/pulumi/package.json').version")" >> "$GITHUB_OUTPUT"
    - uses: pulumi/actions@8e5e406f4007fca908480587cb9893c07090f58d # v7.0.0
      with:
        pulumi-version: ${{ steps.install.outputs.pulumi }}
