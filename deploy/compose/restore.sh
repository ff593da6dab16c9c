#!/bin/sh
# Puts a copy of deploy/compose/backup.sh in place of the databases that are there:
#   sh deploy/compose/restore.sh FOLDER
set -eu
folder=${1:?name the folder of the backup: sh deploy/compose/restore.sh FOLDER}
folder=$(cd "$folder" && pwd)
[ -e "$folder/moment" ] || {
	echo "error: $folder is no backup, or one that was broken off: the file \`moment\` is missing" >&2
	exit 1
}
cd "$(dirname "$0")/../.."

# backups of releases up to 0.7 name no keys
if [ -s "$folder/key-ids" ]; then
	copy=$(cat "$folder/key-file" 2>/dev/null || echo secrets/env)
	held=$(sh deploy/compose/key-ids.sh) || {
		echo "error: the keys cannot be checked. Nothing was changed. Build the image, and if .env is lost, copy $copy there" >&2
		exit 1
	}
	missing=
	while IFS= read -r key; do
		case ,${ONEHALL_LOST_KEYS:-}, in *,"${key#*|}",*) continue ;; esac
		echo "$held" | grep -qxF "$key" || missing="$missing $key"
	done <"$folder/key-ids"
	[ -z "$missing" ] || {
		echo "error: .env lacks keys that this backup needs:$missing. Nothing was changed. Take them from $copy" >&2
		exit 1
	}
fi

docker compose down
# unpack the copy within the volume, and verify it before anything is deleted
docker compose run --rm --no-deps -T --entrypoint sh postgres -c '
	rm -rf "$PGDATA/copy" && mkdir "$PGDATA/copy" && tar xz -C "$PGDATA/copy" && pg_verifybackup --quiet "$PGDATA/copy" && exit
	rm -rf "$PGDATA/copy"
	exit 1
' <"$folder/databases.tar.gz" || {
	echo "error: $folder is not whole, or there is no room for it. Nothing was changed: \`docker compose up --wait\`" >&2
	exit 1
}
docker compose run --rm --no-deps -T --entrypoint sh postgres -c '
	set -e
	find "$PGDATA" -mindepth 1 -maxdepth 1 ! -name copy -exec rm -rf {} +
	find "$PGDATA/copy" -mindepth 1 -maxdepth 1 -exec mv -t "$PGDATA" {} +
	rmdir "$PGDATA/copy"
'
# the files of your own that settings name. Those that are there stay as they are
[ ! -d "$folder/own" ] || (cd "$folder/own" && find . -type f) | while read -r file; do
	[ -e "deploy/compose/own/$file" ] || {
		mkdir -p "$(dirname "deploy/compose/own/$file")"
		cp -p "$folder/own/$file" "deploy/compose/own/$file"
	}
done
docker compose up --wait postgres
# the restored roles have the passwords of the backup's time, but the processes connect with those in .env
docker compose exec -T postgres psql -U postgres -d postgres -v ON_ERROR_STOP=1 -qX <<'SQL'
\getenv password ONEHALL_IDENTITY_DATABASE_PASSWORD
ALTER ROLE identity PASSWORD :'password';
\getenv password ONEHALL_CASES_DATABASE_PASSWORD
ALTER ROLE cases PASSWORD :'password';
\getenv password ONEHALL_NOTIFY_DATABASE_PASSWORD
ALTER ROLE notify PASSWORD :'password';
\getenv password ONEHALL_RATING_DATABASE_PASSWORD
ALTER ROLE rating PASSWORD :'password';
\getenv password POSTGRES_PASSWORD
ALTER ROLE postgres PASSWORD :'password';
SQL
# skip some numbers: with the number or progress code of a lost case, nobody must find another person's case
docker compose exec -T postgres psql -U postgres -d cases -qc \
	"SELECT setval('case_serial', last_value + 100000) FROM case_serial"
docker compose run --rm --no-deps -T --entrypoint tar gateway xzi -C /files <"$folder/files.tar.gz"
# delete the files that no database names: the documents of lost cases. They are the ids that come once, because the named
# ones are given twice
named=$(sh deploy/compose/named-files.sh)
printf '%s\n%s\n' "$named" "$named" | sed 's/|.*//' | docker compose run --rm --no-deps -T --entrypoint sh gateway -c '
	cd /files && { cat; ls -d ./*-*-*-*-* 2>/dev/null | cut -c 3-; } | sort | uniq -u | xargs -r rm -rf --
'
# empty the broker, whose events may be newer than the backup. The relays declare the queues again, and fill them
docker compose run --rm --no-deps -T --entrypoint find rabbitmq /var/lib/rabbitmq -mindepth 1 -delete
docker compose up --wait
echo "Everything that was saved after $(cat "$folder/moment") is lost. Tell it to departments: their programs may know of it."
