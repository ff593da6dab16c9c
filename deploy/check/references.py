"""`python -m deploy.check.references` finds names in comments, docstrings and docs that no longer exist.

It compares words, and imports nothing. A name passes if any reading of it exists, so it rather misses a stale name than
reports a good one. It checks paths and dotted names, and in Python also single names in backticks and the parameters
that a docstring describes.
"""

from __future__ import annotations

import ast
import gc
import os
import re
import sys
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Final

NOT_OURS: Final = (
    # of standards and other programs
    *("enquire_link", "message_payload", "message_state", "receipted_message_id", "fpt", "tmap", "up_pro_"),
    *("elements.item", "navigator.", "gateway.envoyproxy.io", "gateway.networking.k8s.io"),
    *("SSLSocket.", "pg_trgm", "ru_maxrss", "scmp_arg_cmp", "snsapi_userinfo", "trio"),
    # examples, and names that are made at run time
    *("NNNN_", "a.0.b", "invoices.number", "link1_url", "minio.files.svc", "root.pem"),
    *("gateway/pages/halls/waiting_now", "gateway/pages/halls/templates/waiting_now"),
)
"""The beginnings of names that look like ours, but are not in the code."""

_UNTRACKED_FOLDERS: Final = {"__pycache__", "build", "node_modules", "own", "var"}
_SKIPPED: Final = (
    "CHANGELOG",
    "docs/zh-Hans/CHANGELOG.md",
    "tests/released/",
    "tests/contract/released/",
    "tests/unit/deploy/test_references.py",
)
"""These have old names on purpose."""
_DEVELOPER_DOCS: Final = ("CONTRIBUTING.md", "docs/develop/")

_HASH_COMMENT: Final = re.compile(r"# .*")
_SLASH_COMMENT: Final = re.compile(r"(?:^|(?<= ))(?:// .*|/\*(?s:.*?)\*/)", re.MULTILINE)
_PROSE: Final = {
    ".md": re.compile(r".+", re.DOTALL),
    ".html": re.compile(r"\{#.*?#\}", re.DOTALL),
    **dict.fromkeys((".js", ".mjs", ".mts", ".scss", ".typ"), _SLASH_COMMENT),
    **dict.fromkeys(
        ("", ".conf", ".in", ".json", ".po", ".py", ".sh", ".sql", ".toml", ".yaml", ".yml"), _HASH_COMMENT
    ),
}
_SOURCE_SUFFIXES: Final = (".py", ".html", ".scss", ".po", ".typ")
"""Files of other types may be the reader's own, such as `items/permit.yaml`."""

_WORD: Final = re.compile(r"\w+", re.ASCII)
_DOTTED: Final = re.compile(r"\b[a-zA-Z_]\w*(?:\.\w+)+", re.ASCII)
_JAVASCRIPT_MEMBER: Final = re.compile(r"\.[a-z]+[A-Z]")
_TOKEN: Final = re.compile(r"[\w.]+", re.ASCII)
_CLASS_OR_TABLE: Final = re.compile(r"\n(?:class|CREATE TABLE) (\w+)")
_IMPORT: Final = re.compile(r"\n(?:from|import) (\w+)")
_UNTYPED: Final = re.compile(r"\b(?:Any|Row|object)\b|^dict")

_QUOTED: Final = re.compile(r"`(?P<name>\w[\w./-]*)(?:\([^`]*\))?`", re.ASCII)
_UNQUOTED: Final = re.compile(r"(?<![\w./:@`-])(?P<name>(?P<root>[a-z]+)[./][\w./-]*+)(?![*<{…])", re.ASCII)
_SUBJECT: Final = re.compile(r'(?:"""|\.\s+)`([a-z_]+)`\s+(?:is|are|has|have|says?|marks?|names?|maps?)\s')

Function = ast.FunctionDef | ast.AsyncFunctionDef


@dataclass(frozen=True, slots=True)
class Prose:
    """A comment, a docstring, or a page of the docs."""

    path: str
    line: int
    text: str
    unknown_parameters: frozenset[str] = frozenset()


