#!/bin/sh
# A signer for Vault's transit engine: vault.sh MOUNT PREFIX public|sign KEY
# Uses the key PREFIX-KEY. Needs vault, jq and openssl. The Vault CLI reads VAULT_ADDR and VAULT_TOKEN.
# Always uses version 1, so that a rotation in Vault does not change the key of a certificate.
set -eu
mount=$1 key=$2-$4
case $3 in
public)
  response=$(vault read -format=json "$mount/keys/$key")
  printf %s "$response" | jq -er '.data.keys["1"].public_key'
  ;;
sign)
  signature=$(openssl base64 -A |
    vault write -field=signature "$mount/sign/$key" input=- prehashed=true hash_algorithm=sha2-256 key_version=1)
  printf %s "${signature##*:}" | openssl base64 -d -A
  ;;
*) exit 2 ;;
esac
