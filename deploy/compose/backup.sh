#!/bin/sh
# Copies a platform that runs by `docker compose` into a new folder, as it is at one moment, and reads the copy back:
#   sh deploy/compose/backup.sh FOLDER --keys KEYS [--allow-missing-files]
# KEYS is the folder for .env, the same for all backups.
set -eu
folder=${1:?name a new folder: sh deploy/compose/backup.sh FOLDER --keys KEYS}
case $folder in /*) ;; *) folder=$PWD/$folder ;; esac
shift
keys='' allows_missing_files=''
while [ $# -gt 0 ]; do
	case $1 in
	--keys) keys=${2:?name the folder for the keys after --keys} && shift ;;
	--keys=?*) keys=${1#--keys=} ;;
	--allow-missing-files) allows_missing_files=yes ;;
	esac
	shift
done
if [ -z "$keys" ]; then
	echo "error: add --keys KEYS, a folder for .env apart from the backups. Use the same one for all backups" >&2
	exit 2
fi
case $keys in /*) ;; *) keys=$PWD/$keys ;; esac
cd "$(dirname "$0")/../.."
export LC_ALL=C

fail() {
	rm -rf "$folder"
	echo "error: $1" >&2
	exit 1
}

mkdir -p "$(dirname "$folder")"
mkdir -m 700 "$folder" || exit 1
(umask 077 && mkdir -p "$keys") || fail "the folder for the keys cannot be made"
case $(cd "$keys" && pwd -P)/ in
"$(cd "$folder" && pwd -P)"/*) fail "$keys is inside the backup: choose another place for the keys" ;;
esac

# This session holds the lock that pauses `onehall key reseal` (cli/common/backup_lock.py), until the script ends
pipes=$(mktemp -d)
mkfifo "$pipes/in" "$pipes/out"
docker compose exec -T postgres psql -U postgres -d cases -v ON_ERROR_STOP=1 -qtAX <"$pipes/in" >"$pipes/out" &
session=$!
exec 3>"$pipes/in" 4<"$pipes/out"
rm -r "$pipes"
{ (echo 'SELECT pg_advisory_lock_shared(2591);' >&3) && read -r _ <&4; } ||
	fail "the databases were not copied, because they do not respond"

moment=$(date -u +%Y-%m-%dT%H:%M:%SZ)
docker compose exec -T postgres pg_basebackup -U postgres -D - -F tar -X fetch -c fast -z >"$folder/databases.tar.gz" ||
	fail "the databases were not copied; if a log was removed meanwhile, raise wal_keep_size in docker-compose.yml"
# verify the copy now: if a log is missing, we must not find out on the day when the copy is needed
docker compose run --rm --no-deps -T --entrypoint sh postgres -c \
	'mkdir /tmp/copy && tar xz -C /tmp/copy && pg_verifybackup --quiet /tmp/copy' <"$folder/databases.tar.gz" ||
	fail "the copy of the databases is not whole; make it again"
# copy the files after the databases, which refer to them
whole() { sh deploy/compose/named-files.sh >"$folder/all" && sed -n 's/|t|.*//p' "$folder/all" | sort; }
if docker compose exec -T gateway true </dev/null 2>/dev/null; then
	# not `docker compose run`, whose output Docker also writes to a log
	in_gateway() { docker compose exec -T gateway "$@"; }
else
	# an upgrade stops the platform first
	in_gateway() { program=$1 && shift && docker compose run --rm --no-deps -T --entrypoint "$program" gateway "$@"; }
fi
step() { in_gateway python -m cli.commands.backups /files "$@"; }
copy() {
	offset=$(wc -c <"$folder/files.tar.gz")
	step pack "$@" >>"$folder/files.tar.gz" </dev/null &&
		tail -c +$((offset + 1)) "$folder/files.tar.gz" | step list >>"$folder/files.list"
}
lacking() {
	cut -d '|' -f 1 "$folder/files.list" | sort -u >"$folder/copied"
	whole >"$folder/now" && comm -12 "$folder/named" "$folder/now" >"$folder/needed" &&
		comm -23 "$folder/needed" "$folder/copied" >"$folder/lacking"
}
unsaid="the databases do not say which files they name"
whole >"$folder/named" || fail "$unsaid"
: >"$folder/files.tar.gz"
store=$(in_gateway printenv ONEHALL_FILES_URL </dev/null) && copy || fail "the files were not copied"
lost='' needed=0 missing=0
case $store in
file:*)
	lacking || fail "$unsaid"
	# while a file was being copied, a smaller one may have taken its place. That happens to few, and a command is short
	again=$(head -n 2000 "$folder/lacking")
	# shellcheck disable=SC2086 # each word is an id
	[ -z "$again" ] || copy $again || fail "the files were not copied"
	lacking || fail "$unsaid"
	lost=$(cat "$folder/lacking")
	needed=$(($(wc -l <"$folder/needed")))
	missing=$(($(wc -l <"$folder/lacking")))
	;;
esac
(cd "$folder" && rm -f named copied all now needed lacking)
cp -Rp deploy/compose/own "$folder/own" ||
	fail "deploy/compose/own was not copied. Run the backup as a user who can read all of it, such as root"

interrupted="the connection to the databases was lost; make the backup again"
needed_keys() { cat cli/local/needed_keys.sql && printf '%s\n' '\gexec' '\q'; }
of_rating=$(needed_keys | docker compose exec -T postgres psql -U postgres -d rating -v ON_ERROR_STOP=1 -qtAX) ||
	fail "$interrupted"
# the first session names the keys of forms and files, which also proves that it has held the lock until now
(needed_keys) >&3 || fail "$interrupted"
exec 3>&-
used=$(cat <&4 && echo "$of_rating")
wait "$session" || fail "$interrupted"
held=$(sh deploy/compose/key-ids.sh) || fail "the ids of the keys cannot be read"
{ echo "$used" && echo "$held" | sed '/^files/d; /^rating/d'; } | sed '/^$/d' | sort -u >"$folder/key-ids"
if [ -e .env ]; then
	name=$(sh deploy/compose/copy-keys.sh "$keys") || fail "the keys were not copied to $keys"
	echo "$name" >"$folder/key-file"
fi
echo "$moment" >"$folder/moment"
sh deploy/compose/checksums.sh "$folder" >"$folder/checksums" || fail "the checksums were not written"
sync
# the rule of cli/commands/backups/completeness.py. The folder is kept for its databases
if [ $((missing * (missing > 10 ? 10 : 2))) -gt "$needed" ] && [ -z "$allows_missing_files" ]; then
	echo "The backup lacks $missing of the $needed files that its databases need." >&2
	echo "error: $folder is kept, but is no good backup. Check that the disk of the uploaded files is mounted, and" \
		"make a new one. If the files are lost for good, add --allow-missing-files" >&2
	exit 1
fi
docker compose run --rm --no-deps -T --entrypoint python onehall -m cli.commands.backups /files record "$moment" </dev/null ||
	echo "warning: the backup is good, but the platform could not record it" >&2
echo "$folder has all that was saved until $moment, and can be read back."
[ -z "$lost" ] || echo "But these files were already missing here. Look for them in an older backup:" $lost
if [ ! -e .env ]; then
	echo "There is no .env, so no keys were copied. Keep those that $folder/key-ids names as long as the backup."
else
	echo "Its keys are in $keys/$name. Keep that file as long as the backup, in another place."
fi
for key in $used; do
	echo "$held" | grep -qxF "$key" || echo "It also needs this key, which was not copied: $key"
done
