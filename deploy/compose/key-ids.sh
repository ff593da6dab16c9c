#!/bin/sh
# Prints `kind|id` for each encryption key that Compose gives to the processes (chassis/crypto/key_ids.py):
#   sh deploy/compose/key-ids.sh
set -eu
cd "$(dirname "$0")/../.."
docker compose run --rm --no-deps -T --entrypoint sh onehall -c '
	# the ratings of an older backup may have the key of cases. The upgrade moves them to their own
	for use in cookie:COOKIE cases:CASES webhook:WEBHOOK files:FILES rating:RATING rating:CASES; do
		for key in $(printenv "ONEHALL_${use#*:}_KEY" "ONEHALL_OTHER_${use#*:}_KEY" | tr -d = | tr /+ _-); do
			echo "${use%:*}|$(printf onehall.key-id:%s "$key" | sha256sum | cut -c 1-12)"
		done
	done
' </dev/null
