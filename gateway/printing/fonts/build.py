"""`python -m gateway.printing.fonts.build` puts the fonts that documents embed into `fonts/build/`.

They come from npm, in the versions of the lock file beside this module. The repository does not have them, because they
are 73 MB of other people's files. Rare characters are in 62 small files, and a document loads only those that it needs.

PyPI has no well-kept package of these fonts, and Debian's package needs root.
"""

from __future__ import annotations

import shutil
import subprocess
import sys
from pathlib import Path

from gateway.printing.fonts import FONTS as BUILD
from gateway.styles.build import INSTALL
from gateway.styles.node import node, npm

HERE = Path(__file__).parent
MODULES = HERE / "node_modules"
OTHER_SCRIPTS = {
    "noto-sans-arabic": "NotoSansArabic",
    "noto-sans-kr": "NotoSansKR",
    "noto-sans-mongolian": "NotoSansMongolian",
    "noto-sans-yi": "NotoSansYi",
    "noto-serif-tibetan": "NotoSerifTibetan",
}
"""Fonts for the scripts, besides Chinese, in which people in China write their names. Uyghurs, Kazakhs, Koreans,
Mongols, Yi and Tibetans use them."""
FONTS = (
    *(
        f"noto-sans-{script}/{weight}/NotoSans{script.upper()}_{weight}.ttf"
        for script in ("sc", "tc")
        for weight in ("400Regular", "700Bold")
    ),
    *(f"{package}/400Regular/{name}_400Regular.ttf" for package, name in OTHER_SCRIPTS.items()),
)
RARE = "HanaMinB.CJK-Unified-Ideographs-Extension-*.woff2"
"""The files of the font for rare characters of GB 18030-2022, which the other fonts lack (9.2, implementation level
3)."""
NOTICES = {
    MODULES / "@expo-google-fonts" / "noto-sans-sc" / "LICENSE_FONT": "OFL.txt",
    **{MODULES / "@expo-google-fonts" / each / "LICENSE_FONT": f"{each}.txt" for each in OTHER_SCRIPTS},
    MODULES / "hanamin" / "LICENSE": "hanamin.txt",
    HERE / "hanazono.txt": "hanazono.txt",
}
TIMEOUT_SECONDS = 300


def is_current() -> bool:
    lock_file = HERE / "package-lock.json"
    built = [BUILD / name for name in (*(Path(font).name for font in FONTS), *NOTICES.values())]
    return all(font.exists() and font.stat().st_mtime >= lock_file.stat().st_mtime for font in built)


def main() -> None:
    if is_current():
        return
    _run([*npm(), *INSTALL])
    # a running gateway takes the folder as soon as it exists, so it is filled elsewhere
    staging = MODULES / "build"
    staging.mkdir(exist_ok=True)
    packages = MODULES / "@expo-google-fonts"
    for font in FONTS:
        # do not copy the original's time: a font that is older than the lock file would be installed again
        shutil.copyfile(packages / font, staging / Path(font).name)
    _run([*node(), "unpack.js", str(staging), *map(str, sorted((MODULES / "hanamin").glob(RARE)))])
    for notice, name in NOTICES.items():
        shutil.copyfile(notice, staging / name)
    shutil.rmtree(BUILD, ignore_errors=True)
    staging.rename(BUILD)
    # the packages contain unused weights, which take four times as much space
    shutil.rmtree(MODULES)


def _run(command: list[str]) -> None:
    result = subprocess.run(command, cwd=HERE, capture_output=True, text=True, timeout=TIMEOUT_SECONDS, check=False)
    if result.returncode:
        sys.exit(f"fonts: `{' '.join(command[:3])}` failed\n{result.stderr[-2000:]}")


if __name__ == "__main__":
    main()