@dataclass(slots=True)
class Names:
    """What exists. Paths and modules are also listed by their endings, because a text may leave out the beginning."""

    roots: set[str] = field(default_factory=set)
    paths: set[str] = field(default_factory=set)
    scopes: defaultdict[str, list[set[str]]] = field(default_factory=lambda: defaultdict(list))
    """The words in the files that define a module, class or table of this name."""
    words: set[str] = field(default_factory=set)
    words_by_file: dict[str, set[str]] = field(default_factory=dict)
    libraries: set[str] = field(default_factory=lambda: set(sys.stdlib_module_names))
    expressions: set[str] = field(default_factory=set)
    """Dotted names in the code, such as attributes and the types of events."""

    def add(self, path: str, code: str) -> None:
        parts = path.split("/")
        if len(parts) > 1:
            self.roots.add(parts[0])
        self.paths.update(_join_runs(parts, "/"))
        if path.endswith(".html"):
            # Jinja names a feature's template without this folder
            self.paths.update(_join_runs([part for part in parts if part != "templates"], "/"))
        tokens = set(_TOKEN.findall(code))
        words = set(_WORD.findall(" ".join(tokens)))
        self.words |= words
        self.words_by_file[path] = words
        for token in tokens - words - self.expressions:
            self.expressions.update(_join_runs(token.split("."), "."))
        for name in _CLASS_OR_TABLE.findall(code):
            self.scopes[name].append(words)
        if path.endswith(".py"):
            module = path.removesuffix(".py").removesuffix("/__init__").split("/")
            for start in range(len(module)):
                self.scopes[".".join(module[start:])].append(words)
            self.libraries.update(_IMPORT.findall(code))

    def is_stale(self, name: str) -> bool:
        if name in self.paths:
            return False
        if "/" in name or name.endswith(_SOURCE_SUFFIXES):
            return self._is_our_path(name)
        if not _DOTTED.fullmatch(name) or _JAVASCRIPT_MEMBER.search(name) or Path(name).suffix in _PROSE:
            return False
        return not (name in self.expressions or name.replace(".", "/") in self.paths or self._is_defined(name))

    def is_local_attribute(self, name: str, path: str) -> bool:
        """Whether the name may be an attribute of a variable in this file."""
        variable, _, attribute = name.partition(".")
        is_variable = variable in self.words_by_file[path] and variable not in self.scopes
        return is_variable and attribute in self.words_by_file[path] and not name.endswith(_SOURCE_SUFFIXES)

    def is_word(self, name: str) -> bool:
        return name in self.words or name in self.scopes or name in self.libraries

    def _is_our_path(self, name: str) -> bool:
        parts = name.split("/")
        if _UNTRACKED_FOLDERS.intersection(parts):
            return False
        return parts[0] in self.roots or name.endswith(_SOURCE_SUFFIXES)

    def _is_defined(self, name: str) -> bool:
        """Whether the name is a module, or begins with a module, class or table whose file has the other words."""
        parts = name.split(".")
        for end in range(1, len(parts) + 1):
            for words in self.scopes.get(".".join(parts[:end]), ()):
                if words.issuperset(parts[end:]):
                    return True
        if parts[0] in self.scopes:
            return False
        is_foreign_class = name[0].isupper() and parts[0] in self.words
        return is_foreign_class or parts[0] in self.libraries


def _join_runs(parts: Sequence[str], separator: str) -> Iterator[str]:
    for end in range(1, len(parts) + 1):
        for start in range(end):
            yield separator.join(parts[start:end])


def _docstrings(scope: ast.Module | ast.ClassDef | Function) -> Iterator[tuple[ast.Expr, ast.AST]]:
    for statement in scope.body:
        match statement:
            case ast.Expr(value=ast.Constant(value=str())):
                yield statement, scope
            case ast.ClassDef() | ast.FunctionDef() | ast.AsyncFunctionDef():
                yield from _docstrings(statement)


