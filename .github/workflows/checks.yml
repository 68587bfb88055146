# The checks that need no lab. They run on every pull request, on main, and before a release.
name: checks
on:
  pull_request:
  push:
    branches: [main]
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
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: "20"
          cache: npm
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version-file: dev/tools/pulumi/go.mod
          cache-dependency-path: dev/tools/*/go.sum
      - run: npm ci --no-audit --no-fund
      - run: npm run setup -- --only tools,plugins
      - name: lint, types and unit tests
        run: npm test
      - name: integration tests
        run: npx vitest run --project integration
      - name: rendered plans
        run: ./consortium plan --check
