# Runs the fault scenarios every week, except those that need the binaries of Fabric 3.1 or Fabric CA, or the previous release.
# This workflow has not yet run on GitHub. See docs/internals/faults.md.
name: fault scenarios (not yet run)
on:
  schedule:
    - cron: "17 1 * * 6"
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: faults-${{ github.ref }}
jobs:
  # Also fills the cache of compiled tools for the other jobs.
  shards:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    outputs:
      shards: ${{ steps.list.outputs.shards }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - id: list
        run: |
          shards=$(npm run --silent faults -- --shards)
          echo "shards=$shards" >> "$GITHUB_OUTPUT"
  scenarios:
    name: ${{ matrix.scenarios }}
    needs: shards
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    strategy:
      fail-fast: false
      max-parallel: 8
      matrix:
        scenarios: ${{ fromJSON(needs.shards.outputs.shards) }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: sudo -EH env "PATH=$PATH" npm run setup
      - name: run the scenarios
        env:
          SCENARIOS: ${{ matrix.scenarios }}
        run: |
          read -ra names <<< "$SCENARIOS"
          sudo -EH env "PATH=$PATH" npm run faults -- --seed "$GITHUB_RUN_NUMBER" --only "${names[@]}"
      - name: add the results to the job summary
        if: ${{ !cancelled() }}
        run: |
          {
            echo '```diff'
            git diff test/faults/results.json
            echo '```'
          } >> "$GITHUB_STEP_SUMMARY"
