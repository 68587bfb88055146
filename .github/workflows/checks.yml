# The unit, integration and lifecycle tests, on every pull request, on main, and before a release.
# This workflow has not yet run on GitHub.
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
      - uses: ./.github/actions/setup
      - name: lint, types and unit tests
        run: npm test
      - name: integration tests, some of which need root
        run: sudo -EH env "PATH=$PATH" npx vitest run --project integration --tagsFilter='!full'
  lifecycle:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - name: lifecycle test
        run: |
          sudo -EH env "PATH=$PATH" npm run test:e2e -- test/e2e/lifecycle.test.ts \
            --reporter=default --reporter=./dev/scripts/ci/reporter.ts --outputFile.json=.cache/report-e2e.json
      - name: fail if a stage was skipped
        run: node --import tsx dev/scripts/ci/main.ts .cache/report-e2e.json
