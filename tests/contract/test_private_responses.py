"""Everything in `onehall.contracts` is public for ever, so responses that only our own processes share stay out of it.

`released/responses.json` has the modules of `onehall/contracts/responses` with their names as of release 0.6. It never
changes. Unlike `offered.json` it also has the aliases of types.
"""

from __future__ import annotations

import ast
import json

from tests.support.repository import ROOT

PACKAGE = ROOT / "onehall/contracts/responses"


def list_public_names(source):
    names = []
    for statement in ast.parse(source).body:
        match statement:
            case ast.ClassDef(name=name) | ast.FunctionDef(name=name) | ast.AnnAssign(target=ast.Name(name)):
                names.append(name)
            case ast.Assign(targets=targets):
                names += [ast.unparse(target) for target in targets]
    return sorted(name for name in names if not name.startswith("_"))


def test_the_public_package_of_responses_gains_no_module_or_name():
    released = json.loads((ROOT / "tests/contract/released/responses.json").read_text())
    now = {str(file.relative_to(PACKAGE)): list_public_names(file.read_text()) for file in PACKAGE.rglob("*.py")}
    assert now == released, "declare new responses in `chassis/domain/responses`, and keep the released ones"


def test_each_kind_of_definition_is_found():
    source = "import a\nclass B: ...\ndef c(): ...\nD = dict\nE: int = 1\n_F = 2"
    assert list_public_names(source) == ["B", "D", "E", "c"]
