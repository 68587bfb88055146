# Deploys main: runs the checks, writes each stack's preview to the job summary, then updates the stacks in the order of
# the STACKS variable. An environment with required reviewers, such as production, waits for approval first.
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
    runs-on: ${{ fromJSON(vars.PLAN_RUNNER || '"ubuntu-24.04"') }}
    timeout-minutes: 30
    # The commit is not approved yet, so this job can only read the encrypted state.
    environment: ${{ matrix.stack }}-plan
    env:
      STACK: ${{ matrix.stack }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - name: write the preview to the job summary
        env:
          PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
          PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
          AWS_REGION: ${{ vars.AWS_REGION }}
          AWS_ACCESS_KEY_ID: ${{ secrets.AWS_ACCESS_KEY_ID }}
          AWS_SECRET_ACCESS_KEY: ${{ secrets.AWS_SECRET_ACCESS_KEY }}
        run: |
          status=0
          npx consortium plan --stack "$STACK" > "$RUNNER_TEMP/preview.txt" 2>&1 || status=$?
          npx consortium github preview --stack "$STACK" --status "$status" --output "$RUNNER_TEMP/preview.txt"
          # The commit of a refused update may still have a revocation, so the reviewers decide.
          test "$status" -le 1
  up:
    needs: preview
    strategy:
      # Updates one stack at a time and stops at the first failure.
      max-parallel: 1
      fail-fast: true
      matrix:
        stack: ${{ fromJSON(vars.STACKS || '["none"]') }}
    runs-on: ${{ fromJSON(vars.RUNNER || '"ubuntu-24.04"') }}
    # The work grows with the ledger. This is GitHub's maximum; its hosted runners end a job after 6 hours.
    timeout-minutes: 7200
    environment: ${{ matrix.stack }}
    # Shared with teardown.yml, so that two runs never change a stack concurrently and no running job is cancelled.
    # GitHub keeps only the newest pending run per group, which includes the commits of the older ones.
    concurrency:
      group: stack-${{ matrix.stack }}
      cancel-in-progress: false
    env:
      STACK: ${{ matrix.stack }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      # Only production's environment has this token. The daily jobs run the commit that its reviewers approved last.
      - name: move the branch approved
        env:
          APPROVAL_TOKEN: ${{ secrets.APPROVAL_TOKEN }}
        run: |
          test -n "$APPROVAL_TOKEN" || exit 0
          git -c credential.helper='!f() { echo username=x-access-token; echo "password=$APPROVAL_TOKEN"; }; f' \
            push --force origin HEAD:refs/heads/approved
      - uses: ./.github/actions/prepare
      - name: refuse a passphrase that can be guessed
        env:
          PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
        run: |
          if [ -z "$PASSPHRASE" ] || [ "${#PASSPHRASE}" -ge 32 ]; then exit 0; fi
          echo "::error::the passphrase of $STACK has fewer than 32 characters, and every branch can copy the encrypted state. Use one from openssl rand -base64 32; see node_modules/consortium/docs/guides/certificates.md#change-the-passphrase"
          exit 1
      - uses: ./.github/actions/vault
        if: vars.VAULT_ADDR != ''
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
          # An external signer's login: an AppRole, or else a token.
          VAULT_ADDR: ${{ vars.VAULT_ADDR }}
          VAULT_ROLE_ID: ${{ vars.VAULT_ROLE_ID }}
          VAULT_SECRET_ID: ${{ secrets.VAULT_SECRET_ID }}
          VAULT_TOKEN: ${{ secrets.VAULT_TOKEN }}
        # Prevents the runner from interpreting server output as workflow commands.
        run: |
          token=$(cat /proc/sys/kernel/random/uuid)
          echo "::stop-commands::$token"
          # A revocation must not wait for an update that fails. If this fails, the update may be the repair.
          npx consortium certs publish --yes --stack "$STACK" || true
          status=0
          pulumi up --yes --non-interactive --color never --suppress-outputs --stack "$STACK" || status=$?
          echo "::$token::"
          exit "$status"
      - name: keep the proposals that other owners must sign
        if: always()
        uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: proposals-${{ matrix.stack }}-${{ github.run_attempt }}
          path: proposals/
          if-no-files-found: ignore
      - name: print recovery instructions
        if: failure() || cancelled()
        run: echo "::notice::Fix the cause and rerun this workflow. After an interrupted run, first run npx consortium recover update --stack $STACK on an operator's machine (node_modules/consortium/docs/guides/recovery.md)"
      - name: stop the SSH agent
        if: always()
        run: test -z "$SSH_AGENT_PID" || ssh-agent -k
