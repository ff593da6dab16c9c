"""`make status` finds in supervisor's log which processes have ended by themselves."""

from pathlib import Path

from cli.local import restarts

LOG = """\
2026-03-01 02:00:00,100 INFO supervisord started with pid 10
2026-03-01 02:10:00,100 WARN exited: rating (exit status 1; not expected)
2026-03-02 03:00:00,100 INFO supervisord started with pid 20
2026-03-02 03:01:00,100 WARN exited: notify-2 (terminated by SIGKILL; not expected)
2026-03-02 03:01:01,100 INFO spawned: 'notify-2' with pid 31
2026-03-02 03:02:00,100 INFO stopped: cases (exit status 0)
2026-03-02 03:03:00,100 INFO exited: notify-2 (exit status 0; expected)
"""


def test_only_unrequested_exits_since_the_last_start_count(tmp_path: Path) -> None:
    log = tmp_path / "supervisord.log"
    assert restarts.find(log) == {}
    log.write_text(LOG)
    assert restarts.find(log) == {"notify-2": ["2026-03-02 03:01:00", "2026-03-02 03:03:00"]}
