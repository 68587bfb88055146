# Checks that need no credentials. They run on every pull request, and on main before a deployment (see up.yml).
name: checks
on:
  pull_request:
  workflow_call:
permissions:
  contents: read
concurrency:
  group: checks-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  checks:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - name: validate the stack files
        # With stackConfigDir, they are in another directory. js-yaml comes with Pulumi's SDK.
        run: |
          folder=$(node -p "require('js-yaml').load(fs.readFileSync('Pulumi.yaml', 'utf8')).stackConfigDir ?? '.'")
          for file in "$folder"/Pulumi.*.yaml; do
            name=${file##*/Pulumi.}
            npx consortium validate --stack "${name%.yaml}"
          done
