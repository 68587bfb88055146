name: ssh-agent
description: An ssh agent with one key, which touches no disk and no argument.
inputs:
  key:
    description: The private key, without a passphrase, from a secret of the environment.
    required: true
runs:
  using: composite
  steps:
    - shell: bash
      env:
        KEY: ${{ inputs.key }}
      run: |
        if [ -z "$KEY" ]; then
          echo "::error::the secret SSH_PRIVATE_KEY is not set in this environment; see docs/guides/environments.md"
          exit 1
        fi
        # The agent forgets the key after the longest job, should nobody end it.
        eval "$(ssh-agent -s -t 3h)" > /dev/null
        printf '%s\n' "$KEY" | ssh-add -q -
        echo "SSH_AUTH_SOCK=$SSH_AUTH_SOCK" >> "$GITHUB_ENV"
        echo "SSH_AGENT_PID=$SSH_AGENT_PID" >> "$GITHUB_ENV"
