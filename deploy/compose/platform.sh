#!/bin/sh
# What restore.sh and upgrade.sh do with the platform's containers. They source this file in the installation's folder.

in_container() { docker compose run --rm --no-deps -T --entrypoint "$@"; }
onehall() { docker compose run --rm --no-deps -T onehall "$@"; }
step() { in_container python onehall -m cli.commands.backups /files "$@"; }

lock_platform() {
	command -v flock >/dev/null || return 0
	exec 9<deploy/compose/restore.sh
	flock -n 9 || fail "another restore or upgrade is running"
}

# All checkouts on a machine share the volumes, so a practice run in a second one would change the live data
require_own_platform() {
	for container in $(docker compose ps --all --quiet); do
		started_in=$(docker inspect --format '{{index .Config.Labels "com.docker.compose.project.working_dir"}}' "$container") || continue
		# a folder that is gone has been moved, perhaps to this place
		if [ -d "$started_in" ] && [ "$(cd "$started_in" && pwd -P)" != "$(pwd -P)" ]; then
			fail "this machine's platform was started in $started_in. Nothing was changed. Run the command there. Only restore.sh --drill works here"
		fi
	done
}

remove_containers() {
	# `down` leaves out the containers of commands, in which an interrupted script may have left `onehall upgrade` running
	for container in $(docker compose ps --all --quiet onehall); do
		docker rm --force "$container" >/dev/null
	done
	# Docker can miscount a network's containers, and then refuses to remove it until its own restart. Only containers matter here
	if ! docker compose down --remove-orphans; then
		left=$(docker compose ps --all --quiet)
		[ -z "$left" ] || fail "the platform could not be stopped"
	fi
}
