#!/bin/sh
# Installs the platform for Docker Compose on a machine without the internet: sh compose.sh /srv/onehall
# A newer folder replaces what an older one has installed there. Your .env and your own files stay. So does a
# file that you have changed, unless the newer folder has changed it, too: then yours is kept beside it.
set -eu
target=${1:-}
case $target in /* | '') ;; *) target=$PWD/$target ;; esac
cd "$(dirname "$0")"
. ./folder.sh

[ -n "$target" ] || fail "name the folder where the platform will be: sh compose.sh /srv/onehall"
of_this_machine
[ -d compose ] || fail "this folder has no images; it is for:$(ways)"
docker compose version >/dev/null 2>&1 || fail "this needs Docker with its plugin Compose"
docker info >/dev/null 2>&1 || fail "Docker does not run, or you may not use it: try sudo sh compose.sh \"$target\""
# new secrets would not fit to databases that are there
[ -e "$target/.env" ] || [ -z "$(docker volume ls --quiet --filter label=com.docker.compose.project=onehall)" ] ||
	fail "this machine has the data of a OneHall: name the folder with its .env. If you do not need them, first remove \
the volumes that this names: docker volume ls --filter label=com.docker.compose.project=onehall"
whole compose/

for image in compose/images/*.tar; do docker load --quiet --input "$image"; done
mkdir -p "$target"
# the containers read these files as other users, whatever rights this machine or a memory stick would give them
umask 022
mkdir -p "$target/deploy/compose/own"
files() { sed -n 's|^\([0-9a-f]*\)  compose/files/|\1 |p' SHA256SUMS; }
touch "$target/.installed"
files | while read -r new name; do
	file=$target/$name
	if [ -e "$file" ]; then
		former=$(awk -v name="$name" 'substr($0, 66) == name { print $1 }' "$target/.installed")
		now=$(sha256sum <"$file" | cut -c 1-64)
		if [ "$now" = "$new" ]; then
			continue
		elif [ "$former" = "$new" ]; then
			echo "kept your changes to $name"
			continue
		elif [ "$now" != "$former" ]; then
			cp -p --backup=numbered "$file" "$file.yours"
			echo "replaced $name: make your changes again. Your file is now $name.yours"
		fi
	fi
	case $name in *.sh) rights=755 ;; *) rights=644 ;; esac
	install -D -m $rights "compose/files/$name" "$file"
done
files >"$target/.installed"
source=$PWD
cd "$target"
next="Upgrade the platform, unless only the signatures are new: cd \"$target\" && sh deploy/compose/upgrade.sh BACKUPS --keys KEYS"
if [ ! -e .env ]; then
	sh deploy/compose/settings.sh --write
	next="Now start it: cd \"$target\" && docker compose up --wait --remove-orphans"
fi
if ls "$source"/compose/signatures/*.c?d >/dev/null 2>&1; then
	echo "copying virus signatures"
	docker compose run --rm --no-deps --volume "$source/compose/signatures:/new:ro" --entrypoint sh clamav \
		-c 'cp /new/*.c?d /var/lib/clamav/' ||
		echo "warning: the virus signatures were not copied. Run this again when the platform runs this release" >&2
fi
echo "installed. $next"
