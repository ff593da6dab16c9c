"""Compiles a template so that it renders the same page faster.

docs/develop/pages.md#rendering-speed says how to measure a change.
"""

from __future__ import annotations

from collections.abc import Iterator
from io import StringIO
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

    def visit_Template(self, node: nodes.Template, frame: Frame | None = None) -> None:  # noqa: N802 Jinja's name
        self.writeline(f"from {__name__} import HtmlMacro, as_html")
        super().visit_Template(node, frame)

    def macro_def(self, macro_ref: MacroRef, frame: Frame) -> None:
        """Jinja writes the expression `Macro(…)`. A prefix turns it into `HtmlMacro(…)`."""
        if _is_always_escaped(frame):
            self.write("Html")
        super().macro_def(macro_ref, frame)

    @optimizeconst
    def visit_Call(self, node: nodes.Call, frame: Frame, forward_caller: bool = False) -> None:  # noqa: N802
        """Jinja would first inspect the function for `pass_context` and its relatives, which takes longer than most
        macros. No function of our templates has one, and all templates are escaped alike."""
        self.write("(")
        self.visit(node.node, frame)
        self.write(")(")
        self.write(self._format_arguments(node, frame, forward_caller))
        self.write(")")

    def _format_arguments(self, node: nodes.Call, frame: Frame, forward_caller: bool) -> str:
        extra = {}
        if forward_caller:
            extra["caller"] = "caller"
        template_code = self.stream
        arguments = self.stream = StringIO()
        self.signature(node, frame, extra)
        self.stream = template_code
        # Jinja writes a comma before each argument, because its own first one is the function
        return arguments.getvalue().removeprefix(", ")

    def _output_child_pre(self, node: nodes.Expr, frame: Frame, finalize: Any) -> None:
        if _is_always_escaped(frame) and finalize.src is None:
            self.write("as_html(")
        else:
            super()._output_child_pre(node, frame, finalize)


def _is_always_escaped(frame: Frame) -> bool:
    return frame.eval_ctx.autoescape and not frame.eval_ctx.volatile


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
