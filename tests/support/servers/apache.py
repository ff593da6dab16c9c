"""Runs Debian's Apache with `mod_auth_openidc`, which guards some pages. This is a relying party (a client of our
sign-in) that none of us wrote."""

from __future__ import annotations

import os
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import httpx2

from tests.support.servers import debian_servers

EXECUTABLE = Path("/usr/sbin/apache2")
MODULES = Path("/usr/lib/apache2/modules")
OPENIDC = MODULES / "mod_auth_openidc.so"

CONFIGURATION = """
ServerRoot {folder}
ServerName 127.0.0.1
Listen 127.0.0.1:{port}
PidFile {folder}/apache.pid
DefaultRuntimeDir {folder}
ErrorLog {folder}/error.log
LogLevel warn
DocumentRoot {folder}/pages
LoadModule mpm_event_module {modules}/mod_mpm_event.so
LoadModule authn_core_module {modules}/mod_authn_core.so
LoadModule authz_core_module {modules}/mod_authz_core.so
LoadModule authz_user_module {modules}/mod_authz_user.so
LoadModule headers_module {modules}/mod_headers.so
LoadModule auth_openidc_module {modules}/mod_auth_openidc.so
StartServers 1
ServerLimit 1
ThreadsPerChild 8
MaxRequestWorkers 8

OIDCProviderMetadataURL {issuer}/.well-known/openid-configuration
OIDCClientID {relying_party[client_id]}
OIDCClientSecret {relying_party[client_secret]}
OIDCRedirectURI http://127.0.0.1:{port}/callback
OIDCCryptoPassphrase {passphrase}
OIDCScope "openid profile email"
OIDCPKCEMethod S256
OIDCRemoteUserClaim sub
# else it looks tokens up by themselves, and ours are longer than its keys may be
OIDCCacheEncrypt On

OIDCOAuthServerMetadataURL {issuer}/.well-known/oauth-authorization-server
OIDCOAuthClientID {resource_server[client_id]}
OIDCOAuthClientSecret {resource_server[client_secret]}
OIDCOAuthRemoteUserClaim client_id

<Location />
  AuthType openid-connect
  Require valid-user
  Header set Person "expr=%{{reqenv:OIDC_CLAIM_preferred_username}}"
</Location>
<Location /out>
  AuthType None
  Require all granted
</Location>
<Location /programs>
  AuthType oauth20
  Require valid-user
</Location>
"""


def require_installed() -> None:
    debian_servers.require_installed("apache2 libapache2-mod-auth-openidc", OPENIDC, EXECUTABLE)


@dataclass(frozen=True, slots=True)
class Apache:
    url: str
    log: Path

    @property
    def redirect_uri(self) -> str:
        return f"{self.url}/callback"


@contextmanager
def guarding(
    port: int, issuer: str, relying_party: dict[str, str], resource_server: dict[str, str]
) -> Iterator[Apache]:
    """Run Apache until the block ends. It serves `/` to people who are signed in, `/out` to everybody, and `/programs`
    to API clients that send an access token.

    Each of the two clients is given as `onehall client add` prints it. Apache signs people in as the client
    `relying_party`, and introspects access tokens as `resource_server`.
    """
    folder = Path(tempfile.mkdtemp(prefix="onehall-apache-"))
    try:
        for page in ("index.html", "out", "programs"):
            (folder / "pages").mkdir(exist_ok=True)
            (folder / "pages" / page).write_text(page)
        content = CONFIGURATION.format(
            folder=folder,
            port=port,
            modules=MODULES,
            issuer=issuer,
            relying_party=relying_party,
            resource_server=resource_server,
            passphrase=os.urandom(16).hex(),
        )
        (folder / "apache.conf").write_text(content)
        apache = Apache(f"http://127.0.0.1:{port}", folder / "error.log")
        command = [EXECUTABLE, "-D", "FOREGROUND", "-f", folder / "apache.conf"]
        with debian_servers.running(command, folder, apache.log, lambda: _is_up(apache.url)):
            yield apache
    finally:
        shutil.rmtree(folder)


def _is_up(url: str) -> bool:
    try:
        return httpx2.get(f"{url}/out").status_code == httpx2.codes.OK
    except httpx2.TransportError:
        return False
