#!/bin/sh
# Upgrades a platform that runs by `docker compose` to the release of these files (docs/operate/install/upgrade.md).
# The databases record how far an upgrade has come, so after a crash the same command continues.
# shellcheck disable=SC2086 # $allow and $running are lists of words
set -eu
export LC_ALL=C
self="sh deploy/compose/upgrade.sh"
usage="use one of:
  $self BACKUPS --keys KEYS [--allow-missing-files]
  $self --reported-backup --keys KEYS [--backup-at TIME]
BACKUPS is the folder in which the backup is made. KEYS is the folder for .env, apart from the backups"

fail() {
	echo "error: $1" >&2
	exit 1
}

absolute() { case $1 in /*) echo "$1" ;; *) echo "$PWD/$1" ;; esac }
# prints the databases' time
require_recent_backup() { step require-recent ${backup_at:+--backup-at "$backup_at"}; }
start_postgres() { docker compose up --wait --no-recreate postgres; }

# kilobytes, from the output of `df -Pk`
read_size() { echo "$1" | awk 'NR == 2 { print $2 }'; }
read_free() { echo "$1" | awk 'NR == 2 { print $4 }'; }

# The files that Compose reads by itself, to which a script can add one only by naming them all
list_compose_files() {
	named=${COMPOSE_FILE:-$(sed -n 's/^COMPOSE_FILE=//p' .env | tr -d "\"'\r" | tail -n 1)}
	if [ -n "$named" ]; then
		echo "$named"
		return
	fi
	printf docker-compose.yml
	for file in compose.override.yml compose.override.yaml docker-compose.override.yml docker-compose.override.yaml; do
		[ ! -e "$file" ] || { printf ':%s' "$file" && return; }
	done
}

require_room_for_backup() {
	databases=$(docker compose exec -T postgres psql -U postgres -d postgres -qtAX \
		-c 'SELECT (sum(pg_database_size(oid)) / 1024)::bigint FROM pg_database')
	files=$(in_container du onehall -sk --exclude .restore /files | cut -f 1)
	needed=$((databases + files))
	mkdir -p "$backups"
	[ -w "$backups" ] || fail "$backups is not writable"
	disk=$(df -Pk "$backups")
	free=$(read_free "$disk")
	[ "$free" -ge "$needed" ] || fail "the backup needs up to $((needed / 1024)) MB, and $backups has $((free / 1024)) MB free"
	# a container gives a disk another name, but the same size
	[ "$(read_size "$disk")" != "$(read_size "$database_disk")" ] || free_for_databases=$((free_for_databases - needed))
}

check() {
	echo "1/5 Checking settings, keys and disk space"
	docker compose config --quiet
	compose_files=$(list_compose_files)
	export COMPOSE_FILE="$compose_files:deploy/compose/inside-only.yaml"
	require_own_platform
	sh deploy/compose/permissions.sh
	in_container sh rabbitmq /onehall/rabbitmq.sh --check
	start_postgres
	key_copy=$keys/$(sh deploy/compose/copy-keys.sh "$keys")
	database_disk=$(docker compose exec -T postgres sh -c 'df -Pk "$PGDATA"')
	free_for_databases=$(read_free "$database_disk")
	status=$(onehall upgrade --status)
	if [ "$status" = due ]; then
		if [ -n "$backups" ]; then require_room_for_backup; else require_recent_backup >/dev/null; fi
	fi
	onehall upgrade --check --keys - --free-bytes $((free_for_databases * 1024)) <"$key_copy"
}

# The containers stay until the backup is made, so that the previous release can start again if that fails
stop() {
	echo "2/5 Stopping the platform"
	running=$(docker compose ps --quiet)
	docker compose stop gateway
	docker compose stop
	start_postgres
}

make_backup() {
	for folder in "$backups"/before-upgrade-*; do
		# a crash has broken this one off
		[ -e "$folder/moment" ] || rm -rf "$folder"
	done
	sh deploy/compose/backup.sh "$backups/before-upgrade-$(date -u +%Y%m%dT%H%M%SZ)-$$" --keys "$keys" $allow
}

accept_reported_backup() {
	moment=$(require_recent_backup) && echo "Note this time. To go back, recover the databases to $moment."
}

back_up() {
	echo "3/5 Backing up"
	if [ -n "$backups" ]; then make_backup && return; else accept_reported_backup && return; fi
	[ -z "$running" ] || docker start $running >/dev/null
	outcome="Nothing was converted, and the containers that were running are started again"
	exit 1
}

convert() {
	echo "4/5 Converting the data"
	COMPOSE_FILE=$compose_files
	remove_containers
	start_postgres
	onehall upgrade --keys - <"$key_copy"
}

start() {
	echo "5/5 Starting the platform"
	COMPOSE_FILE=$compose_files
	docker compose up --wait --remove-orphans
}

name_backup() {
	newest=
	for folder in "$backups"/before-upgrade-*; do
		[ ! -e "$folder/moment" ] || newest=$folder
	done
	[ -z "$newest" ] || echo "The backup from before the last upgrade is $newest."
}

backups='' is_reported='' backup_at='' keys='' allow=''
while [ $# -gt 0 ]; do
	case $1 in
	--keys) keys=$(absolute "${2:?$usage}") && shift ;;
	--keys=?*) keys=$(absolute "${1#--keys=}") ;;
	--reported-backup) is_reported=yes ;;
	--backup-at) backup_at=${2:?$usage} && shift ;;
	--allow-missing-files) allow=$1 ;;
	-* | '') fail "$usage" ;;
	*)
		[ -z "$backups" ] || fail "$usage"
		backups=$(absolute "$1")
		;;
	esac
	shift
done
[ -n "$keys" ] || fail "$usage"
case $is_reported:$backups in : | yes:?*) fail "$usage" ;; esac
if [ -n "$backups" ]; then
	case $keys/ in "${backups%/}"/*) fail "$keys is among the backups: choose another place for the keys" ;; esac
fi

cd "$(dirname "$0")/../.."
exec </dev/null
. deploy/compose/platform.sh
lock_platform
trap '[ -z "$outcome" ] || echo "$outcome. Fix the cause, and run the same command again." >&2' EXIT
trap 'exit 1' HUP INT TERM

outcome="Nothing was stopped or converted"
check
outcome="The upgrade is unfinished"
case $status in
due)
	stop
	back_up
	convert
	;;
begun)
	echo "An upgrade was interrupted. It continues, and keeps its backup."
	convert
	;;
current) echo "The data needs no upgrade to this image's release." ;;
*) fail "onehall upgrade --status has printed: $status" ;;
esac
start
outcome=
[ -z "$backups" ] || name_backup
echo "Done: $(onehall --version) is running. Run onehall doctor, and watch the alerts for half an hour."
