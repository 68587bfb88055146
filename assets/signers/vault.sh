#!/bin/sh
# A signer for Vault's transit engine: vault.sh MOUNT PREFIX public|sign KEY
# Uses the key PREFIX-KEY. Needs vault, jq and openssl. The Vault CLI reads VAULT_ADDR.
# Logs in with the AppRole in VAULT_ROLE_ID and VAULT_SECRET_ID. Without one, uses VAULT_TOKEN or the last `vault login`.
# Always uses version 1, so that a rotation in Vault does not change the key of a certificate.
set -eu
mount=$1 key=$2-$4

# Runs the Vault CLI. The exit status 77 means that the login has expired or is invalid.
request() {
  { error=$(vault "$@" 2>&1 >&3); } 3>&1 && return
  printf '%s\n' "$error" >&2
  case $error in
  *"invalid token"* | *"invalid role or secret ID"*) exit 77 ;;
  *) exit 1 ;;
  esac
}

if [ -n "${VAULT_SECRET_ID:-}" ]; then
  # Standard input keeps the secret ID out of the process list.
  VAULT_TOKEN=$(printf %s "$VAULT_SECRET_ID" |
    request write -field=token auth/approle/login role_id="${VAULT_ROLE_ID:?}" secret_id=-)
  export VAULT_TOKEN
fi

case $3 in
public)
  response=$(request read -format=json "$mount/keys/$key")
  printf %s "$response" | jq -er '.data.keys["1"].public_key'
  ;;
sign)
  signature=$(openssl base64 -A |
    request write -field=signature "$mount/sign/$key" input=- prehashed=true hash_algorithm=sha2-256 key_version=1)
  printf %s "${signature##*:}" | openssl base64 -d -A
  ;;
*) exit 2 ;;
esac
