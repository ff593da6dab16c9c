"""Keeps the gateway's compiled templates on disk, for the other workers and for the next run.

Compiling them in three languages takes a third of the time of the tests of pages. An entry is found by all that it was
compiled from, so a change needs no clean-up.
"""

from __future__ import annotations

import hashlib
import inspect
from functools import cache
from pathlib import Path

import jinja2
from jinja2.bccache import Bucket

from gateway import i18n
from gateway.web import template_optimizer, templates
from tests.support.repository import find_files

FOLDER = Path(__file__).parent / "__pycache__" / "templates"


@cache
def _compiler_digest(language: str) -> str:
    """Return a hash of the code that compiles templates, and of the translations that it inlines."""
    code = [Path(inspect.getfile(module)) for module in (i18n, templates, template_optimizer)]
    files = (*code, *find_files(f"gateway/locales/{language}", "*.po"))
    return hashlib.sha256(b"".join(file.read_bytes() for file in files) + jinja2.__version__.encode()).hexdigest()


class TemplateCache(jinja2.FileSystemBytecodeCache):
    """The cache of one language. It has one file for each template, which Jinja replaces atomically."""

    def __init__(self, folder: Path, language: str) -> None:
        super().__init__(str(folder), f"{language}-%s.cache")
        self._language = language

    def get_bucket(self, environment: jinja2.Environment, name: str, filename: str | None, source: str) -> Bucket:
        # Jinja's own checksum covers only the source, without what our extensions put into it
        inputs = _compiler_digest(self._language) + environment.preprocess(source, name, filename)
        return super().get_bucket(environment, name, filename, inputs)

    def dump_bytecode(self, bucket: Bucket) -> None:
        Path(self.directory).mkdir(parents=True, exist_ok=True)
        super().dump_bytecode(bucket)


def cache_templates() -> None:
    for language, environment in templates.TEMPLATES.items():
        environment.bytecode_cache = TemplateCache(FOLDER, language)
