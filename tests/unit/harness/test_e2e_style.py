"""Forbids the patterns that have made end-to-end tests flaky."""

from __future__ import annotations

import ast
from collections.abc import Callable, Iterator
from functools import cache

import pytest

from tests.support.repository import ROOT, find_files

Rule = Callable[[ast.Module], Iterator[ast.AST]]

READS_ONCE = {
    *("inner_text", "text_content", "all_inner_texts", "all_text_contents", "input_value", "get_attribute"),
    *("is_visible", "is_hidden", "is_checked", "is_enabled", "is_disabled"),
}
PAGE_METHODS = {"goto", "locator", "get_by_role", "get_by_text"}


def name_of(call: ast.Call) -> str:
    return call.func.attr if isinstance(call.func, ast.Attribute) else getattr(call.func, "id", "")


def calls_in(node: ast.AST) -> Iterator[ast.Call]:
    return (each for each in ast.walk(node) if isinstance(each, ast.Call))


def use_expect_instead_of_reading_the_page_once(module: ast.Module) -> Iterator[ast.AST]:
    """A script or a navigation may still change the page. `expect` waits for that, and `assert` does not."""
    methods = (call.func for call in calls_in(module) if name_of(call) in PAGE_METHODS)
    pages = {ast.unparse(method.value) for method in methods if isinstance(method, ast.Attribute)}
    for condition in (each.test for each in ast.walk(module) if isinstance(each, ast.Assert)):
        for node in ast.walk(condition):
            if isinstance(node, ast.Call):
                # `count` of a list or a string has an argument
                if name_of(node) in READS_ONCE or (name_of(node) == "count" and not node.args):
                    yield node
            elif isinstance(node, ast.Attribute) and node.attr == "url" and ast.unparse(node.value) in pages:
                yield node


def use_the_default_timeout_or_slow(module: ast.Module) -> Iterator[ast.AST]:
    """A wait that expects success must be long enough for a busy machine."""
    for call in calls_in(module):
        timeouts = [each.value for each in call.keywords if each.arg == "timeout"]
        if name_of(call) == "set_default_timeout":
            timeouts += call.args
        elif name_of(call) == "wait_until":
            timeouts += [*call.args[2:], *(each.value for each in call.keywords if each.arg == "seconds")]
        yield from (each for each in timeouts if "SLOW" not in ast.unparse(each))


def do_not_sleep_or_measure_time(module: ast.Module) -> Iterator[ast.AST]:
    """Speeds belong in `make bench`."""
    timing = {"sleep", "wait_for_timeout", "monotonic", "perf_counter"}
    return (call for call in calls_in(module) if name_of(call) in timing)


def do_not_read_the_clock_at_import(module: ast.Module) -> Iterator[ast.AST]:
    """Tests are collected long before they run, possibly on the day before."""
    for constant in (each for each in module.body if isinstance(each, ast.Assign | ast.AnnAssign)):
        yield from (call for call in calls_in(constant) if name_of(call) in {"now", "today", "time"})


def do_not_keep_citizens_beyond_the_module(module: ast.Module) -> Iterator[ast.AST]:
    """Each module gets new citizens from the fixture `new_citizens`. No fixture may outlive them. Only a module with
    its own platform may replace it, because it shares no accounts."""
    is_shared = not any(isinstance(node, ast.FunctionDef) and node.name == "platform" for node in module.body)
    for function in (each for each in module.body if isinstance(each, ast.FunctionDef)):
        for decorator in function.decorator_list:
            source = ast.unparse(decorator)
            is_long_lived = "scope='session'" in source or "scope='package'" in source
            if "fixture" in source and (is_long_lived or (is_shared and function.name == "new_citizens")):
                yield decorator


EXAMPLES: dict[Rule, tuple[list[str], list[str]]] = {
    use_expect_instead_of_reading_the_page_once: (
        ["assert 'a' in row.inner_text()", "assert rows.count() == 2", "tab.goto('/'); assert tab.url == '/'"],
        ["number = row.inner_text()", "assert names.count('a') == 2", "assert response.url == '/'"],
    ),
    use_the_default_timeout_or_slow: (
        ["Client(timeout=30)", "page.set_default_timeout(15_000)", "wait_until('done', is_done, 20)"],
        ["run(command, timeout=SLOW)", "wait_until('done', is_done)"],
    ),
    do_not_sleep_or_measure_time: (
        ["began = time.monotonic()", "page.wait_for_timeout(50)"],
        ["page.clock.run_for(5)"],
    ),
    do_not_read_the_clock_at_import: (["TODAY = datetime.now(UTC).date()"], ["def today(): return date.today()"]),
    do_not_keep_citizens_beyond_the_module: (
        ["@pytest.fixture(scope='session')\ndef case(people): ...", "@pytest.fixture\ndef new_citizens(): ..."],
        ["@pytest.fixture(scope='module')\ndef case(people): ..."],
    ),
}
"""Each rule, with code that breaks it and code that does not."""

rules = pytest.mark.parametrize("rule", EXAMPLES, ids=lambda rule: rule.__name__)


@cache
def modules() -> dict[str, ast.Module]:
    files = [*find_files("tests/e2e", "test_*.py"), *find_files("tests/support/e2e", "*.py")]
    return {str(path.relative_to(ROOT)): ast.parse(path.read_text()) for path in files}


@pytest.mark.slow
@rules
def test_end_to_end_tests_follow_the_rule(rule: Rule) -> None:
    assert modules()
    found = [f"{name}:{node.lineno}: {ast.unparse(node)}" for name, tree in modules().items() for node in rule(tree)]
    assert not found, "\n".join([str(rule.__doc__), *found])


@rules
def test_a_rule_tells_bad_code_from_good(rule: Rule) -> None:
    bad, good = EXAMPLES[rule]
    assert [code for code in (*bad, *good) if list(rule(ast.parse(code)))] == bad
