"""Parses IP addresses and networks into one spelling, so that they can be compared.

A socket that listens on both versions of IP reports `10.20.0.5` as `::ffff:10.20.0.5` (an IPv4-mapped address, RFC
4291, section 2.5.5.2). For `ipaddress` these are two addresses, and neither is in a network of the other.
"""

from __future__ import annotations

from ipaddress import IPv4Address, IPv4Network, IPv6Address, IPv6Network, ip_address, ip_network
from typing import Final

_MAPPED_PREFIX_LENGTH: Final = 96


def parse_ip(text: str) -> IPv4Address | IPv6Address:
    """Return an IP address without its zone (`%eth0`), and a mapped one as IPv4. Raise `ValueError`."""
    address = ip_address(text.partition("%")[0] if ":" in text else text)
    if isinstance(address, IPv6Address) and address.ipv4_mapped is not None:
        return address.ipv4_mapped
    return address


def parse_network(text: str, *, strict: bool = True) -> IPv4Network | IPv6Network:
    """Return a network, and one of mapped addresses as IPv4. Raise `ValueError`. `strict` is that of `ip_network`."""
    network = ip_network(text, strict=strict)
    if isinstance(network, IPv6Network) and (first := network.network_address.ipv4_mapped) is not None:
        return IPv4Network((first, network.prefixlen - _MAPPED_PREFIX_LENGTH))
    return network
