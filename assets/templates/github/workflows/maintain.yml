# Runs `consortium maintain` on each stack once a day, which renews certificates, publishes revocations and backs up.
# schedule.yml starts it on the branch `approved`.
name: maintain
on:
  workflow_dispatch:
permissions:
  contents: read
jobs:
  maintain:
    if: vars.STACKS != '' && github.ref == 'refs/heads/approved'
    strategy:
      fail-fast: false
      matrix:
        stack: ${{ fromJSON(vars.STACKS || '["none"]') }}
    runs-on: ${{ fromJSON(vars.RUNNER || '"ubuntu-24.04"') }}
    # The work grows with the ledger. This is GitHub's maximum; its hosted runners end a job after 6 hours.
    timeout-minutes: 7200
    environment: ${{ matrix.stack }}-maintain
    # Separate from the group in up.yml, so that it cancels no pending update. The lease keeps the two apart.
    concurrency:
      group: maintain-${{ matrix.stack }}
      cancel-in-progress: false
    env:
      STACK: ${{ matrix.stack }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - name: install restic, unless the runner has it
        run: |
          command -v restic && exit 0
          GOBIN="$RUNNER_TEMP/bin" go install github.com/restic/restic/cmd/restic@v0.18.1
          echo "$RUNNER_TEMP/bin" >> "$GITHUB_PATH"
      - uses: ./.github/actions/vault
        if: vars.VAULT_ADDR != ''
      - uses: ./.github/actions/ssh-agent
        with:
          key: ${{ secrets.SSH_PRIVATE_KEY }}
      - name: maintain
        env:
          PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
          PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
          AWS_REGION: ${{ vars.AWS_REGION }}
          AWS_ACCESS_KEY_ID: ${{ secrets.AWS_ACCESS_KEY_ID }}
          AWS_SECRET_ACCESS_KEY: ${{ secrets.AWS_SECRET_ACCESS_KEY }}
          # An external signer's login. A token would expire.
          VAULT_ADDR: ${{ vars.VAULT_ADDR }}
          VAULT_ROLE_ID: ${{ vars.VAULT_ROLE_ID }}
          VAULT_SECRET_ID: ${{ secrets.VAULT_SECRET_ID }}
        run: |
          # Errors quote the servers' output, which must not be read as workflow commands.
          token=$(openssl rand -hex 16)
          echo "::stop-commands::$token"
          trap 'echo "::$token::"' EXIT
          npx consortium maintain --stack "$STACK" --yes
      - name: stop the SSH agent
        if: always()
        run: test -z "$SSH_AGENT_PID" || ssh-agent -k
