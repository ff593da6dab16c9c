"""`python -m gateway.styles.build` compiles the pages' styles into `gateway/static/build/`, and adds scripts and icons
and illustrations from other projects."""

from __future__ import annotations

import gzip
import shutil
import subprocess
import sys
from contextlib import suppress
from pathlib import Path

from gateway.styles import icons_and_pictures
from gateway.styles.node import node, npm
from gateway.styles.phone_variant import to_phone_variant

HERE = Path(__file__).parent
MODULES = HERE / "node_modules"
BUILD = HERE.parent / "static" / "build"
SHEETS = (
    "onehall",
    "booking",
    "confirmation",
    "service",
    "filing",
    "staff",
    "staff-case",
    "signing",
    "counter",
    "kiosk",
    "board",
    "certificates",
    "records",
    "mending",
    "offer-list",
    "snippet",
    "item-preview",
    "statistics",
    "places",
    "report",
    "operator",
    "platform",
    "item-review",
    "online-forms",
    "item-editor",
    "developers",
    "tour",
)
"""The names of all style sheets. Every page loads the first one, and only some pages load the others."""
NOTICE = BUILD / "govuk-frontend.LICENSE.txt"
SCRIPTS = {
    "tus-js-client/dist/tus.min.js": "tus.min.js",
    "tus-js-client/LICENSE": "tus-js-client.LICENSE.txt",
    "qr/decode.js": "qr/decode.js",
    # the decoder imports this file
    "qr/index.js": "qr/index.js",
    "qr/LICENSE-MIT": "qr/LICENSE.txt",
}
"""Scripts from npm packages that pages load, with their licences. Each file is copied unchanged to the name on the
right."""
API_REFERENCE = BUILD / "scalar.js.gz"
"""Scalar, which draws the API's reference. It is compressed here, because the gateway would hold up all other requests
while it compressed 5 MB. The file is complete, so the lock file lists none of Scalar's 300 dependencies."""
API_REFERENCE_NOTICE = BUILD / "scalar.LICENSE.txt"

BODY_SIZE = "font-size:1.1875rem"
VARIABLE_BODY_SIZE = "font-size:var(--oh-body-size,1.1875rem)"
"""Staff pages have smaller body text. The type scale of govuk-frontend accepts only numbers, so the custom property is
put in after Sass has run."""

INSTALL = ("ci", "--ignore-scripts", "--no-audit", "--no-fund", "--loglevel=error")
COPYRIGHT = (
    "onehall.css contains parts of GOV.UK Frontend.\n\nCopyright (C) Crown Copyright (Government Digital Service)\n\n"
)
TIMEOUT_SECONDS = 600


def is_current() -> bool:
    sheets = [BUILD / f"{name}{variant}.css" for name in SHEETS for variant in ("", "-phone")]
    scripts = (API_REFERENCE, API_REFERENCE_NOTICE, *(BUILD / name for name in SCRIPTS.values()))
    others = (NOTICE, *scripts, *icons_and_pictures.files(BUILD))
    if not all(each.exists() for each in (*sheets, *others)):
        return False
    sources = (*HERE.glob("*.scss"), *HERE.glob("*.py"), HERE / "package-lock.json")
    oldest = min(sheet.stat().st_mtime for sheet in sheets)
    return oldest >= max(source.stat().st_mtime for source in sources)


def install() -> None:
    installed, lock_file = MODULES / ".package-lock.json", HERE / "package-lock.json"
    if not installed.exists() or installed.stat().st_mtime < lock_file.stat().st_mtime:
        _run([*npm(), *INSTALL])


def find_sass(modules: Path) -> list[str]:
    """Return the command for Sass. The native one is several times as fast, but does not run on every system."""
    for native in modules.glob("sass-embedded-*/dart-sass/sass"):
        with suppress(OSError, subprocess.CalledProcessError):
            subprocess.run([native, "--version"], capture_output=True, check=True)
            return [str(native)]
    return [*node(), str(modules / "sass" / "sass.js")]


def compile_style_sheets() -> None:
    BUILD.mkdir(parents=True, exist_ok=True)
    options = ["--no-source-map", "--style=compressed", "--quiet-deps", f"--load-path={MODULES}"]
    _run([*find_sass(MODULES), *options, *(f"{name}.scss:{BUILD / name}.css" for name in SHEETS)])
    for name in SHEETS:
        css = (BUILD / f"{name}.css").read_text("utf-8").replace(BODY_SIZE, VARIABLE_BODY_SIZE)
        (BUILD / f"{name}.css").write_text(css, "utf-8")
        (BUILD / f"{name}-phone.css").write_text(to_phone_variant(css), "utf-8")


def copy_notice() -> None:
    """Write the licence of GOV.UK Frontend beside the style sheet. The MIT licence requires its text with every copy,
    and since this package does not contain it, it is taken from another one."""
    NOTICE.write_text(COPYRIGHT + permission())


def permission() -> str:
    text = (MODULES / "immutable" / "LICENSE").read_text()
    return text[text.index("Permission is hereby granted") :]


def copy_scripts() -> None:
    for source, name in SCRIPTS.items():
        (BUILD / name).parent.mkdir(exist_ok=True)
        shutil.copyfile(MODULES / source, BUILD / name)
    scalar = MODULES / "@scalar/api-reference/dist/browser/standalone.js"
    API_REFERENCE.write_bytes(gzip.compress(scalar.read_bytes(), mtime=0))
    API_REFERENCE_NOTICE.write_text("Copyright (c) 2023-present Scalar\n\n" + permission())


def _run(command: list[str]) -> None:
    try:
        result = subprocess.run(command, cwd=HERE, capture_output=True, text=True, timeout=TIMEOUT_SECONDS, check=False)
    except subprocess.TimeoutExpired:
        sys.exit(f"styles: `{' '.join(command[-2:])}` was not ready after {TIMEOUT_SECONDS} s; is npm's registry slow?")
    if result.returncode:
        sys.exit(f"styles: `{' '.join(command[-2:])}` failed\n{result.stderr[-2000:]}")


def main() -> None:
    if is_current():
        return
    install()
    compile_style_sheets()
    copy_notice()
    copy_scripts()
    icons_and_pictures.draw(MODULES, BUILD)


if __name__ == "__main__":
    main()
