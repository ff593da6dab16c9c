#!/bin/sh
# Creates .env for a trial on this machine, with a new value for each secret: sh deploy/compose/settings.sh --write
# Without the option, it prints the settings.
set -eu
cd "$(dirname "$0")/../.."
# the names without which Compose refuses to start
needed=$(sed -n 's/.*\${\([A-Z_]*\):?.*/\1/p' docker-compose.yml)

fail() {
	echo "error: $1" >&2
	exit 1
}

is_needed() { printf '%s\n' "$needed" | grep -qx "$1"; }

print_settings() {
	while IFS= read -r line; do
		name=${line%=}
		case $line in
		ONEHALL_BASE_URL=) line=${line}http://127.0.0.1:8000 ;;
		AUTHLIB_INSECURE_TRANSPORT=) line=${line}1 ;;
		ONEHALL_MAIL_FROM=) line=${line}onehall@hall.example ;;
		*_KEY=) ! is_needed "$name" || line=$line$(head -c 32 /dev/urandom | base64 | tr '+/' '-_') ;;
		[A-Z]*=) ! is_needed "$name" || line=$line$(head -c 32 /dev/urandom | od -An -tx1 | tr -d ' \n') ;;
		esac
		printf '%s\n' "$line"
	done <.env.example
}

write_settings() {
	[ ! -e .env ] || fail "$PWD/.env exists, and was not changed: the stored data cannot be read without its keys. Edit it instead"
	settings=$(print_settings)
	# -C also refuses a file that has appeared since the check
	(umask 077 && set -C && printf '%s\n' "$settings" >.env)
	echo "created $PWD/.env, with new secrets, for a trial on this machine"
}

case $* in
'') print_settings ;;
--write) write_settings ;;
*) fail "use: sh deploy/compose/settings.sh --write" ;;
esac
