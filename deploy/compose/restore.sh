#!/bin/sh
# Restores or tries a backup of deploy/compose/backup.sh (docs/operate/run/backup.md). The checks and the steps for files
# are in cli/commands/backups, and those for the database volume in restore-databases.sh.
# shellcheck disable=SC2086 # $allow, $skip and $findings are lists of options
set -eu
export LC_ALL=C
self="sh deploy/compose/restore.sh"
usage="use one of:
  $self FOLDER [--allow-damaged] [--skip-numbers COUNT] [--no-start]
  $self FOLDER --drill
  $self --undo NAME [--no-start]
  $self --delete-previous"

fail() {
	echo "error: $1" >&2
	exit 1
}

databases() { in_container sh postgres -c "$database_steps" sh "$@"; }
read_part() { [ ! -e "$folder/$1" ] || cat "$folder/$1"; }

require_keys() {
	# backups of releases up to 0.7 name no keys
	[ -s "$folder/key-ids" ] || return 0
	copy=$(cat "$folder/key-file" 2>/dev/null || echo secrets/env)
	held=$(sh deploy/compose/key-ids.sh) ||
		fail "the keys cannot be checked. Nothing was changed. Build the image, and if .env is lost, copy $copy there"
	# check_small_files has reported a damaged line, which is no missing key
	sed -n '/^[a-z]*|[0-9a-f]\{12\}$/p' "$folder/key-ids" >"$scratch/key-ids"
	missing=
	while IFS= read -r key; do
		case ,${ONEHALL_LOST_KEYS:-}, in *,"${key#*|}",*) continue ;; esac
		echo "$held" | grep -qxF "$key" || missing="$missing $key"
	done <"$scratch/key-ids"
	[ -z "$missing" ] || fail ".env lacks keys that this backup needs:$missing. Nothing was changed. Take them from $copy"
}

check_small_files() {
	findings=
	: >"$scratch/changed"
	# backups of releases up to 0.8 have neither
	[ -e "$folder/files.list" ] || [ -e "$folder/checksums" ] || return 0
	[ ! -e "$folder/files.list" ] || findings=--has-list
	sh deploy/compose/checksums.sh "$folder" | sort >"$scratch/checksums"
	# a file manager rewrites or leaves out these files, and the platform does not read them
	unread='/(\.DS_Store|\._[^/]*|\.directory|\.gitignore|Thumbs\.db|[Dd]esktop\.ini)$'
	read_part checksums | grep -vE "$unread" | sort | comm -23 - "$scratch/checksums" | cut -d ' ' -f 3- >"$scratch/changed"
	[ -s "$folder/checksums" ] || echo checksums >"$scratch/changed"
	[ ! -s "$scratch/changed" ] || findings="$findings --is-damaged"
	sed 's/^/missing or changed: /' "$scratch/changed" >&2
}

open_backup() {
	moment=$(read_part moment)
	case $moment in
	[0-9][0-9][0-9][0-9]-[01][0-9]-[0-3][0-9]T[0-2][0-9]:[0-5][0-9]:[0-5][0-9]Z) ;;
	*) fail "$folder is no backup, or one that was broken off: the file \`moment\` is missing or damaged" ;;
	esac
	check_small_files
	require_keys
	unusable="databases.tar.gz is missing or damaged, or there is no room for it. Nothing was changed"
	[ -r "$folder/databases.tar.gz" ] || fail "$unusable"
	bytes=$(gzip -dc <"$folder/databases.tar.gz" | wc -c)
	read_part files.list >"$scratch/listed"
}

sort_inventory() { sort -o "$scratch/inventory" "$scratch/listed" "$scratch/named" "$scratch/found"; }

drill() {
	begun=$(date +%s)
	open_backup
	script=$(step prepare-drill)
	{ databases drill "$bytes" "$script" <"$folder/databases.tar.gz" && touch "$scratch/opened"; } |
		step decrypt-forms >"$scratch/named"
	[ -e "$scratch/opened" ] || fail "$unusable"
	read_part files.tar.gz | step decrypt-files >"$scratch/found"
	sort_inventory
	step finish-drill $(($(date +%s) - begun)) $findings <"$scratch/inventory"
}

restore() {
	open_backup
	read_part number-marks >"$scratch/marks"
	script=$(step prepare $skip <"$scratch/marks")
	read_part files.tar.gz | step scan >"$scratch/found"
	is_staged=yes
	databases stage "$bytes" "$script" <"$folder/databases.tar.gz" >"$scratch/named" || fail "$unusable"
	sort_inventory
	step verify $findings $allow <"$scratch/inventory" >"$scratch/rejected"

	interrupted=$(in_container find rabbitmq /var/lib/rabbitmq -maxdepth 1 -name onehall-restore)
	aside=$(databases begin "$new_name" "$interrupted")
	recovery="run it again, or return to the previous data: $self --undo $aside"
	echo "If the restore is interrupted, $recovery"
	stop_platform
	databases install "$new_name"
	is_staged=
	{ cat "$scratch/rejected" && read_part files.tar.gz; } | step install "$aside" $allow
	add_own_files
	finish --moment "$moment" $allow
	# a later restore on another machine finds the marks only here
	in_container cat onehall /files/.restore/number-marks >"$scratch/marks"
	{ cp "$scratch/marks" "$folder/.marks" && mv "$folder/.marks" "$folder/number-marks"; } 2>/dev/null ||
		echo "The backup is read-only. If you restore it again on another machine, double --skip-numbers."
	start_platform
}

