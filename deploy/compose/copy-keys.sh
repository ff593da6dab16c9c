#!/bin/sh
# Copies .env into the folder KEYS, and prints the name of the copy. `postgres` must be running:
#   sh deploy/compose/copy-keys.sh KEYS
set -eu
umask 077
mkdir -p "$1"
keys=$(cd "$1" && pwd)
cd "$(dirname "$0")/../.."
# each version has a name of its own, so the folder keeps the retired keys
digest=$(docker compose exec -T postgres sha256sum <.env)
name=env-$(echo "$digest" | cut -c 1-12)
if [ ! -e "$keys/$name" ]; then
	cat .env >"$keys/.$name"
	mv "$keys/.$name" "$keys/$name"
fi
cmp .env "$keys/$name" >&2
echo "$name"