def _unknown_parameters(function: ast.AST, docstring: str) -> frozenset[str]:
    """Return the names with which sentences begin as if they were parameters, though the function does not use them."""
    subjects = set(_SUBJECT.findall(docstring))
    # the docstring of a route or a command describes the fields of its request
    if not subjects or not isinstance(function, Function) or function.decorator_list:
        return frozenset()
    parameters = {node.arg for node in ast.walk(function.args) if isinstance(node, ast.arg)}
    signature = " ".join(ast.unparse(node) for node in (function.returns, function.args) if node)
    # these describe a result, or the keys of a dictionary
    if parameters.isdisjoint(_QUOTED.findall(docstring)) or _UNTYPED.search(signature):
        return frozenset()
    variables = {node.id for node in ast.walk(function) if isinstance(node, ast.Name)}
    return frozenset(subjects - parameters - variables)


def _split(path: str, source: str) -> tuple[str, list[Prose]]:
    """Separate a file into its code and its prose."""
    prose = []
    if path.endswith(".py"):
        lines = source.split("\n")
        for docstring, scope in _docstrings(ast.parse(source, path)):
            span = slice(docstring.lineno - 1, docstring.end_lineno)
            text = "\n".join(lines[span])
            prose.append(Prose(path, docstring.lineno, text, _unknown_parameters(scope, text)))
            lines[span] = [""] * len(lines[span])
        source = "\n".join(lines)
    pattern = _PROSE.get(Path(path).suffix, _HASH_COMMENT)
    for found in pattern.finditer(source):
        line = source.count("\n", 0, found.start()) + 1
        prose.append(Prose(path, line, found[0]))
    return pattern.sub("", source), prose


def _check(prose: Prose, names: Names) -> Iterator[str]:
    is_manual = prose.path.endswith(".md") and not prose.path.startswith(_DEVELOPER_DOCS)
    unquoted = [found for found in _UNQUOTED.finditer(prose.text) if found["root"] in names.roots]
    for found in (*_QUOTED.finditer(prose.text), *unquoted):
        name = found["name"].rstrip("./")
        line = prose.line + prose.text.count("\n", 0, found.start())
        # in the manual, most names are keys of JSON or YAML, or settings of other programs
        is_key = is_manual and "/" not in name and name.partition(".")[0] not in names.roots
        if is_key or name.startswith(NOT_OURS) or names.is_local_attribute(name, prose.path):
            continue
        is_identifier = prose.path.endswith(".py") and name.isidentifier() and name.islower()
        if name in prose.unknown_parameters and f"services/{name}" not in names.paths:
            yield f"{prose.path}:{line}: `{name}` is no parameter"
        elif names.is_stale(name) or (is_identifier and not names.is_word(name)):
            yield f"{prose.path}:{line}: `{name}` does not exist"


def find_stale(files: Mapping[str, str]) -> list[str]:
    names = Names()
    texts = []
    for path, source in files.items():
        code, prose = _split(path, "" if path.startswith(_SKIPPED) else source)
        names.add(path, code)
        texts += prose
    return [finding for text in texts for finding in _check(text, names)]


def read_files(root: Path) -> dict[str, str]:
    """Return the text of each file by its path. It is empty for pictures and other data."""
    files = {}
    for folder, folders, names in os.walk(root):
        folders[:] = sorted(filter(_is_source_folder, folders))
        for name in sorted(names):
            file = Path(folder, name)
            is_text = file.suffix in _PROSE and file.is_file()
            files[file.relative_to(root).as_posix()] = file.read_text("utf-8", "replace") if is_text else ""
    return files


def _is_source_folder(name: str) -> bool:
    return name == ".ci" or not (name in _UNTRACKED_FOLDERS or name.startswith(".") or name.endswith(".egg-info"))


if __name__ == "__main__":
    # nothing here has cycles, and collecting would scan the growing index again and again
    gc.disable()
    if stale := find_stale(read_files(Path())):
        advice = "Write today's name. If it is not ours, add it to NOT_OURS in deploy/check/references.py."
        sys.exit("\n".join([*stale, advice]))
