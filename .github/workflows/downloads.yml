# Checks every week that each default image and URL exists.
# This workflow has not yet run on GitHub.
name: default images and URLs (not yet run)
on:
  schedule:
    - cron: "23 4 * * 1"
  pull_request:
    paths: [src/config/default-images.json, src/protocols/fisco/release.ts, package.json]
  workflow_dispatch:
permissions:
  contents: read
jobs:
  downloads:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: "26"
      - run: npm ci --no-audit --no-fund
      - run: npm run check-downloads
