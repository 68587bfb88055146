# The README's demo, literally, on the machines that users have, and the operator's tools on macOS.
# This workflow has not yet run on GitHub.
name: other machines (not yet run)
on:
  schedule:
    - cron: "7 3 * * 1"
  pull_request:
    paths: [dev/lab/**, dev/scripts/**, dev/tools/**, .devcontainer/**, .github/workflows/machines.yml]
  workflow_dispatch:
permissions:
  contents: read
jobs:
  demo:
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: "26"
      - run: npm ci && npm run demo
      - name: inspect, change and remove the network
        run: |
          eval "$(./consortium env)"
          npx consortium status
          npx consortium chaincode invoke mycc invoke A B 1 --org Org1 --yes
          pulumi up --yes --expect-no-changes
          npm run demo -- down
      - run: npm run demo -- up kafka
      - if: ${{ failure() }}
        run: cat .cache/demo-*.log
  dev-container:
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: "26"
      - run: npm install --global @devcontainers/cli@0.93.0
      - run: devcontainer up --workspace-folder .
      - run: devcontainer exec --workspace-folder . sh -c 'npm ci && npm run demo'
      - if: ${{ failure() }}
        run: cat .cache/demo-*.log
  # The runner has no Docker engine, so the hosts are simulated.
  macos:
    runs-on: macos-15
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: "26"
      - run: npm ci && npm run setup -- --only plugins
      - name: run the engine, the program and the CLI, with Apple's bash
        run: |
          mkdir "$RUNNER_TEMP/bin" && ln -s /bin/bash "$RUNNER_TEMP/bin/bash"
          PATH=$RUNNER_TEMP/bin:$PATH npx vitest run components/server/dial-script.test.ts test/integration/simulated.integration.test.ts
