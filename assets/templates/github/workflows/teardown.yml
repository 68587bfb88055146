# Destroys a stack and its data. Triggered manually. The stack file must set `data: delete`.
name: teardown
on:
  workflow_dispatch:
    inputs:
      stack:
        description: The stack to destroy, e.g. demo
        required: true
        type: string
      confirm:
        description: Repeat the stack name to confirm. Its data will be deleted.
        required: true
        type: string
      accept:
        description: Outside the trial tier, enter data-loss to accept that the ledgers are deleted.
        required: false
        type: string
permissions:
  contents: read
env:
  CONSORTIUM_ACCEPT: ${{ inputs.stack }}:${{ inputs.accept }}
jobs:
  allowed:
    # Only from main: another branch could set `data: delete` for any stack.
    if: github.ref == 'refs/heads/main'
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    env:
      STACK: ${{ inputs.stack }}
      CONFIRM: ${{ inputs.confirm }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: "26"
          package-manager-cache: false
      - run: npm ci --no-audit --no-fund
      - name: check the confirmation
        run: |
          if [ "$STACK" != "$CONFIRM" ]; then
            echo "::error::the confirmation does not match the stack name; nothing was changed"
            exit 1
          fi
      - name: check that the stack file allows deleting data
        run: npx consortium github may-tear-down --stack "$STACK"
  teardown:
    needs: allowed
    runs-on: ${{ fromJSON(vars.RUNNER || '"ubuntu-24.04"') }}
    timeout-minutes: 60
    environment: ${{ inputs.stack }}
    concurrency:
      group: stack-${{ inputs.stack }}
      cancel-in-progress: false
    env:
      STACK: ${{ inputs.stack }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - uses: ./.github/actions/ssh-agent
        with:
          key: ${{ secrets.SSH_PRIVATE_KEY }}
      # If the last update had `data: keep`, the volumes are protected and Pulumi refuses, regardless of the stack file.
      - name: destroy
        env:
          PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
          PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
          AWS_REGION: ${{ vars.AWS_REGION }}
          AWS_ACCESS_KEY_ID: ${{ secrets.AWS_ACCESS_KEY_ID }}
          AWS_SECRET_ACCESS_KEY: ${{ secrets.AWS_SECRET_ACCESS_KEY }}
        # Prevents the runner from interpreting server output as workflow commands.
        run: |
          token=$(cat /proc/sys/kernel/random/uuid)
          echo "::stop-commands::$token"
          status=0
          pulumi destroy --yes --non-interactive --color never --stack "$STACK" || status=$?
          echo "::$token::"
          exit "$status"
      - name: stop the SSH agent
        if: always()
        run: test -z "$SSH_AGENT_PID" || ssh-agent -k
