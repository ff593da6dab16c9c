"""Runs a mailbox on Debian's Dovecot, an IMAP server that none of us wrote."""

from __future__ import annotations

import grp
import imaplib
import os
import pwd
import shutil
import ssl
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import trustme

from cli.local.database import UNPRIVILEGED
from tests.support.servers import debian_servers
from tests.support.servers.debian_servers import free_port

EXECUTABLE = Path("/usr/sbin/dovecot")
USER, PASSWORD = "bounces", "right"

COMMON = """
base_dir = {folder}/run
state_dir = {folder}/run
log_path = {folder}/log
protocols = imap
listen = 127.0.0.1
default_internal_user = {user}
default_internal_group = {group}
default_login_user = {user}
first_valid_uid = 1
ssl = required
# only root can change the root folder
service anvil {{
  chroot =
}}
service stats {{
  chroot =
}}
service imap-login {{
  chroot =
  inet_listener imap {{
    port = 0
  }}
  inet_listener imaps {{
    port = {port}
    ssl = yes
  }}
}}
"""

BEFORE_2_4 = """
ssl_cert = <{folder}/certificate.pem
ssl_key = <{folder}/key.pem
mail_location = maildir:{folder}/mail
passdb {{
  driver = static
  args = user={name} password={password}
}}
userdb {{
  driver = static
  args = uid={user} gid={group} home={folder}
}}
"""

SINCE_2_4 = """
ssl_server_cert_file = {folder}/certificate.pem
ssl_server_key_file = {folder}/key.pem
mail_driver = maildir
mail_path = {folder}/mail
passdb static {{
  password = {password}
  fields {{
    user = {name}
  }}
}}
userdb static {{
  fields {{
    uid = {user}
    gid = {group}
    home = {folder}
  }}
}}
"""

VERSION_2_4 = "dovecot_config_version = 2.4.0\ndovecot_storage_version = 2.4.0\n"
"""The first lines of Dovecot's configuration from version 2.4 on. Debian has this version since its release 13."""


def require_installed() -> None:
    debian_servers.require_installed("dovecot-imapd", EXECUTABLE)


@dataclass(frozen=True, slots=True)
class Dovecot:
    """A running mail server with one mailbox. `certificates` is the file with the certificates that its clients must
    trust."""

    port: int
    certificates: Path

    @contextmanager
    def signed_in(self) -> Iterator[imaplib.IMAP4]:
        context = ssl.create_default_context(cafile=str(self.certificates))
        with imaplib.IMAP4_SSL("127.0.0.1", self.port, ssl_context=context, timeout=30) as imap:
            imap.login(USER, PASSWORD)
            imap.select()
            yield imap

    def receive(self, *mails: bytes) -> None:
        with self.signed_in() as imap:
            for mail in mails:
                status, response = imap.append("INBOX", "", "", mail)
                assert status == "OK", response

    def count_unseen(self) -> int:
        with self.signed_in() as imap:
            return len(imap.search(None, "UNSEEN")[1][0].split())

    def empty(self) -> None:
        with self.signed_in() as imap:
            if imap.search(None, "ALL")[1][0]:
                imap.store("1:*", "+FLAGS", r"(\Deleted)")
                imap.expunge()


@contextmanager
def serving() -> Iterator[Dovecot]:
    require_installed()
    folder = Path(tempfile.mkdtemp(prefix="onehall-dovecot-"))
    user = UNPRIVILEGED if os.getuid() == 0 else pwd.getpwuid(os.getuid()).pw_name
    port = free_port()
    try:
        authority = trustme.CA()
        certificate = authority.issue_cert("127.0.0.1")
        authority.cert_pem.write_to_path(folder / "authority.pem")
        certificate.cert_chain_pems[0].write_to_path(folder / "certificate.pem")
        certificate.private_key_pem.write_to_path(folder / "key.pem")
        values = {
            "folder": folder,
            "port": port,
            "user": user,
            "group": grp.getgrgid(pwd.getpwnam(user).pw_gid).gr_name,
        }
        (folder / "dovecot.conf").write_text(_configuration().format(**values, name=USER, password=PASSWORD))
        dovecot = Dovecot(port, folder / "authority.pem")
        command = [EXECUTABLE, "-F", "-c", folder / "dovecot.conf"]
        with debian_servers.running(command, folder, folder / "log", lambda: _is_up(dovecot)):
            yield dovecot
    finally:
        shutil.rmtree(folder)


def _configuration() -> str:
    version = subprocess.run([EXECUTABLE, "--version"], capture_output=True, text=True, check=True).stdout
    is_new = tuple(map(int, version.split()[0].split(".")[:2])) >= (2, 4)
    return VERSION_2_4 + COMMON + SINCE_2_4 if is_new else COMMON + BEFORE_2_4


def _is_up(dovecot: Dovecot) -> bool:
    try:
        dovecot.count_unseen()
    except OSError:
        return False
    return True
