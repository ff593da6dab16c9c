#!/bin/sh
# Starts the demo in its container.
set -eu

# Process ids mean nothing in another container, so only a lock keeps two of them from opening the same database
exec 9>"$ONEHALL_STATE/container.lock"
flock --nonblock 9 || {
	echo "error: another container already runs the demo on this volume" >&2
	exit 1
}
# A killed container leaves this file. PostgreSQL would not start if any process now has the id in it
rm -f "$ONEHALL_STATE/database/data/postmaster.pid"

# The platform listens only at 127.0.0.1, but Docker delivers published ports to the container's own address
ports=$(python -c '
import os
from cli.local.state import FOR_CLIENTS, ports_for
ports = ports_for(int(os.environ["ONEHALL_PORT"]), replicas=1)
print(*(ports[name] for name in FOR_CLIENTS))')
for port in $ports; do
	# Its only errors are connections to a server that is still starting, or that the tour has stopped
	socat "TCP4-LISTEN:$port,bind=$(hostname),fork,reuseaddr,backlog=128,nodelay" "TCP4:127.0.0.1:$port,nodelay" 2>/dev/null &
done

exec onehall run
