#!/bin/sh
# Copies a platform that runs by `docker compose` into a new folder, as it is at one moment, and reads the copy back:
#   sh deploy/compose/backup.sh FOLDER
set -eu
folder=${1:?name a new folder: sh deploy/compose/backup.sh FOLDER}
case $folder in /*) ;; *) folder=$PWD/$folder ;; esac
cd "$(dirname "$0")/../.."
export LC_ALL=C

fail() {
	rm -rf "$folder"
	echo "error: $1" >&2
	exit 1
}

mkdir -p "$(dirname "$folder")"
mkdir -m 700 "$folder" || exit 1
moment=$(date -u +%Y-%m-%dT%H:%M:%SZ)
docker compose exec -T postgres pg_basebackup -U postgres -D - -F tar -X fetch -c fast -z >"$folder/databases.tar.gz" ||
	fail "the databases were not copied; if a log was removed meanwhile, raise wal_keep_size in docker-compose.yml"
# verify the copy now: if a log is missing, we must not find out on the day when the copy is needed
docker compose run --rm --no-deps -T --entrypoint sh postgres -c \
	'mkdir /tmp/copy && tar xz -C /tmp/copy && pg_verifybackup --quiet /tmp/copy' <"$folder/databases.tar.gz" ||
	fail "the copy of the databases is not whole; make it again"
# copy the files after the databases, which refer to them. People upload and delete files during the backup: for
# this, tar ends with 1
whole() { sh deploy/compose/named-files.sh >"$folder/all" && sed -n 's/|t$//p' "$folder/all" | sort; }
copy() {
	# check for exit code 1 in the container, because docker has one of its own
	docker compose exec -T gateway sh -c 'tar cz -C /files "$@" || [ $? = 1 ]' sh "$@" >>"$folder/files.tar.gz"
}
lacking() {
	tar tzif "$folder/files.tar.gz" | sed -n 's|^\./||; s|/[^/].*||p' | sort -u >"$folder/copied"
	whole >"$folder/now" && comm -12 "$folder/named" "$folder/now" | comm -23 - "$folder/copied"
}
unsaid="the databases do not say which files they name"
whole >"$folder/named" || fail "$unsaid"
copy . || fail "the files were not copied"
case $(docker compose exec -T gateway printenv ONEHALL_FILES_URL) in
file:*)
	# while a file was being copied, a smaller one may have taken its place
	again=$(lacking) || fail "$unsaid"
	# shellcheck disable=SC2086 # each word is an id
	[ -z "$again" ] || copy --ignore-failed-read $again || fail "the files were not copied"
	lost=$(lacking) || fail "$unsaid"
	;;
*) lost= ;;
esac
rm -f "$folder/named" "$folder/copied" "$folder/all" "$folder/now"
cp -Rp deploy/compose/own "$folder/own"
mkdir -m 700 "$folder/secrets"
[ ! -e .env ] || cp -p .env "$folder/secrets/env"
echo "$moment" >"$folder/moment"
echo "$folder has all that was saved until $moment, and can be read back."
[ -z "$lost" ] || echo "But these files were already missing here. Look for them in an older backup:" $lost
echo "Keep $folder/secrets apart from the rest: together they open everything."
