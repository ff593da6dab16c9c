"""An RPC that only delegates to a use case is one line of its service (`chassis.runtime.rpc_delegation`)."""

from __future__ import annotations

import ast
import importlib
import inspect
from contextlib import contextmanager
from types import SimpleNamespace

import pytest

from chassis.runtime.rpc_delegation import RpcWith
from tests.support.repository import ROOT, find_files

CONTEXTS = ("{opened}", "self._provider({opened})", "self._call()")
"""What a use case takes first, and one line can give it. `{opened}` is the variable of a `with` statement."""

LONG = """
class Texts:
    @rpc
    def get_text(self, id):
        with self.transaction() as tx:
            return queries.get_text(tx, id)

    @rpc
    def list_texts(self, q=None):
        with self.transaction() as tx:
            return queries.list_texts(tx, q or "")
"""


def pass_through_methods(source, names):
    """List the RPC methods that open a context, and then give a use case this and their own parameters.

    `names` are those of the module. If the use case has more parameters, the method hides them from callers, and so it
    does something.
    """
    methods = [each for each in ast.walk(ast.parse(source)) if isinstance(each, ast.FunctionDef)]
    for method in methods:
        if any(ast.unparse(mark) == "rpc" for mark in method.decorator_list) and (call := _only_call(method)):
            own = [each.arg for each in (*method.args.args, *method.args.kwonlyargs)][1:]
            given = [ast.unparse(each) for each in (*call.args[1:], *(named.value for named in call.keywords))]
            if sorted(given) == sorted(own):
                use_case = eval(ast.unparse(call.func), dict(names))  # noqa: S307 our own source
                if len(inspect.signature(use_case).parameters) == len(own) + 1:
                    yield method.name


def _only_call(method):
    """Return the call of the use case, if the method does nothing else."""
    body = method.body[1:] if ast.get_docstring(method) else method.body
    opened = None
    if len(body) == 1 and isinstance(body[0], ast.With) and len(body[0].items) == 1:
        opening, body = body[0].items[0], body[0].body
        opened = opening.optional_vars and ast.unparse(opening.optional_vars)
        if getattr(opening.context_expr, "args", ()) or getattr(opening.context_expr, "keywords", ()):
            return None
    call = body[0].value if len(body) == 1 and isinstance(body[0], ast.Return | ast.Expr) else None
    contexts = [each.format(opened=opened) for each in CONTEXTS]
    return call if isinstance(call, ast.Call) and call.args and ast.unparse(call.args[0]) in contexts else None


def test_pass_through_rpcs_use_the_shortcut():
    found = {}
    for file in find_files("services", "service.py"):
        module = importlib.import_module(".".join(file.relative_to(ROOT).with_suffix("").parts))
        found[str(file.relative_to(ROOT))] = list(pass_through_methods(file.read_text(), vars(module)))
    assert {file: methods for file, methods in found.items() if methods} == {}


def test_pass_through_method_is_detected():
    queries = SimpleNamespace(get_text=lambda tx, text_id: None, list_texts=lambda tx, q: None)
    assert list(pass_through_methods(LONG, {"queries": queries})) == ["get_text"]
    queries.get_text = lambda tx, text_id, is_counted=False: None
    assert list(pass_through_methods(LONG, {"queries": queries})) == []


def test_shortcut_opens_the_context_and_has_the_signature_of_the_use_case():
    seen = []

    class Service:
        @contextmanager
        def transaction(self):
            yield "tx"
            seen.append("committed")

    def get_text(tx, text_id, language="en"):
        seen.append((tx, text_id, language))
        return text_id

    Service.get_text = RpcWith(Service.transaction)(get_text)
    assert Service().get_text("greeting", language="zh-Hans") == "greeting"
    assert seen == [("tx", "greeting", "zh-Hans"), "committed"]
    with pytest.raises(TypeError):
        inspect.signature(Service.get_text).bind(None, "greeting", "en", "more")
