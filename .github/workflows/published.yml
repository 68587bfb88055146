# The lifecycle test on the default images from Docker Hub, with Pulumi's official CLI, language host and providers.
# The sample chaincode and the partner's node use the lab's images.
# This workflow has not yet run, neither on GitHub nor locally.
name: published images and official providers (not yet run)
on:
  schedule:
    - cron: "43 2 * * 0"
  pull_request:
    paths: [src/config/default-images.json, package.json, "assets/images/**"]
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: published-${{ github.ref }}
env:
  CONSORTIUM_PUBLISHED: "1"
  CONSORTIUM_PLUGINS: official
jobs:
  lifecycle:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - name: require the official CLI
        run: grep '^official ' .cache/stamps/pulumi-origin
      - name: lifecycle test
        run: |
          sudo -EH env "PATH=$PATH" npm run test:e2e -- test/e2e/lifecycle.test.ts \
            --reporter=default --reporter=./dev/scripts/ci/reporter.ts --outputFile.json=.cache/report-e2e.json
      - name: fail if a stage was skipped
        run: node --import tsx dev/scripts/ci/main.ts .cache/report-e2e.json
  dockerfiles:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    strategy:
      matrix:
        image: [mycc, fisco-console]
        buildkit: ["0", "1"]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: build a shipped Dockerfile
        env:
          DOCKER_BUILDKIT: ${{ matrix.buildkit }}
          IMAGE: ${{ matrix.image }}
        run: docker build --platform linux/amd64 "assets/images/$IMAGE"
