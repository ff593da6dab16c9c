"""Passes pip's configuration on to uv, which reads neither pip's files nor `PIP_*`.

All settings are passed as environment variables. The URL of an index may contain a password, and everybody can see a
command's arguments in the list of processes.
"""

from __future__ import annotations

import ast

SECTIONS = ("global", "install", ":env:")
"""The sections of pip's configuration that apply to `pip install`. A later one overrides an earlier one."""

NAMES = {
    "index-url": ("UV_DEFAULT_INDEX",),
    "extra-index-url": ("UV_INDEX",),
    "find-links": ("UV_FIND_LINKS",),
    "trusted-host": ("UV_INSECURE_HOST",),
    "cert": ("SSL_CERT_FILE",),
    "client-cert": ("SSL_CLIENT_CERT",),
    "proxy": ("ALL_PROXY", "HTTP_PROXY", "HTTPS_PROXY", "http_proxy", "https_proxy"),
    "default-timeout": ("UV_HTTP_TIMEOUT",),
    "timeout": ("UV_HTTP_TIMEOUT",),
}

AS_PIP_DOES = {
    # all indexes are asked for every package. The hashes in the lock decide which file is right, not the index that has
    # it
    "UV_INDEX_STRATEGY": "unsafe-best-match",
    "UV_SYSTEM_CERTS": "true",
}


def uv_environment(configuration: str) -> dict[str, str]:
    """Return the environment variables for uv. `configuration` is the output of `pip config list`."""
    settings = _settings(configuration)
    values = {option: _joined(option, value) for option, value in settings.items()}
    return AS_PIP_DOES | {name: values[option] for option, names in NAMES.items() if option in values for name in names}


def _settings(configuration: str) -> dict[str, str]:
    """Map the options in pip's configuration to their values. Each line of it is `section.option='value'`."""
    found: dict[str, dict[str, str]] = {section: {} for section in SECTIONS}
    for line in configuration.splitlines():
        key, _, value = line.partition("=")
        section, _, option = key.partition(".")
        if section in found:
            found[section][option] = str(ast.literal_eval(value))
    return {option: value for section in SECTIONS for option, value in found[section].items()}


def _joined(option: str, value: str) -> str:
    """Return an option's values as uv expects them. pip separates several values by any white space."""
    return ("," if option == "find-links" else " ").join(value.split())
