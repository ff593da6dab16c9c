#!/bin/sh
# Upgrades a platform on Kubernetes, in the order in which the old and the new processes understand each other:
#   sh deploy/k8s/upgrade.sh OVERLAY          OVERLAY names the new image
#   sh deploy/k8s/upgrade.sh OVERLAY --say    only prints what it would do
# It stops at the first step that fails. Called again, it does all steps again, which does no harm.
set -eu
overlay=${1:?name the folder of your overlay: sh deploy/k8s/upgrade.sh OVERLAY}
is_said=${2:-}

step() {
	echo "- $1"
	shift
	if [ "$is_said" = --say ]; then
		echo "  $*"
	else
		"$@"
	fi
}

job() { kubectl -n onehall get job migrate --ignore-not-found -o "jsonpath={.status.$1}"; }

# A migration that runs is never ended from here. It may build an index for hours, which would begin again
idle() {
	while [ "$(job ready)" = 1 ]; do
		sleep 5
	done
}

# Fails if the job has failed, or if it has had no running pod for 15 minutes
completed() {
	pauses=0
	while [ "$pauses" -lt 180 ]; do
		case $(job 'conditions[?(@.status=="True")].type') in
		*Complete*) return ;;
		*Failed*) break ;;
		esac
		pauses=$((pauses + 1))
		[ "$(job ready)" != 1 ] || pauses=0
		sleep 5
	done
	echo "It has failed. This says why: kubectl -n onehall logs job/migrate; kubectl -n onehall describe job migrate" >&2
	return 1
}

apply() { step "$1" kubectl apply -k "$overlay" -l "$2"; }
await() { step "they have rolled out" kubectl -n onehall rollout status deployment --timeout=15m "$@"; }

step "no former job migrates the databases" idle
step "the former job is gone" kubectl -n onehall delete job migrate --ignore-not-found
apply "settings, and the job that migrates the databases" \
	'app.kubernetes.io/component!=service,app.kubernetes.io/component!=relay,app.kubernetes.io/component!=gateway,app.kubernetes.io/component!=sealer'
step "the databases are migrated. This may take hours: kubectl -n onehall logs job/migrate" completed
apply "webhooks: the former process would make dead letters of new types of events" app.kubernetes.io/name=webhooks-cases
await webhooks-cases
apply "the services, which relays and gateway ask for new things" app.kubernetes.io/component=service
await -l app.kubernetes.io/component=service
apply "the relays" app.kubernetes.io/component=relay
await -l app.kubernetes.io/component=relay
step "everything else, the gateway last" kubectl apply -k "$overlay"
await -l app.kubernetes.io/component=gateway
echo "Done. Watch the alerts for half an hour (docs/operate/run/runbook.md)."
