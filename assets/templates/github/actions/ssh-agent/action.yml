name: ssh-agent
description: Starts an SSH agent with one key. The key is never written to disk or passed as an argument.
inputs:
  key:
    description: The private key, without a passphrase, from an environment secret.
    required: true
runs:
  using: composite
  steps:
    - shell: bash
      env:
        KEY: ${{ inputs.key }}
      run: |
        if [ -z "$KEY" ]; then
          echo "::error::the secret SSH_PRIVATE_KEY is not set in this environment; see node_modules/consortium/docs/guides/environments.md"
          exit 1
        fi
        # If the agent is not stopped, the key expires after the longest job timeout.
        eval "$(ssh-agent -s -t 120h)" > /dev/null
        printf '%s\n' "$KEY" | ssh-add -q -
        echo "SSH_AUTH_SOCK=$SSH_AUTH_SOCK" >> "$GITHUB_ENV"
        echo "SSH_AGENT_PID=$SSH_AGENT_PID" >> "$GITHUB_ENV"
