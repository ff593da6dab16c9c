#!/bin/sh
# Upgrades a platform on Kubernetes, in the order in which the old and the new processes understand each other:
#   sh deploy/k8s/upgrade.sh OVERLAY          OVERLAY names the new image
#   sh deploy/k8s/upgrade.sh OVERLAY --say    only prints what it would do
#   sh deploy/k8s/upgrade.sh OVERLAY --stop   from an older release than the previous one: stops, migrates and starts
# It stops at the first step that fails. Called again, it does all steps again, which does no harm.
set -eu
overlay=${1:?name the folder of your overlay: sh deploy/k8s/upgrade.sh OVERLAY}
shift
previous=0.9
is_dry_run=false
stops=false
for option; do
	case $option in
	--say) is_dry_run=true ;;
	--stop) stops=true ;;
	*)
		echo "error: $option is no option. There are --say and --stop" >&2
		exit 2
		;;
	esac
done
processes='app.kubernetes.io/part-of=onehall,app.kubernetes.io/component in (service,relay,gateway,sealer)'

step() {
	echo "- $1"
	shift
	if $is_dry_run; then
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
	kubectl -n onehall logs job/migrate --tail=5 >&2 || true
	echo "It has failed. This says why: kubectl -n onehall logs job/migrate; kubectl -n onehall describe job migrate" >&2
	return 1
}

# Fails if a pod still runs after 15 minutes. Evicted pods stay in the list, but run nothing
stopped() {
	pauses=0
	while [ "$pauses" -lt 180 ]; do
		pods=$(kubectl -n onehall get pods -l "$processes" --field-selector 'status.phase!=Failed,status.phase!=Succeeded' -o name)
		[ -n "$pods" ] || return 0
		pauses=$((pauses + 1))
		sleep 5
	done
	echo "These pods do not end, so nothing is migrated: $pods" >&2
	return 1
}

apply() { step "$1" kubectl apply -k "$overlay" -l "$2"; }
await() { step "they have rolled out" kubectl -n onehall rollout status deployment --timeout=15m "$@"; }

echo "Only release $previous can run beside this one, and only to $previous can you roll back."
if $stops; then
	echo "All processes stop until the databases are migrated."
else
	echo "The migration changes nothing unless the upgrade to $previous is finished (onehall upgrade finish)."
	echo "From an older release, go release by release, or add --stop (docs/operate/install/upgrade.md#from-an-older-release)."
fi
step "no former job migrates the databases" idle
if $stops; then
	step "all processes stop" kubectl -n onehall scale deployment -l "$processes" --replicas=0
	step "they have ended" stopped
fi
step "the former job is gone" kubectl -n onehall delete job migrate --ignore-not-found
apply "settings, and the job that migrates the databases" \
	'app.kubernetes.io/component!=service,app.kubernetes.io/component!=relay,app.kubernetes.io/component!=gateway,app.kubernetes.io/component!=sealer'
step "the databases are migrated. This may take hours: kubectl -n onehall logs job/migrate" completed
if $stops; then
	step "all processes start" kubectl apply -k "$overlay"
	await -l "$processes"
else
	apply "webhooks: the former process would make dead letters of new types of events" app.kubernetes.io/name=webhooks-cases
	await webhooks-cases
	apply "the services, which relays and gateway ask for new things" app.kubernetes.io/component=service
	await -l app.kubernetes.io/component=service
	apply "the relays" app.kubernetes.io/component=relay
	await -l app.kubernetes.io/component=relay
	step "everything else, the gateway last" kubectl apply -k "$overlay"
	await -l app.kubernetes.io/component=gateway
fi
echo "Done. Watch the alerts for half an hour (docs/operate/run/runbook.md)."
