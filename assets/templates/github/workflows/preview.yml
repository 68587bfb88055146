# Posts `consortium plan` as one comment per stack and updates it on every push. It runs unreviewed code, so it can only
# read the encrypted state, and never uses the runners of the other workflows. Pull requests from forks get no preview.
name: preview
on:
  pull_request:
permissions:
  contents: read
jobs:
  preview:
    if: vars.STACKS != '' && github.event.pull_request.head.repo.full_name == github.repository
    strategy:
      fail-fast: false
      matrix:
        stack: ${{ fromJSON(vars.STACKS || '["none"]') }}
    runs-on: ${{ fromJSON(vars.PLAN_RUNNER || '"ubuntu-24.04"') }}
    timeout-minutes: 30
    environment: ${{ matrix.stack }}-plan
    # A newer push supersedes a running preview.
    concurrency:
      group: preview-${{ github.event.pull_request.number }}-${{ matrix.stack }}
      cancel-in-progress: true
    permissions:
      contents: read
      pull-requests: write
    env:
      STACK: ${{ matrix.stack }}
    steps:
      - name: refuse a passphrase that every branch can read
        env:
          HAS_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE != '' }}
        run: |
          test "$HAS_PASSPHRASE" = true || exit 0
          echo "::error::every branch can read PULUMI_CONFIG_PASSPHRASE. Delete it from the environment $STACK-plan and from the repository's and the organisation's secrets, and change the passphrase"
          exit 1
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - name: preview
        id: preview
        env:
          PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
          PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
          AWS_REGION: ${{ vars.AWS_REGION }}
          AWS_ACCESS_KEY_ID: ${{ secrets.AWS_ACCESS_KEY_ID }}
          AWS_SECRET_ACCESS_KEY: ${{ secrets.AWS_SECRET_ACCESS_KEY }}
        run: |
          if [ -z "$PULUMI_BACKEND_URL" ]; then
            echo "::error::the variable PULUMI_BACKEND_URL is not set in environment $STACK-plan; see node_modules/consortium/docs/guides/environments.md"
            exit 1
          fi
          status=0
          npx consortium plan --stack "$STACK" > "$RUNNER_TEMP/preview.txt" 2>&1 || status=$?
          echo "status=$status" >> "$GITHUB_OUTPUT"
      - name: post the comment
        env:
          GITHUB_TOKEN: ${{ github.token }}
          COMMIT: ${{ github.event.pull_request.head.sha }}
          PULL_REQUEST: ${{ github.event.pull_request.number }}
          STATUS: ${{ steps.preview.outputs.status }}
          # Passed only so that they can be redacted from the report.
          PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
          AWS_ACCESS_KEY_ID: ${{ secrets.AWS_ACCESS_KEY_ID }}
          AWS_SECRET_ACCESS_KEY: ${{ secrets.AWS_SECRET_ACCESS_KEY }}
        run: |
          npx consortium github preview --stack "$STACK" --status "$STATUS" \
            --output "$RUNNER_TEMP/preview.txt" --pull-request "$PULL_REQUEST"
      - name: fail if the preview failed
        env:
          STATUS: ${{ steps.preview.outputs.status }}
        run: exit "$STATUS"
