# Posts `pulumi preview` as one comment per stack and updates it on every push. It changes nothing and has no SSH key.
# Pull requests from forks get no secrets and therefore no preview.
# Only stacks in the PREVIEWS variable are previewed: a preview runs the branch's code with the state's secrets, so any
# user with push access can read them.
name: preview
on:
  pull_request:
permissions:
  contents: read
jobs:
  preview:
    if: vars.PREVIEWS != '' && github.event.pull_request.head.repo.full_name == github.repository
    strategy:
      fail-fast: false
      matrix:
        stack: ${{ fromJSON(vars.PREVIEWS || '["none"]') }}
    runs-on: ${{ fromJSON(vars.RUNNER || '"ubuntu-24.04"') }}
    timeout-minutes: 30
    environment: ${{ matrix.stack }}-preview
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
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - name: preview
        id: preview
        env:
          PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
          PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
          AWS_REGION: ${{ vars.AWS_REGION }}
          AWS_ACCESS_KEY_ID: ${{ secrets.AWS_ACCESS_KEY_ID }}
          AWS_SECRET_ACCESS_KEY: ${{ secrets.AWS_SECRET_ACCESS_KEY }}
        run: |
          if [ -z "$PULUMI_BACKEND_URL" ]; then
            echo "::error::the variable PULUMI_BACKEND_URL is not set in environment $STACK-preview; see node_modules/consortium/docs/guides/environments.md"
            exit 1
          fi
          status=0
          pulumi preview --diff --non-interactive --color never --stack "$STACK" > "$RUNNER_TEMP/preview.txt" 2>&1 || status=$?
          echo "status=$status" >> "$GITHUB_OUTPUT"
      - name: post the comment
        env:
          GITHUB_TOKEN: ${{ github.token }}
          COMMIT: ${{ github.event.pull_request.head.sha }}
          PULL_REQUEST: ${{ github.event.pull_request.number }}
          STATUS: ${{ steps.preview.outputs.status }}
          # Passed only so that they can be redacted from the report.
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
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
