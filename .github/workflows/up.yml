# main becomes the network: checks, a preview of each stack in the run's summary, then one stack after the other in the
# order of the variable STACKS. An environment with required reviewers (production) waits for its approval first.
name: up
on:
  push:
    branches: [main]
  workflow_dispatch:
permissions:
  contents: read
jobs:
  checks:
    uses: ./.github/workflows/checks.yml
  preview:
    needs: checks
    if: vars.STACKS != '' && github.ref == 'refs/heads/main'
    strategy:
      matrix:
        stack: ${{ fromJSON(vars.STACKS || '["none"]') }}
    runs-on: ${{ fromJSON(vars.RUNNER || '"ubuntu-24.04"') }}
    timeout-minutes: 30
    # It has the state's secrets, runs code of main alone, and waits for no approval.
    environment: ${{ matrix.stack }}-drift
    env:
      STACK: ${{ matrix.stack }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
        with:
          groups: plugins
          plugins: ${{ vars.PLUGINS || 'official' }}
      - name: preview into the summary
        env:
          PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
          PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
          AWS_REGION: ${{ vars.AWS_REGION }}
          AWS_ACCESS_KEY_ID: ${{ secrets.AWS_ACCESS_KEY_ID }}
          AWS_SECRET_ACCESS_KEY: ${{ secrets.AWS_SECRET_ACCESS_KEY }}
        run: |
          status=0
          pulumi preview --diff --non-interactive --color never --stack "$STACK" > "$RUNNER_TEMP/preview.txt" 2>&1 || status=$?
          node --import tsx dev/scripts/github/main.ts preview --stack "$STACK" --status "$status" --file "$RUNNER_TEMP/preview.txt"
          exit "$status"
  up:
    needs: preview
    strategy:
      # One after the other, and none after one that failed.
      max-parallel: 1
      fail-fast: true
      matrix:
        stack: ${{ fromJSON(vars.STACKS || '["none"]') }}
    runs-on: ${{ fromJSON(vars.RUNNER || '"ubuntu-24.04"') }}
    timeout-minutes: 150
    environment: ${{ matrix.stack }}
    # The same group as teardown.yml: two runs never change one stack at once, and none is cut off. GitHub keeps one
    # waiting run a group, the newest, which holds the older ones' commits too.
    concurrency:
      group: stack-${{ matrix.stack }}
      cancel-in-progress: false
    env:
      STACK: ${{ matrix.stack }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
        with:
          groups: plugins
          plugins: ${{ vars.PLUGINS || 'official' }}
      - name: validate
        run: ./consortium validate "Pulumi.$STACK.yaml"
      - uses: ./.github/actions/ssh-agent
        with:
          key: ${{ secrets.SSH_PRIVATE_KEY }}
      - name: up
        env:
          PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
          PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
          AWS_REGION: ${{ vars.AWS_REGION }}
          AWS_ACCESS_KEY_ID: ${{ secrets.AWS_ACCESS_KEY_ID }}
          AWS_SECRET_ACCESS_KEY: ${{ secrets.AWS_SECRET_ACCESS_KEY }}
        # What a server writes is no command for the runner.
        run: |
          token=$(cat /proc/sys/kernel/random/uuid)
          echo "::stop-commands::$token"
          status=0
          pulumi up --yes --non-interactive --color never --suppress-outputs --stack "$STACK" || status=$?
          echo "::$token::"
          exit "$status"
      - name: what to do after a failure
        if: failure() || cancelled()
        run: echo "::notice::Fix the cause and rerun this workflow. After an interrupted run, first run ./consortium repair --stack $STACK on an operator's machine (docs/guides/troubleshooting.md)"
      - name: end the agent
        if: always()
        run: test -z "$SSH_AGENT_PID" || ssh-agent -k
