#!/bin/bash
# age-locks.sh: make the locks of $RESTIC_REPOSITORY a day old. libfaketime does not reach a program in Go, so they are written anew.
# The format is that of "Keys, Encryption and MAC" in restic's doc/design.rst.
set -euo pipefail
hex() { od -An -v -tx1 | tr -d ' \n'; }
master=$(restic --no-lock cat masterkey)
key() { sed -n "s/.*\"$1\": \"\(.*\)\".*/\1/p" <<<"$master" | base64 -d | hex; } # NAME

cd "$(mktemp -d)"
for lock in "$RESTIC_REPOSITORY"/locks/*; do
  head -c 16 /dev/urandom >nonce
  restic --no-lock cat lock "${lock##*/}" | sed "s/\"time\": \"[^\"]*\"/\"time\": \"$(date -u -d yesterday +%FT%TZ)\"/" |
    openssl enc -aes-256-ctr -K "$(key encrypt)" -iv "$(hex <nonce)" >text
  pad=$(openssl enc -aes-128-ecb -nopad -K "$(key k)" <nonce | hex)
  openssl mac -binary -macopt "hexkey:$(key r)$pad" -in text Poly1305 | cat nonce text - >aged
  name=$(sha256sum <aged | cut -c -64)
  mv aged "$RESTIC_REPOSITORY/locks/$name"
  rm "$lock"
  # restic must be able to read it.
  restic --no-lock cat lock "$name"
done
