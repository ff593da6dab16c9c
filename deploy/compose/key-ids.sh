#!/bin/sh
# Prints `kind|id` for each encryption key that Compose gives to the processes (chassis/crypto/key_ids.py):
#   sh deploy/compose/key-ids.sh
set -eu
cd "$(dirname "$0")/../.."
docker compose run --rm --no-deps -T --entrypoint sh onehall -c '
	[ -n "$ONEHALL_RATING_KEY" ] || export ONEHALL_RATING_KEY="$ONEHALL_CASES_KEY" \
		ONEHALL_OTHER_RATING_KEY="${ONEHALL_OTHER_RATING_KEY:-$ONEHALL_OTHER_CASES_KEY}"
	for name in COOKIE CASES WEBHOOK FILES RATING; do
		for key in $(printenv "ONEHALL_${name}_KEY" "ONEHALL_OTHER_${name}_KEY" | tr -d = | tr /+ _-); do
			echo "$name|$(printf onehall.key-id:%s "$key" | sha256sum | cut -c 1-12)" | tr A-Z a-z
		done
	done
' </dev/null
