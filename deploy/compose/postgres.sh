#!/bin/sh
# Starts PostgreSQL with buffers that fit the memory limit of its container: `postgres.sh ENTRYPOINT [postgres] OPTIONS`.
# PostgreSQL's own defaults are for a machine with 512 MB. Your own options come last, so they win.
set -eu

as_owner() {
	[ "$(id -u)" != 0 ] || set -- setpriv --reuid="$(stat -c %u "$PGDATA")" --regid="$(stat -c %g "$PGDATA")" --clear-groups "$@"
	"$@"
}

# The image runs its init scripts only on an empty volume, even if they have failed there
finish_first_start() (
	export PGHOST="${TMPDIR:-/tmp}" POSTGRES_USER=postgres
	as_owner pg_ctl --wait --options="-c listen_addresses= -c unix_socket_directories=$PGHOST -c log_min_error_statement=panic" start
	trap 'as_owner pg_ctl --wait stop' EXIT
	bash "${INIT_SCRIPTS:-/docker-entrypoint-initdb.d}/create-databases.sh"
)

# PostgreSQL has three databases of its own, and we have four
if [ -s "${PGDATA:-}/PG_VERSION" ] && [ "$(find "$PGDATA/base" -maxdepth 1 -name '[0-9]*' | wc -l)" -lt 7 ]; then
	finish_first_start
fi

limit=$(cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes 2>/dev/null | head -n 1)
megabytes=$(awk -v limit="$limit" '/^MemTotal:/ { all = $2 / 1024; own = limit / 1048576
	print int(limit ~ /^[0-9]+$/ && own < all ? own : all) }' /proc/meminfo)
entrypoint=$1
shift
[ "${1:-}" != postgres ] || shift
exec "$entrypoint" postgres -c shared_buffers="$((megabytes / 4))MB" -c effective_cache_size="$((megabytes * 3 / 4))MB" \
	-c maintenance_work_mem="$((megabytes / 16))MB" -c work_mem="$((megabytes * 2))kB" "$@"
