#!/bin/sh
# Starts Alertmanager, which reads no environment, with the receivers that the settings name:
#   sh alertmanager.sh PROGRAM FOLDER [OPTION]...
# FOLDER is for its data. The settings are those of `sender-notify` for the mail server, and
#   ONEHALL_ALERTS_TO   mail addresses, with a comma between them
#   ONEHALL_ALERTS_URL  an address that takes alerts as JSON (Alertmanager's webhook)
#   ONEHALL_ALERTS_HEARTBEAT_URL  an address that is asked every few minutes, and raises the alarm when this stops
# Both addresses are reached through the proxy of HTTP_PROXY, HTTPS_PROXY or ALL_PROXY, unless NO_PROXY names them.
set -eu
umask 077
program=$1 folder=$2
shift 2
here=$(dirname "$0")
file=$folder/alertmanager.yml

# one line of YAML, whatever is in the value
line() { printf "%s'%s'\n" "$1" "$(printf %s "$2" | sed "s/'/''/g")"; }

# the rule of chassis/net/tls_default.py
is_tls_default() {
	case $ONEHALL_SMTP_HOST in
	localhost | ::1 | mail-sink) echo false ;;
	*[!0-9.]*) echo true ;;
	127.*) echo false ;;
	*) echo true ;;
	esac
}

# Alertmanager asks for STARTTLS even where TLS has begun already, so it may not require it there. It begins with TLS by
# itself on port 465 only; before version 0.31 it does not know the setting for other ports
encryption() {
	if [ "${ONEHALL_SMTP_TLS:-}" = true ] && [ "$ONEHALL_SMTP_PORT" != 465 ]; then
		echo '        force_implicit_tls: true'
	fi
	if [ "${ONEHALL_SMTP_TLS:-}" = true ] || { [ "$ONEHALL_SMTP_PORT" = 465 ] && [ -z "${ONEHALL_SMTP_TLS:-}" ]; }; then
		echo '        require_tls: false'
	else
		echo "        require_tls: ${ONEHALL_SMTP_STARTTLS:-$(is_tls_default)}"
	fi
}

# Alertmanager's own `proxy_from_environment` knows neither ALL_PROXY nor names that are always near, and needs 0.26
proxy() {
	chosen=$(awk -f "$here/proxy.awk" "$1")
	[ -n "$chosen" ] || return 0
	echo '        http_config:'
	line '          proxy_url: ' "$chosen"
}

heartbeat=$folder/heartbeat.yml
: >"$heartbeat"
if [ -n "${ONEHALL_ALERTS_HEARTBEAT_URL:-}" ]; then
	{
		echo '    webhook_configs:'
		line '      - url: ' "$ONEHALL_ALERTS_HEARTBEAT_URL"
		echo '        send_resolved: false'
		proxy "$ONEHALL_ALERTS_HEARTBEAT_URL"
	} >"$heartbeat"
fi
sed "/- name: heartbeat/r $heartbeat" "$here/alertmanager.yml" >"$file"
if [ -n "${ONEHALL_ALERTS_TO:-}" ]; then
	{
		echo '    email_configs:'
		line '      - to: ' "$ONEHALL_ALERTS_TO"
		# the address alone, because Alertmanager encodes a Chinese name together with the address behind it
		line '        from: ' "$(printf %s "${ONEHALL_MAIL_FROM:?}" | sed 's/.*<\(.*\)>.*/\1/')"
		line '        smarthost: ' "${ONEHALL_SMTP_HOST:?}:${ONEHALL_SMTP_PORT:?}"
		encryption
		if [ -n "${ONEHALL_SMTP_USER:-}" ]; then
			line '        auth_username: ' "$ONEHALL_SMTP_USER"
			line '        auth_password: ' "${ONEHALL_SMTP_PASSWORD:-}"
		fi
		cat "$here/mail.yml"
	} >>"$file"
fi
if [ -n "${ONEHALL_ALERTS_URL:-}" ]; then
	{
		echo '    webhook_configs:'
		line '      - url: ' "$ONEHALL_ALERTS_URL"
		proxy "$ONEHALL_ALERTS_URL"
	} >>"$file"
fi
[ -n "${ONEHALL_ALERTS_TO:-}${ONEHALL_ALERTS_URL:-}" ] ||
	echo 'alerts reach nobody: set ONEHALL_ALERTS_TO or ONEHALL_ALERTS_URL' >&2

exec "$program" --config.file="$file" --storage.path="$folder" "$@"
