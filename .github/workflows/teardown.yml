# By hand: takes a demo stack down with its data. A stack whose file does not say `data: delete` is refused.
name: teardown
on:
  workflow_dispatch:
    inputs:
      stack:
        description: The stack to take down, e.g. demo
        required: true
        type: string
      confirm:
        description: The stack's name again. Its data is lost.
        required: true
        type: string
permissions:
  contents: read
jobs:
  allowed:
    # From main alone: another branch could say data delete about anything.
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
          node-version: "20"
          cache: npm
      - run: npm ci --no-audit --no-fund
      - name: name given twice
        run: |
          if [ "$STACK" != "$CONFIRM" ]; then
            echo "::error::the two names differ; nothing was done"
            exit 1
          fi
      - name: its data is to be deleted
        run: node --import tsx dev/scripts/github/main.ts may-tear-down --stack "$STACK"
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
        with:
          groups: plugins
          plugins: ${{ vars.PLUGINS || 'official' }}
      - uses: ./.github/actions/ssh-agent
        with:
          key: ${{ secrets.SSH_PRIVATE_KEY }}
      # Volumes that the state protects (the last up said data: keep) make the engine refuse, whatever the file says.
      - name: destroy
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
          pulumi destroy --yes --non-interactive --color never --stack "$STACK" || status=$?
          echo "::$token::"
          exit "$status"
      - name: end the agent
        if: always()
        run: test -z "$SSH_AGENT_PID" || ssh-agent -k
