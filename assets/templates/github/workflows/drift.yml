# Checks each stack for drift once a day. Opens one issue per drifted stack and closes it when the drift is resolved.
# schedule.yml starts it on the branch `approved`.
name: drift
on:
  workflow_dispatch:
permissions:
  contents: read
jobs:
  drift:
    if: vars.STACKS != '' && github.ref == 'refs/heads/approved'
    strategy:
      fail-fast: false
      matrix:
        stack: ${{ fromJSON(vars.STACKS || '["none"]') }}
    runs-on: ${{ fromJSON(vars.RUNNER || '"ubuntu-24.04"') }}
    timeout-minutes: 30
    environment: ${{ matrix.stack }}-drift
    # Separate from the group in up.yml: a newer run cancels a pending one, which must not happen to an update. A check
    # during an update may report that update's pending changes. The next check closes the issue.
    concurrency:
      group: drift-${{ matrix.stack }}
      cancel-in-progress: false
    permissions:
      contents: read
      issues: write
    env:
      STACK: ${{ matrix.stack }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - uses: ./.github/actions/ssh-agent
        with:
          key: ${{ secrets.SSH_PRIVATE_KEY }}
      - name: check for drift
        id: drift
        env:
          PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
          PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
          AWS_REGION: ${{ vars.AWS_REGION }}
          AWS_ACCESS_KEY_ID: ${{ secrets.AWS_ACCESS_KEY_ID }}
          AWS_SECRET_ACCESS_KEY: ${{ secrets.AWS_SECRET_ACCESS_KEY }}
        run: |
          status=0
          npx consortium drift --stack "$STACK" --json > "$RUNNER_TEMP/drift.json" || status=$?
          echo "status=$status" >> "$GITHUB_OUTPUT"
      - name: update the issue
        env:
          GITHUB_TOKEN: ${{ github.token }}
          STATUS: ${{ steps.drift.outputs.status }}
          # Passed only so that they can be redacted from the report.
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
          PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
          AWS_ACCESS_KEY_ID: ${{ secrets.AWS_ACCESS_KEY_ID }}
          AWS_SECRET_ACCESS_KEY: ${{ secrets.AWS_SECRET_ACCESS_KEY }}
        run: npx consortium github drift --stack "$STACK" --status "$STATUS" --output "$RUNNER_TEMP/drift.json"
      - name: stop the SSH agent
        if: always()
        run: test -z "$SSH_AGENT_PID" || ssh-agent -k
