#!/bin/sh
# The steps of restore.sh that run in the container of PostgreSQL. Each may be killed and repeated.
set -eu
# Staged and previous databases are in the same volume, so that a rename swaps them. pg_basebackup leaves out every name
# that begins with pgsql_tmp, so they get into no backup
work=$PGDATA/pgsql_tmp.restore
reserve_kilobytes=262144

fail() {
	echo "error: $1" >&2
	exit 1
}

as_server() {
	if [ "$(id -u)" = 0 ]; then gosu postgres "$@"; else "$@"; fi
}

# open FOLDER BYTES SCRIPT: unpacks and verifies the archive on standard input, and runs a psql script on it
open() {
	copy=$1
	rm -rf "$copy"
	mkdir -p "$copy"
	needed=$(($2 / 1024 + reserve_kilobytes))
	free=$(df -Pk "$copy" | awk 'NR == 2 { print $4 }')
	[ "$free" -ge "$needed" ] || fail "the databases need $((needed / 1024)) MB of free space, and there are $((free / 1024)) MB"
	tar xz -C "$copy"
	pg_verifybackup --quiet "$copy"
	private=$(mktemp -d)
	trap 'as_server pg_ctl -s -m immediate -D "$copy" stop 2>/dev/null || true; rm -rf "$private"' EXIT
	echo "local all postgres trust" >"$private/hba"
	chown -R "$(as_server id -u)" "$copy" "$private"
	chmod 700 "$copy"
	# this server must reach nobody, least of all the platform's WAL archive
	as_server pg_ctl -s -w -t 86400 -D "$copy" -l "$private/log" -o "-h '' -k $private -c hba_file=$private/hba \
		-c archive_mode=off -c max_logical_replication_workers=0 -c autovacuum=off -c shared_buffers=128MB" start >&2 ||
		fail "the databases do not start: $(tail -n 3 "$private/log")"
	printf '%s\n' "$3" | psql -h "$private" -U postgres -d postgres -v ON_ERROR_STOP=1 -qtAX
	as_server pg_ctl -s -w -t 86400 -m fast -D "$copy" stop >&2
}

note() {
	echo "$2" >"$work/note"
	sync "$work/note"
	mv "$work/note" "$work/$1"
	sync "$work"
}

move_all() {
	find "$1" -mindepth 1 -maxdepth 1 ! -name "${work##*/}" ! -name lost+found ! -name PG_VERSION -exec mv -t "$2" {} +
}

# PG_VERSION leaves first and arrives last, so no server starts on half of the files
complete_swap() {
	read -r incoming outgoing <"$work/swap"
	if [ ! -d "$work/$outgoing" ]; then
		mkdir -p "$work/leaving"
		[ ! -e "$PGDATA/PG_VERSION" ] || mv "$PGDATA/PG_VERSION" "$work/leaving"
		move_all "$PGDATA" "$work/leaving"
		mv "$work/leaving" "$work/$outgoing"
	fi
	if [ -d "$work/$incoming" ]; then
		move_all "$work/$incoming" "$PGDATA"
		[ ! -e "$work/$incoming/PG_VERSION" ] || mv "$work/$incoming/PG_VERSION" "$PGDATA"
		rmdir "$work/$incoming"
	fi
	sync "$PGDATA"
	rm "$work/swap"
}

resume_swap() {
	[ -e "$work/swap" ] || return 0
	read -r _ outgoing <"$work/swap"
	if [ -e "$PGDATA/PG_VERSION" ] && [ ! -d "$work/$outgoing" ]; then
		# nothing has moved yet, so the server may be running again
		rm "$work/swap"
	else
		complete_swap
	fi
}

swap() {
	note swap "$1 $2"
	complete_swap
}

unfinished=$(cat "$work/unfinished" 2>/dev/null || true)
step=$1
shift
[ "$step" = drill ] || resume_swap
case $step in
drill)
	open /tmp/copy "$@"
	;;
stage)
	mkdir -p "$work"
	chown "$(as_server id -u)" "$PGDATA" "$work"
	open "$work/staged" "$@"
	;;
unstage)
	rm -rf "$work/staged"
	# an empty volume must stay empty, or PostgreSQL would not initialise it
	rmdir "$work" 2>/dev/null || true
	;;
begin)
	# a repeated restore keeps the name under which the first attempt has set the platform's data aside
	[ -n "$2" ] || unfinished=
	note unfinished "${unfinished:-$1}"
	cat "$work/unfinished"
	;;
install)
	if [ -d "$work/$unfinished" ]; then swap staged "$1"; else swap staged "$unfinished"; fi
	;;
require)
	if [ -d "$work/$1" ]; then
		[ -d "$work/$1/base" ] || fail "there were no databases before this restore"
	elif [ "$1" != "$unfinished" ]; then
		fail "$1 does not exist. Previous data: $(cd "$work" 2>/dev/null && ls -dm before-restore-* 2>/dev/null || echo none)"
	fi
	;;
undo)
	note unfinished "$1"
	[ ! -d "$work/$1" ] || swap "$1" "$2"
	;;
end)
	rm -rf "$work/staged" "$work/unfinished"
	[ ! -d "$work/$1/base" ] || echo "$1"
	;;
delete-previous)
	[ -z "$unfinished" ] || fail "a restore is unfinished: repeat it, or use --undo $unfinished"
	# a half-deleted folder must not keep a name that --undo accepts
	rm -rf "$work.deleted"
	[ ! -d "$work" ] || mv "$work" "$work.deleted"
	rm -rf "$work.deleted"
	;;
esac
