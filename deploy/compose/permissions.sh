#!/bin/sh
# Lets the containers, which run as other users, read the files that they mount. A checkout that was made or updated
# with a umask such as 077 does not: sh deploy/compose/permissions.sh
set -eu
cd "$(dirname "$0")/.."
chmod -R a+rX compose/*.sh compose/rabbitmq grafana/dashboards grafana/provisioning prometheus
# only the folder, because your own files may be private keys
chmod a+rx compose/own
