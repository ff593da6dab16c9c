"""Fetches the Debian packages that a platform needs: RabbitMQ, PostgreSQL, and everything that these need.

apt does it, from the mirrors of this machine, and verifies the signatures. It works in a folder of its own, as if no
package was installed. So the packages are complete for every machine, and a Debian 12 can fetch those of Debian 13.
"""

from __future__ import annotations

import hashlib
import lzma
import platform
import shutil
import tempfile
from pathlib import Path

from cli.offline.fetch_helpers import Bundle, NotFetched, run

RELEASES = {"12": "bookworm", "13": "trixie"}
PACKAGES = ("rabbitmq-server", "postgresql", "ca-certificates", "libheif1", "libde265-0")

_KEYS = Path("/usr/share/keyrings/debian-archive-keyring.gpg")
_SETTINGS = """\
Dir::State "{root}/state";
Dir::State::status "{root}/status";
Dir::Cache "{root}/cache";
Dir::Etc::SourceList "{root}/sources.list";
Dir::Etc::SourceParts "/dev/null";
Dir::Etc::Preferences "/dev/null";
Dir::Etc::PreferencesParts "/dev/null";
APT::Architecture "{architecture}";
APT::Architectures {{ "{architecture}"; }};
APT::Sandbox::User "root";
APT::Update::Post-Invoke "";
Acquire::Languages "none";
"""


def fetch(bundle: Bundle, version: str) -> str:
    """Fetch the packages for one version of Debian into the folder `debian-<version>`."""
    if bundle.architecture == "loong64":
        raise NotFetched(f"Debian {version} does not exist for loong64")
    target = bundle.folder / f"debian-{version}"
    with tempfile.TemporaryDirectory() as temporary:
        root = Path(temporary)
        for folder in ("state/lists/partial", "cache/archives/partial"):
            (root / folder).mkdir(parents=True)
        (root / "status").touch()
        (root / "sources.list").write_text(_sources(RELEASES[version]))
        (root / "apt.conf").write_text(_SETTINGS.format(root=root, architecture=bundle.architecture))
        own = {"APT_CONFIG": str(root / "apt.conf"), "DEBIAN_FRONTEND": "noninteractive"}
        run("apt-get", "--quiet", "--error-on=any", "update", extra_environment=own)
        how = ("--quiet", "--yes", "--no-install-recommends", "--download-only")
        run("apt-get", *how, "install", *PACKAGES, extra_environment=own)
        target.mkdir()
        for file in sorted((root / "cache/archives").glob("*.deb")):
            # a package's epoch is written with %3a, which apt would read as a colon
            shutil.copyfile(file, target / file.name.replace("%3a", "."))
    packages = sorted(target.glob("*.deb"))
    (target / "Packages.xz").write_bytes(lzma.compress("\n".join(map(_described, packages)).encode()))
    return f"{len(packages)} packages"


def _sources(codename: str) -> str:
    """Return apt's sources for the Debian release `codename`. They are this machine's official Debian sources, with the
    name of the release replaced. Sources of other publishers are left out: they may use the same names for releases,
    but are not signed with Debian's keys."""
    try:
        here = platform.freedesktop_os_release()
    except OSError:
        here = {}
    own = here.get("VERSION_CODENAME", "")
    if here.get("ID") != "debian" or not own or not _KEYS.exists():
        raise NotFetched("only a machine with Debian can fetch Debian's packages")
    shown = "$(REPO_URI) $(RELEASE) $(COMPONENT) $(ORIGIN)"
    output = run("apt-get", "indextargets", "--format", shown, "Created-By: Packages")
    rows = [line.split(maxsplit=3) for line in output.splitlines()]
    lines = {
        f"deb [signed-by={_KEYS}] {url} {release.replace(own, codename, 1)} {component}"
        for url, release, component, *origin in rows
        if release.startswith(own) and component == "main" and origin == ["Debian"]
    }
    if not lines:
        raise NotFetched("apt knows no mirror of Debian; `apt-get update` may help")
    return "\n".join(sorted(lines)) + "\n"


def _described(package: Path) -> str:
    """Return the entry of a package in apt's list of packages."""
    digest = hashlib.sha256(package.read_bytes()).hexdigest()
    control = run("dpkg-deb", "--field", package).rstrip()
    return f"{control}\nFilename: ./{package.name}\nSize: {package.stat().st_size}\nSHA256: {digest}\n"
