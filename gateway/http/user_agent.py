"""Parses the `User-Agent` header into a browser name that a person recognises, such as `Firefox, Windows`.

The name is the brand and the system that the browser itself sends, so it proves nothing. It has no version, and its
brands are the same in every language.
"""

from __future__ import annotations

import re
from collections.abc import Mapping

MAX_READ = 512
"""How many characters of the header `User-Agent` are read."""

# the first match counts, since most browsers also call themselves Chrome or Safari
_BROWSERS = (
    ("WeChat", "MicroMessenger/"),
    ("Alipay", "AlipayClient/"),
    ("DingTalk", "DingTalk/"),
    ("QQ Browser", "M?QQBrowser/"),
    ("QQ", r"\bQQ/"),
    ("UC Browser", "UCBrowser/|UBrowser/"),
    ("Huawei Browser", "HuaweiBrowser/"),
    ("Mi Browser", "MiuiBrowser/"),
    ("Samsung Internet", "SamsungBrowser/"),
    ("Edge", "Edg(?:e|A|iOS)?/"),
    ("Opera", "OPR/|OPiOS/"),
    ("Firefox", "Firefox/|FxiOS/"),
    ("Chrome", "Chrome/|Chromium/|CriOS/"),
    ("Safari", r"Version/[\d.]+ .*Safari/"),
)
_SYSTEMS = (
    ("iPhone", r"\biPhone\b"),
    ("iPad", r"\biPad\b"),
    ("HarmonyOS", "OpenHarmony|HarmonyOS"),
    ("Android", "Android"),
    ("Windows", "Windows"),
    ("ChromeOS", r"\bCrOS\b"),
    ("macOS", "Macintosh"),
    ("Linux", "Linux"),
)


def name_of(user_agent: str | None) -> str | None:
    """Return the brand and the system of a browser, such as `Firefox, Windows`. Return `None` if we know neither."""
    text = (user_agent or "")[:MAX_READ]
    found = [_first(names, text) for names in (_BROWSERS, _SYSTEMS)]
    return ", ".join(name for name in found if name) or None


def is_browser(headers: Mapping[str, str]) -> bool:
    """Return whether a request comes from a browser, where somebody has pressed a button. The `User-Agent` of every
    browser begins with `Mozilla/`, and other clients send their own names."""
    return headers.get("user-agent", "").startswith("Mozilla/")


def can_save(user_agent: str | None) -> bool:
    """Return whether a browser can save files. WeChat's browser on Android does nothing when somebody opens a file."""
    text = (user_agent or "")[:MAX_READ]
    return "MicroMessenger/" not in text or re.search("Android|HarmonyOS", text) is None


def is_wechat(user_agent: str | None) -> bool:
    """Return whether this is WeChat's own browser. That of WeCom also calls itself `MicroMessenger`."""
    text = (user_agent or "")[:MAX_READ].lower()
    return "micromessenger/" in text and "wxwork" not in text


def _first(names: tuple[tuple[str, str], ...], text: str) -> str | None:
    return next((name for name, pattern in names if re.search(pattern, text)), None)
