# Prints the proxy through which a URL is reached, or nothing: awk -f proxy.awk URL
# The rules are those of onehall/contracts/proxies.py, except for networks of IPv6. Alertmanager's image has no Python.

function setting(name) { return ENVIRON[name] != "" ? ENVIRON[name] : ENVIRON[toupper(name)] }

function is_ipv4(text) { return text ~ /^[0-9]+\.[0-9]+\.[0-9]+\.[0-9]+$/ }

function network(address, bits,    part, number) {
	split(address, part, ".")
	number = ((part[1] * 256 + part[2]) * 256 + part[3]) * 256 + part[4]
	for (; bits < 32; bits++) number = int(number / 2)
	return number
}

function is_near() {
	if (host ~ /:/) return host == "::1" || host == "::"
	return host !~ /\./ || host ~ /\.(localhost|local|svc)$/ || is_ipv4(host) && (host ~ /^127\./ || host == "0.0.0.0")
}

function covers(entry,    part) {
	sub("^.*://", "", entry)
	if (entry == host || entry == "[" host "]") return 1
	if (split(entry, part, "/") == 2 && is_ipv4(part[1]) && part[2] != "")
		return is_ipv4(host) && network(host, part[2] + 0) == network(part[1], part[2] + 0)
	sub("/+$", "", entry)
	if (split(entry, part, ":") > 1 && part[2] != port) return 0
	entry = part[1]
	sub(/^\*?\./, "", entry)
	sub(/\.$/, "", entry)
	if (entry !~ /^[a-z0-9*._-]+$/) return 0
	gsub(/\./, "[.]", entry)
	gsub(/\*/, ".*", entry)
	return host ~ ("(^|[.])" entry "$")
}

BEGIN {
	scheme = host = tolower(ARGV[1])
	sub(/:.*/, "", scheme)
	sub("^[a-z]*://", "", host)
	sub("[/?#].*", "", host)
	sub(/.*@/, "", host)
	port = scheme == "https" ? "443" : "80"
	if (match(host, /:[0-9]+$/)) {
		port = substr(host, RSTART + 1)
		host = substr(host, 1, RSTART - 1)
	}
	gsub(/\[|\]|\.$/, "", host)

	proxy = setting(scheme "_proxy")
	if (proxy == "") proxy = setting("all_proxy")
	if (proxy == "" || is_near()) exit
	count = split(tolower(setting("no_proxy")), entries, /[ \t,;]+/)
	for (each = 1; each <= count; each++) if (entries[each] != "" && covers(entries[each])) exit
	sub("^socks://", "socks5://", proxy)
	print (index(proxy, "://") ? proxy : "http://" proxy)
}
