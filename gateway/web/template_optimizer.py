"""Compiles a template so that it renders the same page faster.

docs/develop/pages.md#rendering-speed says how to measure a change.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from jinja2 import nodes
from jinja2.compiler import CodeGenerator, Frame, MacroRef, optimizeconst
from jinja2.runtime import Macro
from jinja2.visitor import NodeTransformer
from markupsafe import Markup, _escape_inner, escape  # type: ignore[attr-defined]


def as_html(value: object) -> str:
    """Escape a value as `markupsafe.escape` does. Output is only joined, so it need not be copied into a `Markup`."""
    if type(value) is str:
        return _escape_inner(value)
    if type(value) is Markup:
        return value
    return escape(value)


class HtmlMacro(Macro):
    """A macro whose output is always HTML, which spares `Markup` its checks."""

    def _invoke(self, arguments: list[Any], autoescape: bool) -> str:
        return str.__new__(Markup, self._func(*arguments))


class DirectCodeGenerator(CodeGenerator):
    """Generates Python that calls functions and macros directly, and escapes output with `as_html`."""

    _is_before_arguments = False

    def visit_Template(self, node: nodes.Template, frame: Frame | None = None) -> None:  # noqa: N802 Jinja's name
        self.writeline(f"from {__name__} import HtmlMacro, as_html")
        super().visit_Template(node, frame)

    def macro_def(self, macro_ref: MacroRef, frame: Frame) -> None:
        if frame.eval_ctx.autoescape and not frame.eval_ctx.volatile:
            # Jinja goes on with `Macro(…)`
            self.write("Html")
        super().macro_def(macro_ref, frame)

    @optimizeconst
    def visit_Call(self, node: nodes.Call, frame: Frame, forward_caller: bool = False) -> None:  # noqa: N802
        """Jinja would first inspect the function for `pass_context` and its relatives, which takes longer than most
        macros. No function of our templates has one, and all templates are escaped alike."""
        self.write("(")
        self.visit(node.node, frame)
        self.write(")(")
        self._is_before_arguments = True
        self.signature(node, frame, {"caller": "caller"} if forward_caller else None)
        self.write(")")

    def write(self, x: str) -> None:
        # Jinja writes a comma before each argument, because its own first one is the function
        if self._is_before_arguments:
            self._is_before_arguments = False
            x = x.removeprefix(", ")
        super().write(x)

    def _output_child_pre(self, node: nodes.Expr, frame: Frame, finalize: Any) -> None:
        if frame.eval_ctx.autoescape and not frame.eval_ctx.volatile and finalize.src is None:
            self.write("as_html(")
        else:
            super()._output_child_pre(node, frame, finalize)


class ConditionalOutput(NodeTransformer):
    """Turns `{{ "text" if condition }}` into `{% if condition %}text{% endif %}`.

    Jinja escapes the value of such an expression at every request, and creates an `Undefined` if the condition is
    false. Literal text in a statement is escaped once, at compile time. The components have many of these.
    """

    def visit_Output(self, node: nodes.Output) -> list[nodes.Node]:  # noqa: N802 Jinja's name
        return list(_split_output(node.nodes))


def _split_output(expressions: list[nodes.Expr]) -> Iterator[nodes.Node]:
    plain: list[nodes.Expr] = []
    for expression in expressions:
        if not isinstance(expression, nodes.CondExpr):
            plain.append(expression)
            continue
        if plain:
            yield nodes.Output(plain, lineno=plain[0].lineno)
            plain = []
        then = list(_split_output([expression.expr1]))
        otherwise = list(_split_output([expression.expr2])) if expression.expr2 else []
        yield nodes.If(expression.test, then, [], otherwise, lineno=expression.lineno)
    if plain:
        yield nodes.Output(plain, lineno=plain[0].lineno)
