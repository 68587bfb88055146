# Checks that need no credentials. They run on every pull request, and on main before a deployment (see up.yml).
name: checks
on:
  pull_request:
  workflow_call:
permissions:
  contents: read
concurrency:
  group: checks-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  checks:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      # Caches the Fabric and registry binaries that the set-up compiles, with the checksums of their inputs.
      - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: |
            .cache/tools
            .cache/stamps/go-*
            .cache/stamps/pulumi-origin
          key: tools-${{ runner.os }}-${{ runner.arch }}-${{ hashFiles('dev/tools/**', 'dev/scripts/setup/**') }}
      - uses: ./.github/actions/prepare
        with:
          groups: tools,plugins
      - name: lint, types and unit tests
        run: npm test
      - name: integration tests
        run: npx vitest run --project integration
      - name: rendered plans
        run: ./consortium plan --check
