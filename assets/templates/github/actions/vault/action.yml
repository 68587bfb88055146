name: vault
description: Installs the Vault CLI for the signer, unless the runner has it. GitHub's runners have conda instead.
runs:
  using: composite
  steps:
    - shell: bash
      run: |
        command -v vault && exit 0
        if [ -z "$CONDA" ]; then
          echo "::error::the variable VAULT_ADDR is set, but this runner has neither vault nor conda. Install the Vault CLI on it"
          exit 1
        fi
        "$CONDA/bin/conda" create --yes --quiet --prefix "$RUNNER_TEMP/vault" --override-channels --channel conda-forge vault=2.0.1
        echo "$RUNNER_TEMP/vault/bin" >> "$GITHUB_PATH"
