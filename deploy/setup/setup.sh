#!/bin/sh
# Sets up everything that a checkout lacks (deploy/setup). What exists is left alone, so a second run costs nothing.
# With the argument `for-check`, `for-tests`, `for-long` or `for-chaos`, it also sets up what only these need.
# With `for-run`, it leaves out what the first page does not need.
set -eu
cd "$(dirname "$0")/../.."

version=$(cat .python-version)
python=${PYTHON:-python$version}
case $("$python" --version 2>/dev/null) in
"Python $version."*) ;;
*)
	echo "error: Python $version is needed, and $python is missing or another version; install it, or name it: make PYTHON=/path/to/python ..." >&2
	exit 1
	;;
esac
exec "$python" -m deploy.setup "$@"
