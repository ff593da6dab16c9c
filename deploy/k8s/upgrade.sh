#!/bin/sh
# Upgrades a platform on Kubernetes to the image that OVERLAY names (docs/operate/install/upgrade.md).
# The databases record how far an upgrade has come, so after a crash the same command continues.
set -eu
usage="use: sh deploy/k8s/upgrade.sh OVERLAY [--keys COPY] [--backup-at TIME] [--free-bytes COUNT] [--say]
  --keys COPY         your separate copy of the encryption keys, if one of them is new or unverified
  --backup-at TIME    when your last backup began, such as 2027-01-02T03:00:00Z, if it was not reported
  --free-bytes COUNT  the free space on the database server's disk, which is otherwise not checked
  --say               only prints the steps"
processes='app.kubernetes.io/part-of=onehall,app.kubernetes.io/component in (service,relay,gateway,sealer)'
max_polls=180 # of five seconds each

fail() {
	echo "error: $1" >&2
	exit 1
}

kube() { kubectl -n onehall "$@"; }
in_check_pod() { kube exec -i job/upgrade-check -- "$@"; }
read_job() { kube get job upgrade --ignore-not-found -o "jsonpath={.status.$1}"; }

# Prints the databases' time
require_recent_backup() { in_check_pod python -m cli.commands.backups /files require-recent ${backup_at:+--backup-at "$backup_at"}; }

# create_job NAME [PATCH]: a Job of the overlay's CronJob `operator`. The cluster's still has the previous image
create_job() {
	kube delete job "$1" --ignore-not-found --cascade=foreground
	kubectl patch --local -f "$rendered"/*_cronjob_operator.yaml -o json --type=json -p '[
		{"op": "replace", "path": "/kind", "value": "Job"},
		{"op": "replace", "path": "/metadata/name", "value": "'"$1"'"},
		{"op": "move", "from": "/spec/jobTemplate/spec", "path": "/spec"}'"${2:+,$2}"']' >"$rendered/job.json"
	kube create -f "$rendered/job.json"
}

# The running processes notice none of this: a generated ConfigMap has a new name, and pods read Secrets at their start
apply_settings() {
	for file in "$rendered"/*_configmap_*.yaml "$rendered"/*_secret_*.yaml "$rendered"/*_networkpolicy_database.yaml; do
		[ ! -e "$file" ] || kubectl apply -f "$file"
	done
}

# A conversion that runs is never ended from here. It may build an index for hours, which would begin again
follow_job() {
	while [ "$(read_job ready)" = 1 ]; do
		kube logs --follow job/upgrade && has_shown_log=yes
		sleep 5
	done
}

check() {
	kubectl kustomize "$overlay" -o "$rendered"
	follow_job
	apply_settings
	has_check_pod=yes
	create_job upgrade-check
	if ! kube wait --for='jsonpath={.status.ready}=1' --timeout=5m job/upgrade-check; then
		kube get pods -l job-name=upgrade-check -o 'jsonpath={..state.waiting.message}{"\n"}' >&2
		fail "the new image does not start. Check its name, and the Secrets of deploy/k8s/secrets.yaml"
	fi
	in_check_pod onehall upgrade --check ${key_copy:+--keys -} ${free_bytes:+--free-bytes "$free_bytes"} <"${key_copy:-/dev/null}"
	status=$(in_check_pod onehall upgrade --status)
	[ "$status" != due ] || require_recent_backup >/dev/null
}

stop() {
	kube scale deployment -l "$processes" --replicas=0
	for _ in $(seq $max_polls); do
		# evicted pods stay in the list, but run nothing
		pods=$(kube get pods -l "$processes" --field-selector 'status.phase!=Failed,status.phase!=Succeeded' -o name)
		[ -n "$pods" ] || return 0
		sleep 5
	done
	fail "these pods do not end, so nothing is converted: $pods"
}

# The cluster keeps the time, for a run that continues this one
note_recovery_time() {
	if [ "$status" = due ]; then
		moment=$(require_recent_backup)
		kube annotate deployment gateway --overwrite "onehall/recover-to=$moment"
	fi
	moment=$(kube get deployment gateway -o 'jsonpath={.metadata.annotations.onehall/recover-to}')
	echo "To go back, recover the databases to $moment."
}

convert() {
	# step 1 has compared the operator's copy with these same keys
	create_job upgrade '
		{"op": "remove", "path": "/spec/activeDeadlineSeconds"},
		{"op": "replace", "path": "/spec/ttlSecondsAfterFinished", "value": 86400},
		{"op": "replace", "path": "/spec/template/spec/containers/0/command",
			"value": ["sh", "-c", "printenv | onehall upgrade --keys -"]}'
	has_shown_log=
	for _ in $(seq $max_polls); do
		follow_job
		conditions=$(read_job 'conditions[?(@.status=="True")].type')
		case $conditions in *Complete* | *Failed*) break ;; esac
		sleep 5
	done
	[ -n "$has_shown_log" ] || kube logs job/upgrade || true
	case $conditions in
	*Complete*) ;;
	*) fail "the Job has failed. This says why: kubectl -n onehall logs job/upgrade; kubectl -n onehall describe job upgrade" ;;
	esac
}

start() {
	# a Job cannot be changed
	kube delete job migrate --ignore-not-found
	kubectl apply -k "$overlay"
	kube rollout status deployment --timeout=15m -l "$processes"
}

step() {
	echo "$1"
	[ -n "$is_dry_run" ] || "$2"
}

clean_up() {
	rm -rf "$rendered"
	[ -z "$has_check_pod" ] || kube delete job upgrade-check --ignore-not-found >/dev/null || true
	[ -z "$outcome" ] || echo "$outcome. Fix the cause, and run the same command again." >&2
}

refuse_usage() {
	echo "error: $usage" >&2
	exit 2
}

overlay='' key_copy='' backup_at='' free_bytes='' is_dry_run='' has_check_pod='' status=due
while [ $# -gt 0 ]; do
	case $1 in
	--keys) key_copy=${2:?$usage} && shift ;;
	--backup-at) backup_at=${2:?$usage} && shift ;;
	--free-bytes) free_bytes=${2:?$usage} && shift ;;
	--say) is_dry_run=yes ;;
	# every upgrade stops the platform
	--stop) ;;
	-*) refuse_usage ;;
	*)
		[ -z "$overlay" ] || refuse_usage
		overlay=$1
		;;
	esac
	shift
done
[ -n "$overlay" ] || refuse_usage

exec </dev/null
rendered=$(mktemp -d)
trap clean_up EXIT
trap 'exit 1' HUP INT TERM

outcome="Nothing was stopped or converted"
step "1/5 Checking settings, keys and the last backup, in the Job upgrade-check" check
outcome="The upgrade is unfinished"
if [ "$status" = current ]; then
	echo "The data needs no upgrade to this image's release."
else
	step "2/5 Scaling all processes to zero" stop
	step "3/5 Noting the time to recover to" note_recovery_time
	step "4/5 Converting the data, in the Job upgrade" convert
fi
step "5/5 Applying $overlay, and waiting for its processes" start
outcome=
[ -n "$is_dry_run" ] || echo "Done. Run onehall doctor, and watch the alerts for half an hour (docs/operate/run/runbook.md)."
