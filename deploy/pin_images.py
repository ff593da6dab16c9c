"""Pins third-party images in `docker-compose.yml` and the Dockerfiles by digest: `make pin`.

A tag can be given to another image at any time, a digest cannot. The tags stay, and say which version to look for when
this runs again. Docker asks the registries, with its own mirrors and passwords.

The broker's image in `.env.example` is not pinned: operators copy it once, and would never get a patch.
"""

from __future__ import annotations

import json
import re
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

FILES = ("docker-compose.yml", "Dockerfile", "deploy/demo/Dockerfile")

_IMAGE = re.compile(
    r"^(?P<before> +image: |ARG BASE=)(?P<tag>(?!onehall:)[\w./-]+:[\w.-]+)(?P<digest>@sha256:[0-9a-f]{64})?$",
    re.MULTILINE,
)
_DIGEST = re.compile(r"sha256:[0-9a-f]{64}")
_SECONDS = 60


class DigestUnavailable(Exception):
    """An image registry has not returned a digest. The argument says why."""


def fetch_digest(tag: str) -> str:
    """Return the digest that an image's tag has now. Raise `DigestUnavailable`."""
    command = ["docker", "buildx", "imagetools", "inspect", "--format", "{{json .Manifest}}", tag]
    try:
        done = subprocess.run(command, capture_output=True, text=True, timeout=_SECONDS, check=True)
        found = str(json.loads(done.stdout)["digest"])
    except FileNotFoundError:
        raise DigestUnavailable("this needs the program docker") from None
    except subprocess.TimeoutExpired:
        raise DigestUnavailable(f"{tag}: no answer within {_SECONDS} s") from None
    except subprocess.CalledProcessError as error:
        raise DigestUnavailable(f"{tag}: {error.stderr.strip()}") from None
    except ValueError, KeyError, TypeError:
        raise DigestUnavailable(f"{tag}: docker has answered without a digest") from None
    if not _DIGEST.fullmatch(found):
        raise DigestUnavailable(f"{tag}: {found} is no digest")
    return found


def pin(root: Path, digest_of: Callable[[str], str] = fetch_digest) -> dict[str, str]:
    """Write the current digest behind every tag. Return the digests that are new, by their tags. If one of them is not
    known, raise `DigestUnavailable` and change nothing."""
    texts = {root / name: (root / name).read_text() for name in FILES}
    images = {found["tag"]: found["digest"] for text in texts.values() for found in _IMAGE.finditer(text)}
    digests = {tag: digest_of(tag) for tag in images}
    for path, text in texts.items():
        path.write_text(_IMAGE.sub(lambda found: f"{found['before']}{found['tag']}@{digests[found['tag']]}", text))
    return {tag: digest for tag, digest in digests.items() if images[tag] != f"@{digest}"}


def main() -> int:
    try:
        changed = pin(Path(__file__).resolve().parents[1])
    except DigestUnavailable as error:
        sys.stderr.write(f"Nothing was changed: {error}\n")
        return 1
    for tag, digest in changed.items():
        sys.stdout.write(f"{tag} is {digest}\n")
    sys.stdout.write("Test them, and commit the change.\n" if changed else "All images are the newest of their tags.\n")
    return 0


if __name__ == "__main__":
    sys.exit(main())
