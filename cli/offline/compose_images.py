"""Fetches what Docker Compose needs: the images of all services, and the files beside `docker-compose.yml`.

Docker fetches the images, with its own mirrors and passwords, and builds that of the platform.
"""

from __future__ import annotations

import re
import shutil
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path

from cli.offline.fetch_helpers import Bundle, NotFetched, run
from onehall.contracts.release import UNKNOWN, commit

FILES = (
    *("docker-compose.yml", ".env.example", "deploy/compose", "deploy/prometheus", "deploy/grafana"),
    # the scripts for backup and restore read these
    *("cli/local/named_files.sql", "cli/local/needed_keys.sql"),
    # Kubernetes runs the same image. Other folders there are operators' overlays
    *("deploy/k8s/base", "deploy/k8s/overlay", "deploy/k8s/examples"),
    *("deploy/k8s/secrets.yaml", "deploy/k8s/upgrade.sh"),
)
OURS = "onehall:local"
SCANNER = "clamav/clamav-debian"

BROKERS = ("rabbitmq:4.1-management", "rabbitmq:4.2-management", "rabbitmq:4.3-management")
"""What `ONEHALL_RABBITMQ_IMAGE` may name: each series through which existing data must pass, and the newest."""

_IMAGE = re.compile(r"^( +image: )([\w./-]+:[\w.-]+)(@sha256:[0-9a-f]{64})?$", re.MULTILINE)


def fetch(bundle: Bundle) -> str:
    """Fetch the images, the newest virus signatures and the files of Compose into the folder `compose`."""
    target = bundle.folder / "compose"
    (target / "images").mkdir(parents=True)
    described = (bundle.checkout / "docker-compose.yml").read_text()
    platform = ("--platform", f"linux/{bundle.architecture}")
    known = () if commit() == UNKNOWN else ("--build-arg", f"COMMIT={commit()}")
    images = {found[2]: found[3] or "" for found in _IMAGE.finditer(described)} | dict.fromkeys(BROKERS, "")
    with _restoring_tags((OURS, *images)):
        run("docker", "build", *platform, *known, "--tag", OURS, bundle.checkout)
        for tag, digest in images.items():
            run("docker", "pull", *platform, f"{tag}{digest}")
            if digest:
                run("docker", "tag", f"{tag}{digest}", tag)
        for tag in (OURS, *images):
            run("docker", "save", "--output", target / "images" / f"{re.sub('[/:]', '-', tag)}.tar", tag)
    _copy_files(bundle.checkout, target / "files", described)
    return f"{len(images) + 1} images; {_signatures(target / 'signatures', next(filter(_is_scanner, images)))}"


@contextmanager
def _restoring_tags(tags: Iterable[str]) -> Iterator[None]:
    """After the block, point each tag back to the image that it named before, because a platform on this machine may
    use these tags."""
    previous = {tag: _image(tag) for tag in tags}
    try:
        yield
    finally:
        for tag, image in previous.items():
            if image:
                run("docker", "tag", image, tag)


def _image(tag: str) -> str:
    try:
        return run("docker", "image", "inspect", "--format", "{{.Id}}", tag).strip()
    except NotFetched:
        return ""


def _is_scanner(tag: str) -> bool:
    return tag.partition(":")[0] == SCANNER


def _copy_files(checkout: Path, target: Path, described: str) -> None:
    """Copy the files of Compose, except those that operators have added to the checkout for their own platform.

    The copy of `docker-compose.yml` names images by tag only, because an image that is loaded from a file has no
    digest. It also never builds the platform's image.
    """
    for name in FILES:
        if (checkout / name).is_dir():
            shutil.copytree(checkout / name, target / name, ignore=shutil.ignore_patterns("__pycache__", "own"))
        else:
            (target / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(checkout / name, target / name)
    (target / "deploy/compose/own").mkdir()
    (target / "docker-compose.yml").write_text(_IMAGE.sub(r"\1\2", described).replace("\n    build: .\n", "\n"))


def _signatures(folder: Path, scanner: str) -> str:
    """Fetch the newest virus signatures with `freshclam` from the scanner's image."""
    folder.mkdir()
    folder.chmod(0o777)  # freshclam is another user in its container
    try:
        mounted = f"{folder}:/var/lib/clamav"
        run("docker", "run", "--rm", "--volume", mounted, "--entrypoint", "freshclam", scanner, "--stdout")
    except NotFetched as error:
        return f"the newest virus signatures are missing, so there are only those of the image {scanner}: {error}"
    finally:
        folder.chmod(0o755)
    return "virus signatures"
