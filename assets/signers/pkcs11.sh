#!/bin/sh
# A signer for a PKCS#11 token: pkcs11.sh TOKEN_LABEL public|sign KEY
# Uses the key pair whose ID is KEY in ASCII, because pkcs11-tool ignores --label when it signs.
# Needs pkcs11-tool (OpenSC 0.23 or later) and openssl, and reads PKCS11_MODULE and PKCS11_PIN.
set -eu
token=$1 id=$(printf %s "$3" | od -An -tx1 | tr -d ' \n')
tool() { pkcs11-tool --module "${PKCS11_MODULE:?}" --token-label "$token" --id "$id" "$@"; }
case $2 in
public)
  key=$(tool --read-object --type pubkey | openssl base64)
  [ -n "$key" ]
  printf -- '-----BEGIN PUBLIC KEY-----\n%s\n-----END PUBLIC KEY-----\n' "$key"
  ;;
sign)
  # An empty PIN would count as a failed login. `env:` keeps the PIN out of the process list.
  : "${PKCS11_PIN:?}"
  tool --login --pin env:PKCS11_PIN --sign --mechanism ECDSA --signature-format openssl
  ;;
*) exit 2 ;;
esac
