"""The lines that commands such as `onehall changes` print."""

import pytest

from chassis.diagnostics.findings import Line, State
from cli.common.output import print_and_exit


def test_one_long_subject_does_not_widen_the_other_lines(capsys):
    offices = "office " + "housing.330102, " * 10
    with pytest.raises(SystemExit):
        print_and_exit([Line(State.NOTE, what, "added") for what in ("hall a", "staff li", offices)], as_json=False)
    assert capsys.readouterr().out.splitlines() == [
        "note  hall a    added",
        "note  staff li  added",
        f"note  {offices}  added",
    ]
