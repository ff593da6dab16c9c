#!/bin/sh
# Prints the id of each file that the databases of a running `postgres` name, `t` if its bytes must be there, and its case:
#   sh deploy/compose/named-files.sh
set -eu
cd "$(dirname "$0")/../.."
# read it outside the pipeline, which would hide a failure
query=$(cat cli/local/named_files.sql)
for service in cases notify rating; do
	printf '%s\n' "$query" '\gexec' |
		docker compose exec -T postgres psql -U postgres -d "$service" -v ON_ERROR_STOP=1 -qtAX
done
