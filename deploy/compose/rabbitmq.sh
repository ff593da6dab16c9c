#!/bin/sh
# Starts RabbitMQ in its image, if its version can open the data, and with the memory limit of its container:
#   rabbitmq.sh ENTRYPOINT rabbitmq-server
#   rabbitmq.sh --check    only refuses what a start would refuse
set -eu
data=${RABBITMQ_DATA_DIR:-/var/lib/rabbitmq}
series=$(echo "${RABBITMQ_VERSION:?is set by the official image of RabbitMQ}" | cut -d . -f 1,2)
# the series that has opened the data last. The feature flags do not show it until somebody enables them
marker=$data/onehall-series

newest() { sort -t . -k 1,1n -k 2,2n | tail -n 1; }
is_older() { [ "$(printf '%s\n' "$1" "$2" | newest)" != "$1" ]; }

refuse() {
	echo "error: RabbitMQ $series cannot open this volume, and has not changed it. $1 See docs/operate/install/upgrade.md#rabbitmq" >&2
	exit 1
}

require_compatible_data() {
	opened=$(cat "$marker" 2>/dev/null || true)
	flags=$(cat "$data"/mnesia/*-feature_flags 2>/dev/null || true)
	enabled=$(echo "$flags" | grep -o 'rabbitmq_[0-9]*\.[0-9]*' | cut -d _ -f 2 | newest)
	last=$(printf '%s\n' 0.0 "$opened" "$enabled" | newest)
	if is_older "$series" "$last"; then
		refuse "It is of $last: set ONEHALL_RABBITMQ_IMAGE=rabbitmq:$last-management in .env."
	fi
	# from 4.3 on, a series needs the feature flags of the previous one
	[ -n "$flags" ] && [ "$opened" != "$series" ] && is_older 4.2 "$series" || return 0
	step=4.2
	is_older "${enabled:-0.0}" 4.2 || step=${enabled%.*}.$((${enabled#*.} + 1))
	if is_older "$step" "$series"; then
		refuse "First set ONEHALL_RABBITMQ_IMAGE=rabbitmq:$step-management in .env, start it, and run \
\`docker compose exec rabbitmq rabbitmqctl enable_feature_flag all\`."
	fi
}

# By itself RabbitMQ sees only the host's memory, so it would be killed before its memory alarm. It keeps the write-ahead
# log of quorum queues in memory, too, and up to two of them while one is flushed; the default is 512 MiB each
memory_settings() {
	cgroup=${CGROUP:-/sys/fs/cgroup}
	limit=$(cat "$cgroup/memory.max" "$cgroup/memory/memory.limit_in_bytes" 2>/dev/null | head -n 1)
	megabytes=$(awk -v limit="$limit" '/^MemTotal:/ { all = $2 / 1024; own = limit / 1048576
		print int(limit ~ /^[0-9]+$/ && own < all ? own : all) }' /proc/meminfo)
	echo "total_memory_available_override_value = $((megabytes * 1048576))"
	wal=$(((megabytes < 8192 ? megabytes : 8192) * 1048576 / 16))
	echo "raft.wal_max_size_bytes = $wal"
	# 4.3 accepts the name above, but no longer applies it to quorum queues. Earlier series refuse this one
	is_older "$series" 4.3 || echo "quorum_queue.wal_max_size_bytes = $wal"
}

# Another Compose file may start an older RabbitMQ without this script. So the volume protects itself, too: it is the home folder, whose
# `.erlang` Erlang evaluates before RabbitMQ starts
mark_data() {
	cat >"$data/.erlang" <<-END
		[Major, Minor | _] = string:tokens(os:getenv("RABBITMQ_VERSION", "$series"), "."),
		{list_to_integer(Major), list_to_integer(Minor)} < {${series%.*}, ${series#*.}} andalso begin
		io:put_chars(standard_error, "error: this volume needs the image rabbitmq:$series-management\n"), halt(1) end.
	END
	echo "$series" >"$marker"
}

# every service waits for the broker, so none starts on half-restored data
if [ -e "$data/onehall-restore" ]; then
	echo "error: a restore is unfinished: $(cat "$data/onehall-restore")" >&2
	exit 1
fi
require_compatible_data
[ "$1" != --check ] || exit 0
[ "$(cat "$marker" 2>/dev/null || true)" = "$series" ] || mark_data
if is_older "$series" 4.3; then
	echo "warning: RabbitMQ $series gets no more patches. See docs/operate/install/upgrade.md#rabbitmq" >&2
fi
# files with a higher number are read later, so your own settings win
memory_settings >"${RABBITMQ_CONFIG_FILES:-/etc/rabbitmq/conf.d}/40-memory.conf"
exec "$@"
