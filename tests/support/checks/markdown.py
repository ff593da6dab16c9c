"""Finds the repository's files, and the links and code blocks in Markdown."""

from __future__ import annotations

import re
import subprocess

from tests.support.repository import ROOT

FENCED = re.compile(r"^( *)```.*?^\1```", re.DOTALL | re.MULTILINE)
LINK = re.compile(r"\]\(([^)\s]+)\)")

MOVED_PAGES = (
    "docs/backup.md",
    "docs/broker.md",
    "docs/case-system.md",
    "docs/departments-javascript.md",
    "docs/departments.md",
    "docs/install.md",
    "docs/keys.md",
    "docs/monitoring.md",
    "docs/operations.md",
    "docs/planning.md",
    "docs/runbook.md",
    "docs/time-limits.md",
)
"""Stubs at the paths that released versions print. Each links to the page's new location."""


def files(*patterns: str) -> list[str]:
    listed = subprocess.run(["git", "ls-files", *patterns], cwd=ROOT, capture_output=True, text=True, check=True)
    return [name for name in listed.stdout.splitlines() if (ROOT / name).is_file()]
