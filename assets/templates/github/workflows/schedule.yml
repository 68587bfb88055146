# Starts the daily jobs on the branch `approved`. GitHub runs schedules only on main, which may have commits that the
# reviewers of production have not approved. This workflow therefore has no secrets.
name: schedule
on:
  schedule:
    - cron: "7 2 * * *"
    - cron: "23 4 * * *"
permissions:
  contents: read
jobs:
  start:
    if: vars.STACKS != ''
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      actions: write
    steps:
      - env:
          GH_TOKEN: ${{ github.token }}
          WORKFLOW: ${{ github.event.schedule == '7 2 * * *' && 'maintain.yml' || 'drift.yml' }}
        run: gh workflow run "$WORKFLOW" --repo "$GITHUB_REPOSITORY" --ref approved
