#!/bin/sh
# Sets up everything that a checkout lacks (deploy/setup). What exists is left alone, so a second run costs nothing.
# With the argument `for-check`, `for-tests`, `for-long` or `for-chaos`, it also sets up what only these need.
# With `for-run`, it leaves out what the first page does not need.
set -eu
cd "$(dirname "$0")/../.."

python=${PYTHON:-python3}
"$python" -c 'import sys; sys.exit(not (3, 11) <= sys.version_info < (3, 15))' 2>/dev/null || {
	echo "error: Python 3.11 to 3.14 is needed and $python is none of them; name one: make PYTHON=python3.13 ..." >&2
	exit 1
}
exec "$python" -m deploy.setup "$@"
