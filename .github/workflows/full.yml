# All tests, including those with the tag `full`, every night and before a release.
# This workflow has not yet run on GitHub.
name: full
on:
  schedule:
    - cron: "43 2 * * *"
  workflow_dispatch:
  workflow_call:
permissions:
  contents: read
jobs:
  full:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: sudo -EH env "PATH=$PATH" npm run test:full
