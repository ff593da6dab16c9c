#!/bin/sh
# Prints the checksums of a backup's small files. The two archives have checks of their own:
#   sh deploy/compose/checksums.sh FOLDER
set -eu
cd "$1"
for part in moment key-ids key-file files.list own; do
	[ ! -e "$part" ] || find "$part" -type f -exec cksum {} +
done
