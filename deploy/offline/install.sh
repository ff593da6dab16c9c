#!/bin/sh
# Installs the platform on a Debian without the internet: sudo sh install.sh
# A newer folder replaces what an older one has installed. What runs goes on until start.sh restarts it.
set -eu
cd "$(dirname "$0")"
. ./folder.sh

place=/opt/onehall
link=/usr/local/bin/onehall

[ "$(id -u)" -eq 0 ] || fail "this needs root: sudo sh install.sh"
of_this_machine
# shellcheck disable=SC1091  # each Debian has this file
system=$(. /etc/os-release && echo "${ID:-}-${VERSION_ID:-}")
[ -d "$system" ] || fail "this machine is $system, and the folder is for:$(ways)"
former=$(readlink $link || true)
case $former in
$place/*) ;;
*) [ ! -e $link ] || fail "$link is not from such a folder; remove it first" ;;
esac
whole "$system/" interpreter/ python/

umask 022
work=$(mktemp -d)
new=
# a platform that runs may need the space
trap 'rm -rf "$work"; [ -z "$new" ] || [ -e "$new/complete" ] || rm -rf "$new"' EXIT
trap 'exit 1' INT TERM HUP
log=/var/log/onehall-install.log
stop() {
	tail -n 5 $log >&2
	printf 'error: %s; %s has more. What was installed before still works.\n' "$1" $log >&2
	exit 1
}

echo "installing RabbitMQ and PostgreSQL"
# a path without blanks, which apt could not read
mkdir -p "$work/lists/partial" "$work/cache/archives/partial"
ln -s "$PWD/$system" "$work/packages"
echo "deb [trusted=yes] file:$work/packages ./" >"$work/sources.list"
cat >"$work/apt.conf" <<-END
	Dir::Etc::SourceList "$work/sources.list";
	Dir::Etc::SourceParts "/dev/null";
	Dir::State::Lists "$work/lists";
	Dir::Cache "$work/cache";
	APT::Sandbox::User "root";
	Acquire::Languages "none";
END
APT_CONFIG=$work/apt.conf sh ./install-packages.sh rabbitmq-server postgresql ca-certificates \
	libheif1 libde265-0 >$log 2>&1 ||
	stop "Debian's packages were not installed"

# install_python: unpacks the folder's Python into $new/python, and makes $new an environment of it
install_python() {
	# a memory stick, and often /tmp, runs no programs
	mkdir -p "$new/unpacking" &&
		cp -R interpreter/. "$new/unpacking" &&
		chmod 755 "$new/unpacking/micromamba" &&
		{ echo @EXPLICIT && printf 'file://%s\n' "$new"/unpacking/packages/*; } >"$new/unpacking/list.txt" &&
		env -i HOME="$new/unpacking" PATH=/usr/bin:/bin "$new/unpacking/micromamba" create --no-rc --offline --yes \
			--root-prefix "$new/unpacking/root" --prefix "$new/python" --file "$new/unpacking/list.txt" &&
		rm -rf "$new/unpacking" &&
		# trust the CAs of this machine, which Debian updates and operators add to
		ln -sf /etc/ssl/certs/ca-certificates.crt "$new/python/ssl/cert.pem" &&
		"$new/python/bin/python3" -m venv --without-pip "$new"
}

# each folder gets a Python and an environment of its own, so that a platform that runs keeps its files
new=$place/$(sha256sum SHA256SUMS | cut -c 1-12)
if [ ! -e "$new/complete" ]; then
	echo "installing Python and OneHall"
	rm -rf "$new"
	install_python >>$log 2>&1 || stop "Python was not installed"
	pip() {
		PIP_CONFIG_FILE=/dev/null "$new/bin/python" "$(echo python/pip-*.whl)/pip" --isolated install --quiet \
			--root-user-action=ignore --no-deps --no-index --find-links python "$@"
	}
	{
		pip --require-hashes --requirement python/requirements.txt &&
			pip python/onehall-*.whl &&
			touch "$new/complete"
	} >>$log 2>&1 || stop "the Python packages were not installed"
fi
ln -sfn "$new/bin/onehall" $link.new
mv -fT $link.new $link
is_running() { cat /proc/[0-9]*/cmdline 2>/dev/null | tr '\0' '\n' | grep -q "^$1/"; }
for old in $place/*; do
	case $former in "$old"/*) continue ;; esac
	[ "$old" = "$new" ] || is_running "$old" || rm -rf "$old"
done
echo "installed. Now start it as the user who runs it: sh start.sh"
