#!/bin/sh
# Ends the daily backup of the cluster in postgresql.yaml: copies the uploaded files, and reports the backup to OneHall.
# Its arguments are your command that copies the files. Run it from a machine that has kubectl, after the base backup:
#
#   0 5 * * *  sh /opt/onehall/deploy/k8s/examples/report-backup.sh rclone copy live:uploads safe:uploads
#
# It reports the start of the newest completed base backup. So the alert BackupTooOld fires if base backups fail, if the
# copy fails, or if this script does not run.
set -eu

fail() {
  echo "error: $1" >&2
  exit 1
}

[ $# -gt 0 ] || fail "name the command that copies the uploaded files"

starts=$(kubectl -n onehall-database get backups.postgresql.cnpg.io -l cnpg.io/cluster=postgres \
  -o 'jsonpath={range .items[?(@.status.phase=="completed")]}{.status.startedAt}{"\n"}{end}')
moment=$(echo "$starts" | sort | tail -n 1)
[ -n "$moment" ] || fail "no base backup has completed"

"$@" || fail "the files were not copied, so no backup is reported"

# a name of its own, because an operator may be working in the Job `operator`
job=report-backup-$(date +%s)
kubectl -n onehall create job "$job" --from=cronjob/operator
trap 'kubectl -n onehall delete job "$job"' EXIT
kubectl -n onehall wait --for='jsonpath={.status.ready}=1' --timeout=5m "job/$job"
kubectl -n onehall exec "job/$job" -- onehall report-backup --at "$moment"
