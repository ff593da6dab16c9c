#!/bin/bash
# Each service gets a database and a role, and no role can connect to another service's database. The postgres image runs
# this on an empty volume, and postgres.sh repeats it if that has failed.
set -euo pipefail

run_sql() { psql --no-psqlrc --set=ON_ERROR_STOP=1 --username="$POSTGRES_USER" --dbname=postgres "$@"; }

# The last statement marks the end. After it, a database that somebody has dropped must not come back empty
is_unfinished=$(run_sql -At --command="SELECT has_database_privilege('public', 'postgres', 'CONNECT')")
if [ "$is_unfinished" = t ]; then
  for service in identity cases notify rating; do
    variable="ONEHALL_${service^^}_DATABASE_PASSWORD"
    run_sql --set=service="$service" --set=password="${!variable:?}" <<'SQL'
SELECT format('CREATE ROLE %I LOGIN PASSWORD %L', :'service', :'password') WHERE to_regrole(:'service') IS NULL \gexec
SELECT format('CREATE DATABASE %1$I OWNER %1$I', :'service')
WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = :'service') \gexec
REVOKE ALL ON DATABASE :"service" FROM PUBLIC;
SQL
  done
  run_sql --command='REVOKE CONNECT ON DATABASE postgres, template1 FROM PUBLIC'
fi
