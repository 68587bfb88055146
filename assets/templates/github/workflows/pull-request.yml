# Deploys each pull request as the stack pr-N, and destroys that stack when the pull request closes. The variable
# PULL_REQUEST_CONFIG names the stack file that they share. The job runs unreviewed code, so it has credentials and runners
# of its own, and does not run for forks.
name: pull-request
on:
  pull_request:
    types: [opened, reopened, synchronize, closed]
  # GitHub starts no workflow for a pull request with a merge conflict, even when it closes.
  workflow_dispatch:
    inputs:
      number:
        description: The pull request whose stack to destroy
        required: true
        type: number
permissions:
  contents: read
jobs:
  network:
    if: vars.PULL_REQUEST_CONFIG != '' && (github.event_name == 'workflow_dispatch' || github.event.pull_request.head.repo.full_name == github.repository)
    runs-on: ${{ fromJSON(vars.PULL_REQUEST_RUNNER || '"ubuntu-24.04"') }}
    timeout-minutes: 60
    environment: pull-request
    # A cancelled update could leave a machine that the state lacks.
    concurrency:
      group: stack-pr-${{ github.event.pull_request.number || inputs.number }}
      cancel-in-progress: false
    env:
      STACK: pr-${{ github.event.pull_request.number || inputs.number }}
      CONFIG: ${{ vars.PULL_REQUEST_CONFIG }}
      # Outside the trial tier, this must be data-loss. Otherwise no network is created, because none could be destroyed.
      ACCEPT: ${{ vars.PULL_REQUEST_ACCEPT }}
      IS_OPEN: ${{ github.event.pull_request.state == 'open' }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          ref: ${{ github.event.pull_request.head.sha }}
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - uses: ./.github/actions/ssh-agent
        with:
          key: ${{ secrets.PULL_REQUEST_SSH_PRIVATE_KEY }}
      - name: update or destroy
        env:
          PULUMI_BACKEND_URL: ${{ vars.PULL_REQUEST_BACKEND_URL }}
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULL_REQUEST_PASSPHRASE }}
          PULUMI_ACCESS_TOKEN: ${{ secrets.PULL_REQUEST_PULUMI_ACCESS_TOKEN }}
          AWS_REGION: ${{ vars.AWS_REGION }}
          AWS_ACCESS_KEY_ID: ${{ secrets.PULL_REQUEST_AWS_ACCESS_KEY_ID }}
          AWS_SECRET_ACCESS_KEY: ${{ secrets.PULL_REQUEST_AWS_SECRET_ACCESS_KEY }}
          HCLOUD_TOKEN: ${{ secrets.PULL_REQUEST_HCLOUD_TOKEN }}
        # The token prevents the runner from interpreting server output as workflow commands.
        run: |
          if [ -z "$PULUMI_BACKEND_URL" ]; then
            echo "::error::the variable PULL_REQUEST_BACKEND_URL is not set; see node_modules/consortium/docs/guides/environments.md"
            exit 1
          fi
          export CONSORTIUM_ACCEPT="$STACK:$ACCEPT"
          command=(destroy --remove)
          if [ "$IS_OPEN" = true ]; then
            npx consortium github may-tear-down --stack "$STACK" --config-file "$CONFIG"
            unset CONSORTIUM_ACCEPT
            command=(up --suppress-outputs)
          fi
          pulumi stack select --create --non-interactive "$STACK"
          token=$(cat /proc/sys/kernel/random/uuid)
          echo "::stop-commands::$token"
          status=0
          pulumi "${command[@]}" --yes --non-interactive --color never --stack "$STACK" --config-file "$CONFIG" || status=$?
          echo "::$token::"
          exit "$status"
      - name: stop the SSH agent
        if: always()
        run: test -z "$SSH_AGENT_PID" || ssh-agent -k
