"""Keeps compiled templates on disk, so that the first pages after a restart do not wait for the compiler.

An entry is found by all that it was compiled from, so a change needs no clean-up. Like Python's bytecode, it is in
`__pycache__`, if that is writable.
"""

from __future__ import annotations

import hashlib
from contextlib import suppress
from pathlib import Path
from pickle import UnpicklingError

import jinja2
from jinja2.bccache import Bucket

from gateway.i18n import Catalogue

_WEB = Path(__file__).parent
_COMPILER = (_WEB.parent / "i18n.py", _WEB / "templates.py", _WEB / "template_optimizer.py")
# read at the start, because the files may change while this process runs
_COMPILER_DIGEST = hashlib.sha256(b"".join(file.read_bytes() for file in _COMPILER)).hexdigest()


class TemplateCache(jinja2.FileSystemBytecodeCache):
    """The cache of one language. It has one file for each template, which Jinja replaces atomically."""

    def __init__(self, translate: Catalogue, folder: Path = _WEB / "__pycache__" / "templates") -> None:
        super().__init__(str(folder), f"{translate.language}-%s.cache")
        self._translate = translate

    def get_bucket(self, environment: jinja2.Environment, name: str, filename: str | None, source: str) -> Bucket:
        # Jinja's own checksum covers only the source, without what our extensions put into it
        source = environment.preprocess(source, name, filename)
        inputs = jinja2.__version__ + _COMPILER_DIGEST + self._translate.digest + source
        return super().get_bucket(environment, name, filename, inputs)

    def load_bytecode(self, bucket: Bucket) -> None:
        with suppress(OSError, EOFError, UnpicklingError):
            super().load_bytecode(bucket)

    def dump_bytecode(self, bucket: Bucket) -> None:
        with suppress(OSError):
            Path(self.directory).mkdir(parents=True, exist_ok=True)
            super().dump_bytecode(bucket)
