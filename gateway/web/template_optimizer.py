"""Rewrites the syntax tree of a template so that it renders the same page faster.

docs/develop/pages.md#rendering-speed says how to measure a change.
"""

from __future__ import annotations

from collections.abc import Iterator

from jinja2 import nodes
from jinja2.visitor import NodeTransformer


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