undo() {
	case $name in
	*[!a-zA-Z0-9-]*) fail "$name is not a name that a restore has printed" ;;
	before-restore-*) ;;
	*) fail "$name is not a name that a restore has printed" ;;
	esac
	: >"$scratch/marks"
	step prepare $skip >/dev/null
	databases require "$name"
	aside=$new_name
	recovery="run it again: $self --undo $name"
	stop_platform
	databases undo "$name" "$aside"
	step put-back "$aside" "$name"
	finish
	start_platform
}

delete_previous() {
	databases delete-previous
	step delete-previous
	echo "All data that restores have set aside is deleted."
}

stop_platform() {
	remove_containers
	# rabbitmq.sh refuses to start with this file, and every service waits for the broker
	in_container sh rabbitmq -c 'echo "$1" >"$2" && sync "$2"' sh "$recovery" /var/lib/rabbitmq/onehall-restore
}

list_own_files() {
	if [ -s "$folder/checksums" ]; then
		# not what has been added to the backup since
		cut -d ' ' -f 3- "$folder/checksums" | sed -n '\|/\.\./|d; /^own\//p'
	else
		(cd "$folder" && find own -type f)
	fi
}

# the files of your own that settings name. Those that are there stay as they are
add_own_files() {
	[ -d "$folder/own" ] || return 0
	list_own_files | while IFS= read -r file; do
		if [ -f "$folder/$file" ] && [ ! -e "deploy/compose/$file" ] && ! grep -qxF "$file" "$scratch/changed"; then
			(umask 022 && mkdir -p "$(dirname "deploy/compose/$file")")
			cp -p "$folder/$file" "deploy/compose/$file.new"
			mv "deploy/compose/$file.new" "deploy/compose/$file"
		fi
	done
}

finish() {
	docker compose up --wait postgres
	# the restored roles have the passwords of the backup's time, but the processes connect with those in .env
	docker compose exec -T postgres psql -U postgres -d postgres -v ON_ERROR_STOP=1 -qX <<'SQL'
\getenv password ONEHALL_IDENTITY_DATABASE_PASSWORD
ALTER ROLE identity PASSWORD :'password';
\getenv password ONEHALL_CASES_DATABASE_PASSWORD
ALTER ROLE cases PASSWORD :'password';
\getenv password ONEHALL_NOTIFY_DATABASE_PASSWORD
ALTER ROLE notify PASSWORD :'password';
\getenv password ONEHALL_RATING_DATABASE_PASSWORD
ALTER ROLE rating PASSWORD :'password';
\getenv password POSTGRES_PASSWORD
ALTER ROLE postgres PASSWORD :'password';
SQL
	step finish "$aside" $skip "$@" <"$scratch/marks" >"$scratch/report"
}

start_platform() {
	# empty the broker, whose events may be newer than the databases. The relays declare the queues again, and fill them
	in_container sh rabbitmq -c 'find "$1" -mindepth 1 ! -name onehall-restore -delete && rm "$1/onehall-restore"' sh /var/lib/rabbitmq
	kept=$(databases end "$aside")
	recovery=
	if [ -n "$kept" ]; then
		echo "The previous data is kept. To return to it: $self --undo $kept"
		echo "When you no longer need it: $self --delete-previous"
	fi >>"$scratch/report"
	if [ -z "$starts" ]; then
		remove_containers
		echo "The data is as its own release has left it, and nothing is running. Start that release." >>"$scratch/report"
		return
	fi
	upgrade_restored_data
	docker compose up --wait
}

# The data may be of an older release. It needs no new backup, and the next backup copies the keys
upgrade_restored_data() {
	status=$(onehall upgrade --status)
	[ "$status" = current ] || in_container sh onehall -c 'printenv | onehall upgrade --keys -' ||
		fail "the data is restored, but not upgraded. Fix the cause, and run: sh deploy/compose/upgrade.sh BACKUPS --keys KEYS"
}

clean_up() {
	# the report comes last, or the output of Compose would push it off the screen
	[ ! -e "$scratch/report" ] || cat "$scratch/report"
	rm -rf "$scratch"
	[ -z "$is_staged" ] || databases unstage || true
	[ -z "$recovery" ] || echo "error: the restore is unfinished. Fix the cause and $recovery" >&2
}

choose() {
	[ "$action" = restore ] || fail "$usage"
	action=$1
}

action=restore starts=yes folder='' allow='' skip='' is_staged='' recovery=''
while [ $# -gt 0 ]; do
	case $1 in
	--drill) choose drill ;;
	--delete-previous) choose delete_previous ;;
	--undo) choose undo && name=${2:?$usage} && shift ;;
	--no-start) starts= ;;
	--allow-damaged) allow=$1 ;;
	--skip-numbers) skip=$1=${2:?$usage} && shift ;;
	--skip-numbers=*) skip=$1 ;;
	-*) fail "$usage" ;;
	*)
		[ -z "$folder" ] || fail "$usage"
		[ -d "$1" ] || fail "$1 is no folder"
		folder=$(cd "$1" && pwd)
		;;
	esac
	shift
done
case $action:$folder in restore: | drill: | undo:?* | delete_previous:?*) fail "$usage" ;; esac

cd "$(dirname "$0")/../.."
exec </dev/null
. deploy/compose/platform.sh
if [ "$action" != drill ]; then
	lock_platform
	require_own_platform
fi
database_steps=$(cat deploy/compose/restore-databases.sh)
new_name=before-restore-$(date -u +%Y%m%dT%H%M%SZ)-$$
scratch=$(mktemp -d)
trap clean_up EXIT
trap 'exit 1' HUP INT TERM
"$action"
